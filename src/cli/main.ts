// The command line: which commands there are, what they take, and how they end. Only src/cli reads process.*.
//
// A command is loaded when it is typed: whoever asks for the version or for help waits for nothing else.

import { Argument, Command, CommanderError, InvalidArgumentError, Option } from 'commander'
import { ASKED, completionOf, type Shell, SHELLS } from './completion/scripts.ts'
import { EXIT, type ExitCode } from './exit.ts'
import { tellFailure } from './failure.ts'
import { tellOfRepeats } from './given-twice.ts'
import { Interrupted } from './interrupt.ts'
import { keepOutputForResults, logToStandardError, paint, print, standardOutput, warn } from './terminal.ts'
import { version } from './version.ts'

type Action<Given extends unknown[]> = (...given: Given) => Promise<ExitCode>

const whole = (text: string): number => {
  const value = Number(text)
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value)) throw new InvalidArgumentError('expected a whole number')
  return value
}

const some = (text: string): number => {
  const value = whole(text)
  if (value === 0) throw new InvalidArgumentError('expected 1 or more')
  return value
}

/** `3/16`. Whoever counts from 0 has a shard `0/16`, which is the last one. */
const shard = (text: string): { readonly index: number; readonly of: number } => {
  const [, index = NaN, of = NaN] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number)
  if (!(of > 0 && index <= of)) throw new InvalidArgumentError('expected which of how many, such as 3/16')
  return { index: index === 0 ? of : index, of }
}

const positive = (text: string): number => {
  const value = Number(text)
  if (text.trim() === '' || !(value > 0) || !Number.isFinite(value)) {
    throw new InvalidArgumentError('expected a number above 0')
  }
  return value
}

const seed = () => new Option('--seed <number>', 'where every draw begins').argParser(whole)
const json = () => new Option('--json', 'print the versioned result as JSON, and nothing else')
const platform = () => new Option('--platform <module>', 'try this platform (default export) in place of the reference')
const units = (says: string) => new Option('--units <folder>', `your own unit files: ${says}`)
const out = () => new Option('--out <directory>', 'write the run there').default(undefined, 'reports/runs/<id>')
/** For `run` and `hunt` on services of one's own. */
const compose = () =>
  new Option(
    '--compose <file>',
    'put the services of this compose file on trial; several override each other',
  ).argParser((file: string, others?: readonly string[]) => [...(others ?? []), file])
const workload = () =>
  new Option('--workload <folder>', 'with --compose: the commands that work the services, here or at service:/folder')
const world = () => new Option('--world <name>', 'where to run it').choices(['sim', 'docker'])

