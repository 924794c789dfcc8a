// The files that are made from the schemas, by their paths. How they are laid out is the formatter's part.

import { clusterJsonSchema, scheduleJsonSchema } from './json-schemas.ts'
import { fieldsPage } from './fields.ts'

export const madeFromSchemas = (): Readonly<Record<string, string>> => ({
  'schemas/cluster.json': JSON.stringify(clusterJsonSchema()),
  'schemas/schedule.json': JSON.stringify(scheduleJsonSchema()),
  'docs/FIELDS.md': fieldsPage(),
})
