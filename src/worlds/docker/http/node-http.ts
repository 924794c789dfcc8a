// Node's HTTP, for programs that somebody waits for: commands, and whatever starts in a container. An `import` of node:http reads each
// of its exports, and one of them loads all of undici: a quarter of what `locksmithctl status` takes.

import type * as Http from 'node:http'
import { createRequire } from 'node:module'

export const { createServer, get, request } = createRequire(import.meta.url)('node:http') as typeof Http