/** The program, and what was typed as it takes it. */
async function build(
  done: (code: ExitCode) => void,
  typed: readonly string[],
): Promise<readonly [Command, readonly string[]]> {
  const program = new Command('seatrial')
    .description('Sea trials for self-updating clusters.')
    .version(version, '-V, --version')
    .helpCommand(true)
    .showHelpAfterError('(--help says more)')
    .addHelpText('after', '\nExit codes: 0 holds, 1 violated, 2 usage, 3 harness fault, 4 undecided, 130 interrupted.')
    .exitOverride()
    .hook('preSubcommand', (_, command) =>
      tellOfRepeats(command, (line) => warn(`${paint.yellow('left out')} ${line}`)),
    )
    .hook('preAction', (_, command) => {
      wantsJson = command.getOptionValue('json') === true
      if (['json', 'format'].some((name) => command.getOptionValue(name) !== undefined)) keepOutputForResults()
    })
  const ending =
    <Given extends unknown[]>(command: Action<Given>) =>
    async (...given: Given): Promise<void> =>
      done(await command(...given))
  const loading = <Given extends unknown[]>(load: () => Promise<Action<Given>>) =>
    ending<Given>(async (...given) => (await load())(...given))
  const add = (usage: string, says: string) => {
    const command = program.command(usage).description(says).exitOverride().version(version, '-V, --version')
    return command.showHelpAfterError('(--help says more)')
  }
  /** Adds a command whose own module says what it takes. Where another one is typed it is only listed, by its usage. */
  const addOwn = async (usage: string, says: string, load: () => Promise<(command: Command) => void>) => {
    const [name = usage] = usage.split(' ')
    if (typed.includes(name)) (await load())(add(name, says))
    else add(usage, says)
  }

  add('start', 'see what it is for: hunt on the reference, then on a seeded bug')
    .addOption(seed())
    .option('--seconds <number>', 'how long to hunt', positive, 4)
    .action(loading(async () => (await import('./commands/start.ts')).startCommand))
  add('hunt', 'draw schedules, run them in the simulation, and show each bug that they bring to light')
    .addOption(compose())
    .addOption(workload())
    .option('--lasts <duration>', 'with --compose: how long the workload runs each time (default: 15s, some 45s)')
    .addOption(seed())
    .option('--runs <number>', 'stop after so many schedules (default: 1000000)', some)
    .option('--seconds <number>', 'stop after so long (default: 10)', positive)
    .option('--first', 'stop at the first find')
    .addOption(new Option('--all', 'go on until the time is up, whatever is found').conflicts('first'))
    .addOption(
      new Option('--patience <number>', 'stop once so many schedules have shown nothing new, however long it takes')
        .argParser(some)
        .conflicts(['first', 'shard']),
    )
    .addOption(
      new Option('--every <steps>', 'draw none: look at every schedule of up to so many steps, on small clusters')
        .argParser(some)
        .conflicts(['seed', 'shard', 'workers', 'pace', 'patience', 'queue']),
    )
    .addOption(
      new Option(
        '--around <files...>',
        'draw none: look at schedules that are much like these, or like those of these runs',
      ).conflicts(['every', 'topology', 'units', 'pace', 'updates', 'fleet', 'without', 'queue']),
    )
    .option('--shard <index/of>', 'look at this share of the schedules, on one machine of several', shard)
    .addOption(
      new Option('--pace <name>', 'the times to draw')
        .choices(['realistic', 'quick', 'mixed'])
        .default(undefined, "those of --topology's file, else mixed"),
    )
    .addOption(
      new Option('--fleet <when>', 'do the drawn workers run units?')
        .choices(['never', 'sometimes', 'always'])
        .default('sometimes'),
    )
    .addOption(
      new Option('--updates <when>', 'do the drawn machines update themselves?')
        .choices(['never', 'sometimes', 'always'])
        .default('sometimes'),
    )
    .option('--invariant <id>', 'look for violations of this one alone')
    .option('--without <kinds...>', 'draw no steps of these kinds, such as operator-reboot,set-clock')
    .option('--topology <schedule>', "stay with this schedule's machines and their times")
    .addOption(units('drawn steps start, stop, replace and destroy these'))
    .addOption(platform())
    .addOption(
      new Option('--workers <number>', 'hunt in so many threads')
        .argParser(whole)
        .default(undefined, 'one for each core'),
    )
    .option('--queue <address>', 'hunt on many machines, which share this Redis server: redis://HOST:PORT')
    .option('--join', 'with --queue: help a hunt that somebody else has begun there')
    .option('--campaign <name>', 'with --queue: what that hunt is called there', 'hunt')
    .addOption(out())
    .addOption(json())
    .action(loading(async () => (await import('./commands/hunt.ts')).huntCommand))
  await addOwn('merge <hunt...>', 'join the results of hunts, such as the shards of one, into one report', async () => {
    const { mergeCommand, mergeOptions } = await import('./commands/merge.ts')
    return (command) => mergeOptions(command).addOption(out()).addOption(json()).action(ending(mergeCommand))
  })
  add('run [schedule]', 'run one schedule: a file, or a scenario such as talk/trio')
    .addOption(compose())
    .addOption(workload())
    .addOption(world().default('sim'))
    .addOption(seed())
    .addOption(units("started at the beginning, or in place of the schedule's of the same names"))
    .addOption(platform())
    .addOption(out())
    .addOption(json())
    .action(loading(async () => (await import('./commands/run.ts')).runCommand))
  add('scenarios', 'list the schedules that come with it, and what each shows')
    .addOption(new Option('--json', 'the same as data'))
    .action(loading(async () => (await import('./commands/scenarios.ts')).scenariosCommand))
  add('replay <run>', "run again what a run's directory, its result.json or a schedule holds, and compare")
    .addOption(world())
    .addOption(platform())
    .addOption(out())
    .addOption(json())
    .action(loading(async () => (await import('./commands/replay.ts')).replayCommand))
  add('judge <history>', 'judge a stored history again, without running anything')
    .addOption(json())
    .action(loading(async () => (await import('./commands/judge.ts')).judgeCommand))
  await addOwn('report <run>', 'show a stored run again', async () => {
    const { reportCommand, reportOptions } = await import('./commands/report.ts')
    return (command) => reportOptions(command).action(ending(reportCommand))
  })
  await addOwn('init [config...]', 'write your cluster down as a file that explains itself', async () => {
    const { initCommand, initOptions } = await import('./commands/init.ts')
    return (command) => initOptions(command).action(ending(initCommand))
  })
  await addOwn('plan [cluster]', 'say how long a release takes to reach all machines, and who waits', async () => {
    const { planCommand, planOptions } = await import('./commands/plan.ts')
    return (command) => planOptions(command.arguments('[cluster]')).action(ending(planCommand))
  })
  add('doctor', 'say what this machine has of what is needed')
    .option('--json', 'print a list of the findings as JSON, and nothing else')
    .action(loading(async () => (await import('./commands/doctor.ts')).doctorCommand))
  add('completion', 'print what makes your shell complete all of this: eval "$(seatrial completion bash)"')
    .addArgument(new Argument('<shell>').choices(SHELLS))
    .action(
      ending(async (shell: Shell) => {
        process.stdout.write(completionOf(shell))
        return EXIT.holds
      }),
    )
  add('sweep', 'remove what runs that died left behind in Docker')
    .addOption(new Option('--after <pid>', 'wait for the end of this process first').argParser(whole).hideHelp())
    .action(loading(async () => (await import('./commands/sweep.ts')).sweepCommand))
  await addOwn('up', 'start a cluster in containers that stays until Ctrl-C, to be worked by hand', async () => {
    const { upCommand, upOptions } = await import('./commands/up.ts')
    return (command) => upOptions(command).addOption(platform()).addOption(out()).action(ending(upCommand))
  })
  await addOwn('play <step> [fields...]', 'order a step of a cluster that is up: an action or a fault', async () => {
    const { playCommand, playOptions } = await import('./commands/play.ts')
    return (command) => playOptions(command).action(ending(playCommand))
  })
  await addOwn(
    'chaos [container...]',
    'do things to containers of yours that run already, while a check holds',
    async () => {
      const { chaosCommand, chaosOptions } = await import('./commands/chaos.ts')
      return (command) => chaosOptions(command, { some, positive, whole }).action(ending(chaosCommand))
    },
  )
  await addOwn('fleetlock', 'serve FleetLock in front of any etcd', async () => {
    const { fleetlockCommand, fleetlockOptions } = await import('./commands/fleetlock.ts')
    return (command) => fleetlockOptions(command).action(ending(fleetlockCommand))
  })
  await addOwn('updates', 'serve updates in front of any etcd', async () => {
    const { updatesCommand, updatesOptions } = await import('./commands/updates.ts')
    return (command) => updatesOptions(command).action(ending(updatesCommand))
  })
  await addOwn('fleetctl [command]', 'work a fleet over its HTTP API, as fleetctl does', async () => {
    const { fleetctlCommands } = await import('./commands/fleetctl.ts')
    return (command) => fleetctlCommands(command, ending)
  })
  await addOwn('check-config <file...>', 'say what the real daemons make of update.conf and its like', async () => {
    const { checkConfigCommand, checkConfigOptions } = await import('./commands/check-config.ts')
    return (command) => checkConfigOptions(command).action(ending(checkConfigCommand))
  })
  let taken = typed
  const ctl = 'locksmithctl [command] [arguments...]'
  await addOwn(ctl, 'work the reboot lock of any etcd, as locksmithctl does', async () => {
    const { locksmithctlCommand, locksmithctlOptions } = await import('./commands/locksmithctl.ts')
    const { withTwoDashes } = await import('./commands/locksmithctl-usage.ts')
    return (command) => {
      locksmithctlOptions(command.arguments('[command] [arguments...]')).action(ending(locksmithctlCommand))
      taken = withTwoDashes(typed, command)
    }
  })
  return [program, taken]
}

