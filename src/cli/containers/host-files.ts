// The files of this host, as compose files name them.

import { existsSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import type { HostFiles } from '../../containers/compose/read.ts'
import { readText } from '../read-text.ts'

export const hostFiles: HostFiles = {
  kindOf: (path) => (existsSync(path) ? (statSync(path).isDirectory() ? 'folder' : 'file') : undefined),
  read: (path) => (existsSync(path) ? readText(path) : undefined),
  resolve: (folder, path) => resolve(folder, path.replace(/^~(?=$|[\\/])/, homedir())),
}
