// The engine's preferences (update_engine's prefs), in memory and on the disk. Where the disk is full the engine goes on
// by the copy in memory, and steps that rely on the disk check whether the write succeeded.

import type { Program } from '../../runtime/operation.ts'
import { readFile, writeFileOrFail } from './ports.ts'
import { type EnginePrefs, NO_PREFS } from './prefs.ts'
import { decodePrefs, encodePrefs, EnginePrefsCorrupt } from './prefs-codec.ts'

export class EngineMemory {
  /** No engine has ever run from this disk. Not so where its file is damaged. */
  readonly isNew: boolean
  #prefs: EnginePrefs
  /**
   * The text that is sure to be on the disk; null: none is. What was read is not: a write of the engine before this one may still have
   * been on its way.
   */
  #written: string | null = null
  #isBehind = false

  private constructor(prefs: EnginePrefs, isNew = false) {
    this.#prefs = prefs
    this.isNew = isNew
  }

  /** What an earlier engine of the machine left. A damaged file is none. */
  static *open(): Program<EngineMemory> {
    const text = yield* readFile('engine')
    if (text === null) return new EngineMemory(NO_PREFS, true)
    try {
      return new EngineMemory(decodePrefs(text))
    } catch (error) {
      if (error instanceof EnginePrefsCorrupt) return new EngineMemory(NO_PREFS)
      throw error
    }
  }

  get prefs(): EnginePrefs {
    return this.#prefs
  }

  /** The disk has not taken the last change. */
  get isBehind(): boolean {
    return this.#isBehind
  }

  /** From here on the engine goes by these. Says whether the disk has them. */
  *change(fields: Partial<EnginePrefs>): Program<boolean> {
    this.#prefs = { ...this.#prefs, ...fields }
    const text = encodePrefs(this.#prefs)
    if (text !== this.#written && (yield* writeFileOrFail('engine', text)).kind === 'ok') this.#written = text
    this.#isBehind = text !== this.#written
    return !this.#isBehind
  }

  /** Writes what the disk did not take before: the lock daemon and the next engine go by the file. */
  *catchUp(): Program<void> {
    if (this.#isBehind) yield* this.change({})
  }
}