let wantsJson = false
async function main(): Promise<ExitCode> {
  let code: ExitCode = EXIT.holds
  try {
    const [program, typed] = await build((ended) => (code = ended), process.argv)
    if (typed[2] === ASKED) {
      const { offersFor } = await import('./completion/offer.ts')
      print((await offersFor(program, typed.slice(3))).join('\n'))
      return code
    }
    await program.parseAsync(typed)
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.holds : EXIT.usage
    if (error instanceof Interrupted) return EXIT.interrupted
    return tellFailure(error, wantsJson)
  }
  return code
}

// Whoever reads the output may stop reading, as `head` does, or close the terminal: then there is nobody to tell, and nothing
// is wrong.
const isUnread = ({ code }: NodeJS.ErrnoException): boolean => code === 'EPIPE' || code === 'EIO'
let outputLost = false
process.stderr.on('error', () => {}) // and nowhere to say so
standardOutput.on('error', (error) => {
  if (isUnread(error) || outputLost) return
  outputLost = true
  warn(`${paint.red('seatrial:')} not all of the output could be written: ${error.message}`)
})
// Node would end with 1, which says that a promise was broken
process.on('uncaughtException', (error) => {
  if (process.listenerCount('uncaughtException') > 1) return // a trial takes it for its platform's
  tellFailure(error, wantsJson)
  process.exit(EXIT['harness-fault'])
})
// a verdict that was never written, or never reached, must not pass for one that holds
let verdict: ExitCode | undefined
process.on('exit', (code) => {
  if (code !== EXIT.holds) return
  if (verdict === undefined)
    warn(`${paint.red('seatrial:')} a module that it has loaded ended it before its work was done`)
  process.exitCode = verdict === undefined || (outputLost && verdict === EXIT.holds) ? EXIT['harness-fault'] : verdict
})

logToStandardError()
process.exitCode = verdict = await main()
// a platform or a promise of one's own may have left a timer, which would keep the process for ever
setTimeout(() => standardOutput.write('', () => process.exit()), 1_000).unref()
