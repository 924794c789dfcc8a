// Serves the payloads of a folder over HTTP, with ranges (RFC 9110, 14), and takes uploads where that is allowed.

import { createReadStream, createWriteStream, mkdirSync, renameSync, statSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { Transform } from 'node:stream'
import { pipeline } from 'node:stream/promises'

const PATH = /^\/payloads\/([^/?]+)$/
const NAME = /^\w[\w.+-]{0,199}$/

/**
 * The byte that is wrong in an altered payload: of the date in gzip's header, which its checksum leaves out (RFC 1952, 2.3). With
 * one of its contents the archive could not be unpacked, and an engine that verifies nothing would pass.
 */
export const UNCHECKED_BYTE = 4

export class PayloadFiles {
  readonly #folder: string
  /** How many bytes of payloads were sent. */
  sent = 0
  /** Whether payloads are served with corrupted bytes. */
  corrupted = false

  constructor(folder: string) {
    mkdirSync(folder, { recursive: true })
    this.#folder = folder
  }

  /** Answers a request for a payload. False: it is for something else, and was not answered. */
  serve(request: IncomingMessage, response: ServerResponse, mayPut: boolean): boolean {
    const found = PATH.exec(request.url ?? '')?.[1]
    if (found === undefined) return false
    const name = decoded(found)
    if (!NAME.test(name)) response.writeHead(404).end()
    else if (request.method === 'PUT' && mayPut) void this.#take(join(this.#folder, name), request, response)
    else if (request.method === 'GET') void this.#give(join(this.#folder, name), request, response)
    else response.writeHead(405, { allow: 'GET' }).end()
    return true
  }

  async #take(path: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const unfinished = `${path}.${process.hrtime.bigint()}.new`
    try {
      await pipeline(request, createWriteStream(unfinished))
      renameSync(unfinished, path)
      response.writeHead(204).end()
    } catch {
      response.writeHead(500).end()
    }
  }

  async #give(path: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const size = statSync(path, { throwIfNoEntry: false })?.size
    if (size === undefined) return void response.writeHead(404).end()
    const from = /^bytes=(\d{1,15})-$/.exec(request.headers.range ?? '')?.[1]
    const start = Number(from ?? 0)
    if (from !== undefined && start >= size) {
      return void response.writeHead(416, { 'content-range': `bytes */${size}` }).end()
    }
    const range = from === undefined ? {} : { 'content-range': `bytes ${start}-${size - 1}/${size}` }
    response.writeHead(from === undefined ? 200 : 206, {
      ...range,
      'content-type': 'application/gzip',
      'content-length': size - start,
      'accept-ranges': 'bytes',
    })
    await pipeline(createReadStream(path, { start }), this.#leaving(start), response).catch(() => {}) // the client has gone
  }

  /** Counts what is sent, and corrupts it. A download that resumes behind the unchecked byte has its first one wrong. */
  #leaving(start: number): Transform {
    const { corrupted } = this
    let at = start
    return new Transform({
      transform: (chunk: Buffer, _encoding, done) => {
        this.sent += chunk.length
        if (corrupted) alter(chunk, Math.max(UNCHECKED_BYTE, start) - at)
        at += chunk.length
        done(null, chunk)
      },
    })
  }
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name)
  } catch {
    return ''
  }
}

/** Inverts the byte at this place, if they have it. */
export function alter(bytes: Buffer, at: number): void {
  const byte = bytes[at]
  if (byte !== undefined) bytes[at] = byte ^ 0xff
}
