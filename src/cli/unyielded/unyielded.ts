// A program or an operation that is called without `yield*` does nothing. Neither the type checker nor a trial can tell: the write is
// never made, so every promise about it holds. It shows in the text, which is read here. Start here.

import { existsSync, readFileSync, statSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { dirname, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse } from 'acorn'
import { withoutWarning } from '../experimental.ts'
import { EXPORTED_PROGRAMS } from './exported-programs.ts'
import { type Name, type Outline, outlineOf } from './outline.ts'

/** A platform in a checkout imports from there by path. */
const OURS = fileURLToPath(new URL('../../', import.meta.url))

type Outlines = ReadonlyMap<string, Outline>

/**
 * A warning for each such call in these modules, and in those that they import by path.
 * @param most so many files are read, the nearest first
 */
export function unyieldedCalls(modules: readonly string[], most = Infinity): readonly string[] {
  const outlines = outlinesFrom(modules, most)
  return [...outlines].flatMap(([file, { dropped }]) =>
    dropped
      .filter(({ callee }) => isProgram(callee, file, outlines))
      .map(({ callee, line }) => `${relative('.', file)}:${line}: ${callee.join('.')}(…) does nothing without yield*`),
  )
}

function outlinesFrom(modules: readonly string[], most: number): Outlines {
  const outlines = new Map<string, Outline>()
  const files = new Set(modules.map((path) => resolve(path)))
  for (const file of files) {
    if (outlines.size >= most) break
    const outline = file.startsWith(OURS) ? undefined : readOutline(file)
    if (outline === undefined) continue
    outlines.set(file, outline)
    for (const from of outline.imports) if (from.startsWith('.')) files.add(importedBy(file, from))
  }
  return outlines
}

/** Test runners take an import without an extension too, or with that of the compiled file. */
function importedBy(file: string, from: string): string {
  const path = resolve(dirname(file), from)
  const longer = ['.ts', '.js', '/index.ts', '/index.js'].map((end) => resolve(path + end))
  const meant = [path, path.replace(/(?<=\.m?)js$/, 'ts'), ...longer]
  return meant.find((each) => existsSync(each) && statSync(each).isFile()) ?? path
}

/** Undefined: it is JSON, or whatever else Node takes and the parser does not. That is no reason to keep a trial from running. */
function readOutline(file: string): Outline | undefined {
  try {
    const text = readFileSync(file, 'utf8')
    const code = file.endsWith('ts') ? withoutWarning(() => stripTypeScriptTypes(text)) : text
    return outlineOf(parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true }))
  } catch {
    return undefined
  }
}

function isProgram([first = '', ...rest]: Name, file: string, outlines: Outlines): boolean {
  const meaning = outlines.get(file)?.meanings.get(first)
  if (typeof meaning !== 'object') return meaning === 'generator' && rest.length === 0
  const [from, name] = [importedBy(file, meaning.from), [...meaning.name, ...rest].join('.')]
  if (meaning.from === 'seatrial' || from === resolve(OURS, 'index.ts')) return EXPORTED_PROGRAMS.has(name)
  return outlines.get(from)?.meanings.get(name) === 'generator'
}
