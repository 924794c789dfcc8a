// Writes what is made from the schemas: schemas/*.json, by which editors complete and check files, and docs/FIELDS.md. A test fails
// when a file is another.
//
//   node scripts/bootstrap.js scripts/schemas.ts
import { madeFromSchemas } from './made-from-schemas.ts'
import { writeFormatted } from './write-formatted.ts'

for (const [path, text] of Object.entries(madeFromSchemas())) writeFormatted(path, text)
