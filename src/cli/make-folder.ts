// Makes a folder and those above it. Node's own `recursive` tries for ever, deaf to signals, where a folder is there and yet
// has "no such file" for every new name: under /proc, and in a working directory that has been removed.

import { existsSync, mkdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

export function makeFolder(folder: string): void {
  const above = dirname(folder)
  if (above !== folder && !existsSync(above)) makeFolder(above)
  try {
    mkdirSync(folder)
  } catch (error) {
    // it was there, or another run has made it meanwhile
    if (!existsSync(folder) || !statSync(folder).isDirectory()) throw error
  }
}
