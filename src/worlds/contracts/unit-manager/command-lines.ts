// What is promised of the words in a command line: `test` says whether they came out as they should.

import { expect } from '@jest/globals'
import { BRIEFLY, CLEARLY_MS, promise, service, type Trial, unit, type UnitMachine } from './bench.ts'

const TEST = 'ExecStart=/usr/bin/test'

/** No machine has it, whatever files its users put there. */
const NOWHERE = '/etc/environment/file'

/** A oneshot that fails with the first comparison that is wrong. */
const checks = (...comparisons: readonly string[]): readonly string[] => [
  'Type=oneshot',
  'RemainAfterExit=yes',
  ...comparisons.map((each) => `${TEST} ${each}`),
]

export function commandLinePromises(machine: () => UnitMachine): void {
  promise('specifiers stand for the unit and its machine', machine, async (on) => {
    const a = on.name('a-b@c\\x2dd-e.service')
    const stem = a.replace('.service', '')
    const prefix = on.name('a-b')
    const words = [
      ...[`%n = "${a}"`, `%N = "${stem}"`, `%p = ${prefix}`, `%i = "c\\x2dd-e"`, '%I = c-d/e', '%j = b', '%J = b'],
      ...[`%P = ${prefix.replaceAll('-', '/')}`, `%H = ${on.machine.hostName}`, '%% = "%%"', '%u = root', '%U = 0'],
      ...['%h = /root', '%t = /run', '%S = /var/lib', '%C = /var/cache', '%L = /var/log', '%E = /etc', '%T = /tmp'],
      ...['%V = /var/tmp', '%f = /c-d/e', '%s != ""', '-n %m', '-n %b', '-n %v', '%m != %b'],
    ].map((each) => each.replaceAll('\\', '\\\\'))
    await holds(on, a, service(...checks(...words)))
  })

  promise('an environment comes from the file of the unit and from files of the machine', machine, async (on) => {
    const a = on.name('a.service')
    const given = [
      ...['Environment=ONE=1 "TWO=2 3" \'THREE=a b\'', 'Environment=FOUR=%p', 'Environment=ONE=one'],
      ...['EnvironmentFile=/etc/environment', `EnvironmentFile=-${NOWHERE}`],
    ]
    const comparisons = [
      ...['${ONE} = one', '"${TWO}" = "2 3"', 'x${THREE}x = "xa bx"', `\${FOUR} = ${on.name('a')}`, '$ONE = one'],
      ...['-n ${COREOS_PRIVATE_IPV4}', '-n ${COREOS_PUBLIC_IPV4}', '-z "${NO_SUCH}"', '$$ONE = "$$ONE"'],
    ]
    await holds(on, a, service(...given, ...checks(...comparisons)))
  })

  promise('whatever follows a dollar sign is taken for the name of a variable', machine, async (on) => {
    const given = ['Environment=P=80 "OPEN=\'a b" TAB=a\\\\tb']
    const comparisons = [
      ...['a = $P:80 a', 'a = $P/x a', 'a = "$P x" a', 'a = $1 a', 'a = $(date) a', '${P}:80 = 80:80'],
      ...['x${P%%0} = x', 'x${#P} = x', 'x${P:-3} = x$${P:-3}', 'x${Q:-${P}} = x$${Q:-80}', 'x${P = x$${P'],
      ...['$OPEN = "a b"', '$TAB = atb'],
    ]
    await holds(on, on.name('a.service'), service(...given, ...checks(...comparisons)))
    const lost = on.name('lost.service')
    await on.launch(lost, service('Environment=RUN=/bin/sleep', "ExecStart=/bin/sh -c '$RUN infinity'"))
    await on.reaches(lost, 'failed/failed')
  })

  promise('systemd sets variables of its own', machine, async (on) => {
    const [plain, own] = [on.name('plain.service'), on.name('own.service')]
    const unset = ['Environment=A=1 B=2 C=3', 'UnsetEnvironment=A B=2 C=4']
    await holds(
      on,
      plain,
      service(...unset, ...checks('-n ${PATH}', '-n ${INVOCATION_ID}', 'x${HOME}${USER}${A}${B}${C} = x3')),
    )
    const folders = `${on.name('a')} ${on.name('b')}`
    const comparisons = [
      '${HOME} = /root',
      '${USER} = root',
      `\${RUNTIME_DIRECTORY} = /run/${folders.replace(' ', ':/run/')}`,
    ]
    await holds(on, own, service('User=root', `RuntimeDirectory=${folders}`, ...checks(...comparisons)))
  })

  promise('the commands of a stop are told how the service has ended', machine, async (on) => {
    const a = on.name('a.service')
    const told = 'ExecStopPost=/usr/bin/test ${SERVICE_RESULT}/${EXIT_CODE}/${EXIT_STATUS} = exit-code/exited/3'
    await on.put({ [a]: service('ExecStart=/usr/bin/app --exit 3', told, `ExecStopPost=${BRIEFLY}`) })
    // the second is run only after the first has ended well
    expect(await on.takes('start', a, 'failed/failed')).toBeGreaterThanOrEqual(CLEARLY_MS)
  })

  promise('a file of the environment that has to be there is missed', machine, async (on) => {
    const a = on.name('a.service')
    await on.launch(a, service(`EnvironmentFile=${NOWHERE}`, 'ExecStart=/bin/true'))
    await on.reaches(a, 'failed/failed')
    expect(await on.results(a)).toEqual(['resources'])
  })

  promise('a command may have a prefix, quotes, and go on in the next line', machine, async (on) => {
    const a = on.name('a.service')
    const lines = [
      ...['Type=oneshot', 'RemainAfterExit=yes', 'ExecStart=-/bin/false', 'ExecStart=:/usr/bin/test -n ${A}'],
      ...['ExecStart=@/usr/bin/test test a = a', `${TEST} "a b" = 'a b' ; /usr/bin/test b = b`],
      ...[`${TEST} a \\\n  = \\\n  a`, `${TEST} a\\x20b = "a b"`, 'ExecStart=!/bin/true', 'ExecStart=+/bin/true'],
      ...['ExecStart=true'],
    ]
    await holds(on, a, service(...lines))
  })

  promise('a condition that is not met leaves a unit as it was, without a failure', machine, async (on) => {
    const [met, unmet] = [on.name('met.service'), on.name('unmet.service')]
    const lines = checks('a = a')
    await holds(on, met, unit(['ConditionPathExists=/etc/environment', `ConditionPathExists=!${NOWHERE}`], ...lines))
    await on.launch(unmet, unit([`ConditionPathExists=${NOWHERE}`], ...lines))
    await on.until('it is to be tried', () => on.unit(unmet)?.started === true)
    expect([on.shown(unmet), await on.results(unmet)]).toEqual(['inactive/dead', []])
  })

  promise(
    'a condition may ask for the name of the machine, and for what kind of thing a path is',
    machine,
    async (on) => {
      const { hostName } = on.machine
      const met = [
        [
          `ConditionHost=${hostName.slice(0, 1).toUpperCase()}*`,
          'ConditionHost=%m',
          'ConditionHost=!other',
          'ConditionUser=root',
        ],
        ['ConditionPathIsDirectory=!/etc/environment', 'ConditionPathExists=/etc//environment/'],
        ['ConditionPathExists=!/usr/local/bin/not-installed'],
        ['ConditionKernelVersion=|>1', `ConditionPathExists=|${NOWHERE}`],
        [`ConditionPathExists=${NOWHERE}`, 'ConditionMemory='],
      ]
      for (const [index, lines] of met.entries())
        await holds(on, on.name(`met${index}.service`), unit(lines, ...checks('a = a')))
      const unmet = ['Host=other', `Host=!${hostName}`, 'User=core', 'FileNotEmpty=/etc', 'PathExistsGlob=!/etc/env*']
      for (const [index, line] of unmet.entries()) {
        const name = on.name(`unmet${index}.service`)
        await on.launch(name, unit([`Assert${line}`], ...checks('a = a')))
        await on.until('it is to be tried', () => on.unit(name)?.started === true)
        expect([line, on.shown(name), await on.results(name)]).toEqual([line, 'inactive/dead', ['assert']])
      }
    },
  )

  promise(
    'an assertion that does not hold fails the start, and that of whoever requires the unit',
    machine,
    async (on) => {
      const [held, unheld, needs] = [on.name('held.service'), on.name('unheld.service'), on.name('needs.service')]
      const lines = checks('a = a')
      await holds(on, held, unit(['AssertPathExists=/etc/environment'], ...lines))
      await on.put({ [unheld]: unit([`AssertPathExists=${NOWHERE}`], ...lines) })
      await on.launch(needs, unit([`Requires=${unheld}`, `After=${unheld}`], ...lines))
      await on.until('it is to be tried', () => on.unit(needs)?.started === true)
      expect([on.shown(unheld), on.shown(needs)]).toEqual(['inactive/dead', 'inactive/dead'])
      expect([await on.results(unheld), await on.results(needs)]).toEqual([['assert'], ['dependency']])
    },
  )
}

async function holds(on: Trial, name: string, text: string): Promise<void> {
  await on.launch(name, text)
  await on.until('it is to end', () => /exited|failed/.test(on.shown(name)))
  expect([on.shown(name), await on.results(name)]).toEqual(['active/exited', []])
}
