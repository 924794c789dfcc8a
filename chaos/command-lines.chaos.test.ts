// The real Docker engine and the real shell of a machine keep what their models promise.

import type { Exit } from '../src/fleet/manager/processes.ts'
import { commandLineContract, type CommandMachine } from '../src/worlds/contracts/command-lines.ts'
import { servedMachine } from './served-machine.ts'

/** One machine does for all promises: its engine has the image by then. */
const CLEAR = 'docker ps -aq | xargs -r docker rm -f -v && docker network prune -f && docker volume prune -f'

commandLineContract('a machine in a container', async () => {
  const { image, served, powerCut, close } = await servedMachine('commands')
  const machine: CommandMachine = {
    image,
    async start(argv) {
      const process = await served.ask({ kind: 'start', argv })
      return {
        get exit() {
          return served.ask({ kind: 'wait', process }) as Promise<Exit>
        },
        signal: async (signal) => {
          await served.ask({ kind: 'signal', process, signal })
        },
      }
    },
    powerCut,
  }
  return {
    async machine() {
      const cleared = await (await machine.start(['/bin/sh', '-c', CLEAR])).exit
      if (cleared.kind !== 'exited' || cleared.code !== 0) throw new Error(`not cleared: ${cleared.says}`)
      return machine
    },
    close,
  }
})
