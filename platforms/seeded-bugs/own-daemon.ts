// The lock daemon of the reference in parts, of which a seeded bug replaces one. A daemon that is written anew leaves out more than
// it means to, and a hunt finds that in place of the bug. A test holds this one to the histories of the reference.

import {
  acquireInWindow,
  beforeRelease,
  bootGood,
  keepReleased,
  type LocksmithConfig,
  type Notice,
  releaseUntilSure,
} from '../../src/locksmith/daemon.ts'
import type { MachineContext, Platform } from '../../src/machine/platform.ts'
import { reboot } from '../../src/machine/reboot.ts'
import { locksmithConfig, reference } from '../../src/machine/reference.ts'
import { strategyOf } from '../../src/machine/topology.ts'
import type { Mailbox } from '../../src/runtime/mailbox.ts'
import type { Program } from '../../src/runtime/operation.ts'

interface Parts {
  readonly configOf: (context: MachineContext) => LocksmithConfig
  /** Before the boot is good. */
  readonly atStart: (config: LocksmithConfig) => Program<void>
  /** Between a good boot and giving back the slot that it was for. */
  readonly afterBoot: (config: LocksmithConfig, context: MachineContext) => Program<void>
  /** Returns when the machine is to reboot, with the revision in which it holds a slot. */
  readonly take: (config: LocksmithConfig) => Program<number | null>
}

const RIGHT: Parts = { configOf: locksmithConfig, *atStart() {}, afterBoot: beforeRelease, take: acquireInWindow }

/** Machines with another strategy than `etcd-lock` do as the reference does. */
export const daemonWith = (name: string, wrong: Partial<Parts>): Platform => ({
  ...reference,
  name,
  lockDaemon: (context, notices) =>
    strategyOf(context.spec) === 'etcd-lock'
      ? daemon({ ...RIGHT, ...wrong }, context, notices)
      : reference.lockDaemon(context, notices),
})

function* daemon(parts: Parts, context: MachineContext, notices: Mailbox<Notice>): Program<void> {
  const config = parts.configOf(context)
  yield* parts.atStart(config)
  const wanted = yield* bootGood(notices)
  yield* parts.afterBoot(config, context)
  yield* wanted ? releaseUntilSure(config) : keepReleased(config, notices)
  if (config.underway) yield* config.underway.over()
  yield* reboot(context, yield* parts.take(config))
}
