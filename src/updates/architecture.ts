// The architecture of a machine's processor. Each has its own releases, channels and groups, so none is ever offered what
// another one runs.

import { remembered } from '../runtime/remembered.ts'

export type Architecture = 'amd64' | 'arm64' | 'x86'

/** That of a machine, and of an operator's request, that names none. */
export const USUAL: Architecture = 'amd64'

/** As boards, Omaha, Nebraska, Go and the kernel call them. */
const NAMES: ReadonlyMap<string, Architecture> = new Map([
  ...(['amd64', 'x86_64', 'x86-64', 'x64'] as const).map((name) => [name, 'amd64'] as const),
  ...(['arm64', 'aarch64', 'arm'] as const).map((name) => [name, 'arm64'] as const),
  ...(['x86', '386', 'i386', 'i686'] as const).map((name) => [name, 'x86'] as const),
])

/** Undefined: nobody has a release for it. The name of a board, such as `arm64-usr`, will do. */
export const architectureNamed = remembered((name): Architecture | undefined =>
  NAMES.get(
    name
      .trim()
      .toLowerCase()
      .replace(/-(?:usr|generic)$/, ''),
  ),
)
