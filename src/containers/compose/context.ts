// What the parts of a compose file are read with.

import type { Field } from './field.ts'
import type { Variables } from './interpolate.ts'
import type { Place } from './tree.ts'

/** The files of this host. */
export interface HostFiles {
  /** Undefined: there is nothing of this name. */
  kindOf(path: string): 'file' | 'folder' | undefined
  /** The text of one, whatever its encoding; undefined: there is none. */
  read(path: string): string | undefined
  /** The whole path of one that is seen from this folder; `~` is the user's own. */
  resolve(folder: string, path: string): string
}

export interface Context {
  readonly files: HostFiles
  readonly variables: Variables
  /** Keeps a line for the user. The same one is kept once. */
  readonly note: (at: Place, text: string) => void
}

/** Those of the file in which the field stands. */
export const variablesAt = (field: Field, context: Context): Variables => field.source.variables ?? context.variables

export const noteUnset = ({ note }: Pick<Context, 'note'>, name: string, at: Place): void =>
  note(at, `the variable ${name} is not set, and so is taken for empty`)

/** A path in a compose file, as a whole one of this host. */
export const pathOf = (field: Field, { files }: Context, text = field.text('a path')): string =>
  files.resolve(field.source.folder, text)
