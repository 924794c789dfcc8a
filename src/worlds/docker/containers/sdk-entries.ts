// What is new in a file that programs write their assertions to. SDKs write a line for each, people also several lines or no
// line end, and a program that is killed leaves half of one. Some SDKs begin the file anew when their program starts.

import { hash } from 'node:crypto'
import { isWholeEntry } from '../../../containers/workload/sdk-output.ts'

/** Before a brace that begins a line, or an entry of the SDK's. */
const NEXT_ENTRY = /(?<=\n)(?=\{)|(?=\{\s*"antithesis_(?:assert|guidance|sdk|setup)")/

export class SdkEntries {
  /** So many bytes were told, and the digest of them. */
  #told = 0
  #digest = ''

  /** @param file all that it holds now @returns each entry once */
  news(file: Buffer): readonly string[] {
    if (hash('sha256', file.subarray(0, this.#told)) !== this.#digest) this.#told = 0
    // by the byte, so that a character that is half written moves nothing
    const pieces = file.toString('latin1', this.#told).split(NEXT_ENTRY)
    const entries = pieces.map((piece) => Buffer.from(piece, 'latin1').toString())
    const isUnderWay = !isWholeEntry(entries.at(-1) ?? '')
    // what follows the last whole one may be the beginning of the next
    this.#told = isUnderWay ? file.length - (pieces.at(-1)?.length ?? 0) : file.lastIndexOf('}') + 1
    this.#digest = hash('sha256', file.subarray(0, this.#told))
    return entries.slice(0, isUnderWay ? -1 : undefined).flatMap((entry) => entry.trim() || [])
  }
}

/** The same for a folder of such files. */
export class SdkFolder {
  readonly #files = new Map<string, SdkEntries>()

  news(name: string, file: Buffer): readonly string[] {
    const entries = this.#files.getOrInsertComputed(name, () => new SdkEntries())
    return entries.news(file)
  }
}
