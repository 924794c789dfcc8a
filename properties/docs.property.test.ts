// The manual: its links lead somewhere and the files that it names are there, it says something of every room of the code, every
// promise and every step, and its schedule is one.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from '@jest/globals'
import { madeFromSchemas } from '../scripts/made-from-schemas.ts'
import { invariants } from '../src/invariants/index.ts'
import { parseSchedule } from '../src/schedule/codec.ts'

const at = (path: string, from = ''): URL => new URL(path, new URL(`../${from}`, import.meta.url))
const text = (page: string): string => readFileSync(at(page), 'utf8')

const pages = [
  'README.md',
  ...readdirSync(at('docs')).flatMap((name) => (name.endsWith('.md') ? [`docs/${name}`] : [])),
]

const packed = (JSON.parse(text('package.json')) as { readonly files: readonly string[] }).files

const withoutCode = (markdown: string): string => markdown.replaceAll(/^```.*?^```$/gms, '')

/** The anchors of a page's headings, as GitHub makes them. */
const anchorsOf = (page: URL): readonly string[] =>
  [...withoutCode(readFileSync(page, 'utf8')).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  )

/**
 * A path in a page's text or in its commands. Not below a web address or another project's folder, and not with a part left open, as
 * in `released/<commit>/`.
 */
const NAMED =
  /(?<![\w./@:-])(?:src|properties|chaos|released|scenarios|scripts|images|bench|docs)\/[\w./@-]*(?![\w./@<*…-])/g

const isThere = (path: string): boolean => existsSync(at(path))

const foldersIn = (folder: string): readonly string[] =>
  readdirSync(at(folder), { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? [`${folder}/${entry.name}`] : [],
  )

/** The folders that begin the lines of a tree, each below the nearest line that is indented less. */
function roomsOf(tree: string): readonly string[] {
  const above: string[] = []
  return tree.split('\n').flatMap((line) => {
    const [, indent = '', names = ''] = /^( *)((?:[\w-]+\/ *)+)/.exec(line) ?? []
    const depth = indent.length / 2
    const rooms = names.split(/\s+/).flatMap((name) => {
      const room = [...above.slice(0, depth), name.replace(/\/$/, '')].join('/')
      return name === '' ? [] : [room]
    })
    const [first] = names.split('/')
    if (first) above.splice(depth, Infinity, first)
    return rooms
  })
}

describe.each(pages)('%s', (page) => {
  test('links to what is there', () => {
    const links = [...withoutCode(text(page)).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = '']) => link)
    const broken = links.filter((link) => {
      if (/^[a-z]+:/.test(link)) return false
      const [path = '', anchor] = link.split('#')
      const file = path === '' ? at(page) : at(path, page)
      return !existsSync(file) || (anchor !== undefined && !anchorsOf(file).includes(anchor))
    })
    expect(broken).toEqual([])
  })

  test('links to what is in the package too', () => {
    const links = [...withoutCode(text(page)).matchAll(/\]\(([^)\s#]+)/g)].map(([, link = '']) => link)
    const paths = links.flatMap((link) =>
      /^[a-z]+:/.test(link) ? [] : [at(link, page).pathname.slice(at('').pathname.length)],
    )
    expect(paths.filter((path) => path !== 'README.md' && !packed.some((each) => `${path}/`.startsWith(each)))).toEqual(
      [],
    )
  })

  test('names files of this repository that are there', () => {
    const named = [...text(page).matchAll(NAMED)].map(([path]) => path.replace(/[./]+$/, ''))
    expect(named.filter((path) => !isThere(path))).toEqual([])
    if (page === 'docs/ACCEPTANCE.md') return // its files are below src, and have a test of their own
    const sources = [...text(page).matchAll(/`(\w[\w./-]*\/[\w.-]+\.[jt]s)`/g)].map(([, path = '']) => path)
    expect(sources.filter((path) => !isThere(path))).toEqual([])
  })
})

test('ARCHITECTURE has each room of the code, and no others', () => {
  const [, tree = ''] = /^```\n(src\/\n.*?)^```$/ms.exec(text('docs/ARCHITECTURE.md')) ?? []
  const named = roomsOf(tree)
  expect(named.filter((room) => !existsSync(at(room)))).toEqual([])
  expect(foldersIn('src').filter((room) => !named.includes(room))).toEqual([])
})

test('every page is in the table of the README', () => {
  expect(pages.slice(1).filter((page) => !text('README.md').includes(`](${page})`))).toEqual([])
})

test('PROMISES has an entry for each promise, and no others', () => {
  const entries = [...text('docs/PROMISES.md').matchAll(/^### ([a-z-]+)$/gm)].map(([, id = '']) => id)
  expect(entries.toSorted()).toEqual(invariants.map(({ id }) => id).toSorted())
})

/** How a page or a schema is laid out is the formatter's part. */
const laidOut = (made: string): string => made.replaceAll(/\s+/g, '').replaceAll(/-{2,}/g, '-')

test.each(Object.entries(madeFromSchemas()))(
  '%s is made from the schemas of today (else: node scripts/bootstrap.js scripts/schemas.ts)',
  (path, made) => expect(laidOut(text(path))).toBe(laidOut(made)),
)

test('the schedule in SCHEDULES can be read', () => {
  const [, json = ''] = /^```json\n(.*?)^```$/ms.exec(text('docs/SCHEDULES.md')) ?? []
  expect(parseSchedule(json).steps).not.toEqual([])
})
