// The file in which programs of a container write what they assert, by the Antithesis SDK.

import type Dockerode from 'dockerode'
import type { CommandRunner } from '../../../containers/contract.ts'
import { SDK_OUTPUT } from '../../../containers/workload/sdk-output.ts'
import type { TarEntry } from '../updates/tar-file.ts'
import { contentsAt, stampOf } from './container-files.ts'
import { SdkFolder } from './sdk-entries.ts'

/** Where the container's own environment names no other. */
export const SDK_FILE = '/seatrial/sdk.jsonl'

/** Each run of a command has a file of its own here: some SDKs empty theirs, and then write over what others add. */
const OF_COMMANDS = '/seatrial/commands/'

/** Made before a container starts, so that programs can write to them whoever they run as, also where there is no /tmp. */
export const EMPTY_SDK_FILES: readonly TarEntry[] = [
  { path: SDK_FILE.slice(1), content: Buffer.alloc(0), mode: 0o666 },
  { path: OF_COMMANDS.slice(1), content: Buffer.alloc(0), mode: 0o777 },
]

export class SdkFile {
  readonly #container: Dockerode.Container
  readonly #entries = new SdkFolder()
  #stamp: string | undefined
  #hasCommands = false
  #path: Promise<string> | undefined

  constructor(container: Dockerode.Container) {
    this.#container = container
  }

  /** The file for one run of a command. Where the container names its own, nothing else is known to be writable. */
  async pathFor(run: string): Promise<string> {
    const path = await this.#ownPath()
    this.#hasCommands = path === SDK_FILE
    return this.#hasCommands ? `${OF_COMMANDS}${run}.jsonl` : path
  }

  /** The entries since the last call. */
  async read(): Promise<readonly string[]> {
    const path = await this.#ownPath()
    // an engine that packs a file works for it, and most have nothing new
    const stamp = await stampOf(this.#container, path)
    const own = stamp === undefined || stamp === this.#stamp ? [] : [...(await contentsAt(this.#container, path))]
    if (own.length > 0) this.#stamp = stamp
    const ofCommands = this.#hasCommands ? await contentsAt(this.#container, OF_COMMANDS) : []
    return [...own, ...ofCommands].flatMap(([name, file]) => this.#entries.news(name, file))
  }

  #ownPath(): Promise<string> {
    return (this.#path ??= this.#find())
  }

  async #find(): Promise<string> {
    const { Config: config } = await this.#container.inspect()
    const own = (config.Env ?? []).find((variable) => variable.startsWith(`${SDK_OUTPUT}=`))
    return own?.slice(SDK_OUTPUT.length + 1) || SDK_FILE
  }
}

/** Commands that also tell what programs in these containers assert: the services themselves. */
export function hearingServices(commands: CommandRunner, services: readonly Dockerode.Container[]): CommandRunner {
  const files = services.map((container) => new SdkFile(container))
  return {
    list: () => commands.list(),
    run: (name, signal, env) => commands.run(name, signal, env),
    readAssertions: async () =>
      (await Promise.all([commands.readAssertions(), ...files.map((file) => file.read())])).flat(),
  }
}
