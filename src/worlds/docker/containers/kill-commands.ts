// Kills commands in a container with all that they have started. The engine cannot: it ends only what a container began with. So a
// container of ours looks through the processes from beside it, which needs no tool in there.

import type Dockerode from 'dockerode'
import { BESIDE_LABEL, type Labels } from '../cleanup/run-labels.ts'
import { statusOf } from '../engine/errors.ts'

/** In the environment of a command, and so of whatever it starts. */
export const COMMAND_MARK = 'SEATRIAL_COMMAND'

export interface KillerOptions {
  readonly docker: Dockerode
  /** One with a shell and grep. */
  readonly image: string
  readonly labels: Labels
}

export class CommandKiller {
  readonly #options: KillerOptions
  /** Commands are mostly stopped all at once: one look is enough for them. */
  readonly #next = new Map<string, { readonly marks: string[]; readonly done: Promise<void> }>()

  constructor(options: KillerOptions) {
    this.#options = options
  }

  /** Returns once none of its processes is left. */
  kill({ id }: Dockerode.Container, mark: string): Promise<void> {
    const next = this.#next.get(id)
    if (next) {
      next.marks.push(mark)
      return next.done
    }
    const marks = [mark]
    const done = Promise.resolve().then(() => {
      this.#next.delete(id)
      return this.#killAll(id, marks)
    })
    this.#next.set(id, { marks, done })
    return done
  }

  async #killAll(id: string, marks: readonly string[]): Promise<void> {
    const { docker, image, labels } = this.#options
    const beside = await docker.createContainer({
      ...{ Image: image, Labels: { ...labels, [BESIDE_LABEL]: id }, Entrypoint: ['sh', '-c', killAll(marks)], Cmd: [] },
      HostConfig: { PidMode: `container:${id}`, NetworkMode: 'none', CapAdd: ['SYS_PTRACE', 'KILL'] },
    })
    try {
      await beside.start()
      await beside.wait()
    } catch (error) {
      const { State: state } = await docker.getContainer(id).inspect().catch(gone)
      if (state.Running) throw error
    } finally {
      await beside.remove({ force: true })
    }
  }
}

/** Until none is found: they may start others meanwhile. Those that stand still die when they go on. */
const killAll = (marks: readonly string[]): string => `
for try in 1 2 3 4 5 6 7 8 9 10; do
  found=
  for process in /proc/[0-9]*; do
    grep -qszxE '${COMMAND_MARK}=(${marks.join('|')})' $process/environ && kill -9 \${process#/proc/} && found=1
  done
  [ -z "$found" ] && exit
  sleep 0.05
done`

function gone(error: unknown): { readonly State: { readonly Running: boolean } } {
  if (statusOf(error) === 404) return { State: { Running: false } }
  throw error
}
