// Writes docs/fleet-api.openapi.json: fleet's HTTP API, from its schemas. A test fails when the file is another.
//
//   node scripts/bootstrap.js scripts/openapi.ts
import { openApiDocument } from '../src/fleet/api/openapi.ts'
import { writeFormatted } from './write-formatted.ts'

writeFormatted('docs/fleet-api.openapi.json', JSON.stringify(openApiDocument(), null, 2))
