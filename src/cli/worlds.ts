// The worlds by name. Docker's is loaded only when it is asked for: its clients take a third of a second to load.

import { hasOwnKinds } from '../schedule/own-kinds.ts'
import type { DockerWorldOptions } from '../worlds/docker/docker-world.ts'
import type { World } from '../worlds/world.ts'
import type { LoadedPlatform } from './platforms.ts'
import { boundedSim, trustedSim } from './subject.ts'
import { sweepLater } from './sweeper.ts'

export type WorldName = 'sim' | 'docker'

/** What containers report beside a trial's history. The simulation has nothing to report. */
export type WorldOptions = Pick<DockerWorldOptions, 'onProgress' | 'onAddresses' | 'onPrinted'>

export async function openWorld(
  name: WorldName,
  { module }: LoadedPlatform,
  { onProgress, onAddresses, onPrinted }: WorldOptions,
): Promise<World & AsyncDisposable> {
  if (name === 'sim')
    return {
      ...(module === undefined && !hasOwnKinds() ? trustedSim : boundedSim),
      [Symbol.asyncDispose]: async () => {},
    }
  const { dockerWorld } = await import('../worlds/docker/docker-world.ts')
  return dockerWorld({
    ...(onProgress && { onProgress }),
    ...(onAddresses && { onAddresses }),
    ...(onPrinted && { onPrinted }),
    ...(module !== undefined && { platformModule: module }),
    onLeft: sweepLater,
    sweepsAfterwards: true, // the verdict is on the disk before that, which somebody may not wait for
  })
}
