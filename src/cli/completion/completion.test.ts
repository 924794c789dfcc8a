import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import { completionOf } from './scripts.ts'

const main = new URL('../main.ts', import.meta.url).pathname

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** What a real bash offers where each line ends, when Tab is pressed there. */
async function offered(lines: readonly string[], cwd = import.meta.dirname): Promise<readonly (readonly string[])[]> {
  // bash breaks words in this way before it asks
  const broken = (line: string) => line.match(/[=:@]|(?:\\.|"[^"]*"?|'[^']*'?|[^\s=:@])+|(?<=\s)$/g) ?? []
  const asked = lines.map((line) => {
    const words = broken(line)
    return `COMP_LINE=${quoted(line)} COMP_POINT=${line.length} COMP_CWORD=${words.length - 1}
COMP_WORDS=(${words.map(quoted).join(' ')})
_seatrial; for offer in "\${COMPREPLY[@]}"; do printf '%s|' "$offer"; done; echo`
  })
  const script = `${completionOf('bash')}\nseatrial() { '${process.execPath}' '${main}' "$@"; }\n${asked.join('\n')}`
  const { stdout } = await promisify(execFile)('bash', ['--norc', '-c', script], { cwd })
  return stdout
    .split('\n')
    .slice(0, -1)
    .map((line) => line.split('|').slice(0, -1))
}

test('a real bash completes commands, options, and what these take', async () => {
  const units = { units: [{ name: 'a@1.service', desiredState: 'launched', currentState: 'launched', options: [] }] }
  const server = createServer((_, answer) => {
    answer.setHeader('content-type', 'application/json')
    answer.end(JSON.stringify(units))
  })
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  const endpoint = `http://127.0.0.1:${(server.address() as { readonly port: number }).port}`
  const expected = {
    'seatrial fleetc': ['fleetctl'],
    'seatrial hunt l': [],
    'seatrial help hu': ['hunt'],
    'seatrial report x --format ju': ['junit'],
    'seatrial up --topology 5': ['5-2'],
    'seatrial run talk/trio-': ['talk/trio-greedy', 'talk/trio-lost'],
    'seatrial run comp': ['completion.test.ts'],
    'seatrial run x --world ': ['sim', 'docker'],
    'seatrial run x --world=d': ['docker'],
    'seatrial hunt --invariant reboot-h': ['reboot-holds-lock'],
    'seatrial hunt --without set-cl': ['set-clock'],
    'seatrial hunt --without=hang,set-cl': ['hang,set-clock'],
    'seatrial hunt --without set-clock,set-cl': [],
    'seatrial chaos --fault ': ['restart', 'kill', 'hang', 'cut', 'lose-packets', 'slow', 'narrow', 'fill-disk:'],
    'seatrial updates --app reboot-h': [],
    'seatrial run --compose x talk/trio-': [],
    'seatrial hunt --json > comp': ['completion.test.ts'],
    'seatrial play power-cut machine=m0 f': ['forMs='],
    'seatrial locksmithctl --etcd-ca': ['--etcd-cafile'],
    'fleetctl --endpoint x list-u': ['list-units', 'list-unit-files'],
    [`fleetctl --endpoint ${endpoint} destroy a@`]: ['@1.service'],
  }
  try {
    expect(await offered(Object.keys(expected))).toEqual(Object.values(expected))
  } finally {
    server.close()
  }
})

test('a space in quotes or behind a backslash ends no word', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-completion-'))
  mkdirSync(join(folder, 'a run'))
  writeFileSync(join(folder, 'a run', 'result.json'), '')
  const expected = {
    'seatrial replay a\\ run/res': ['a run/result.json'],
    'seatrial replay "a run/res': ['a run/result.json'],
    "seatrial replay 'a run'/res": ['a run/result.json'],
    'seatrial replay a\\ ': ['a run'],
    'seatrial run "talk/trio-g': ['talk/trio-greedy'],
  }
  try {
    expect(await offered(Object.keys(expected), folder)).toEqual(Object.values(expected))
  } finally {
    rmSync(folder, { recursive: true })
  }
})
