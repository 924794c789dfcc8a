// One of the threads in which `seatrial plan` simulates rollouts. plan-threads.ts is its other end.

import { parentPort, workerData } from 'node:worker_threads'
import { type Asked, simulated } from '../../planning/plan.ts'
import type { Planned } from '../../planning/rollout.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'

const setting = workerData as Planned // plan-threads.ts alone starts this
parentPort?.on('message', (asked: Asked) => parentPort?.postMessage(simulated(simWorld, setting, asked)))
