// The files of this host, as compose files name them.

import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import type { HostFiles } from '../../containers/compose/read.ts'
import { readText, statOf } from '../read-text.ts'

export const hostFiles: HostFiles = {
  kindOf(path) {
    const found = statOf(path)
    return found && (found.isDirectory() ? 'folder' : 'file')
  },
  read: (path) => (existsSync(path) ? readText(path) : undefined),
  resolve: (folder, path) => resolve(folder, path.replace(/^~(?=$|[\\/])/, homedir())),
}
