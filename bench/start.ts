// How long everybody waits before anything happens: processor time of whole processes, beyond that of Node itself. The package
// is built first, as its users have it.

import { spawnSync } from 'node:child_process'
import { commandCost, path } from './command.ts'
import { type Row, row } from './row.ts'

const cost = (...args: readonly string[]): number => commandCost(args, 5)

export function* startRows(): Generator<Row> {
  const { status } = spawnSync(process.execPath, [path('scripts/build.js')], { stdio: 'inherit' })
  if (status !== 0) throw new Error('the package was not built')
  const node = cost('--eval', '0')
  const asked = ['locksmithctl', 'status', '--endpoint', 'http://127.0.0.1:1']
  for (const [where, main] of [
    ['from the sources', 'src/cli/main.ts'],
    ['installed', 'dist/cli/main.js'],
  ] as const) {
    yield row(`seatrial --version, ${where}`, cost(path(main), '--version') - node, 's', { atMost: 0.15 })
    yield row(`seatrial locksmithctl status, ${where}`, cost(path(main), ...asked) - node, 's', { atMost: 0.15 })
  }
  const imports = `import ${JSON.stringify(path('dist/index.js'))}`
  yield row(`import 'seatrial'`, cost('--input-type=module', '--eval', imports) - node, 's', { atMost: 0.3 })
}
