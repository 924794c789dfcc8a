// Takes all the room at a path of a container. The file that takes it has no name and is open only in a process of ours, so that the
// room is back when that ends, however it ends.

import { CannotDo, type ContainerFault, type InForce, type Target } from '../../../containers/contract.ts'
import { BESIDE_LABEL } from '../cleanup/run-labels.ts'
import { Helper, HelperGone, type Making } from './hands-helper.ts'
import { hasEndedSince, JustEnded, lookAtRunning } from './hands-target.ts'

export type DiskFault = Extract<ContainerFault, { readonly do: 'fill-disk' }>

/** More is not taken from a host: what has no limit of its own is all of a disk, or half of the memory. */
const MOST_GIB = 2

const REMEDY = 'give it a size of its own there, such as --tmpfs PATH:size=64m'

export async function fillDisk(making: Making, { path }: DiskFault, target: Target): Promise<InForce> {
  const where = `${target.service}:${path}`
  const found = await lookAtRunning(making.docker, target)
  if (found.HostConfig.PidMode)
    throw new CannotDo(`${target.service} shares its processes with others, so ${where} is not found`)
  const labels = { ...making.labels, [BESIDE_LABEL]: target.id }
  const host = { PidMode: `container:${target.id}`, NetworkMode: 'none', CapAdd: ['SYS_PTRACE'] }
  const helper = await Helper.start({ ...making, labels }, { host, undo: 'true' }).catch(async (error: unknown) => {
    throw (await hasEndedSince(making.docker, found)) ? new JustEnded(target) : error
  })
  try {
    const { code, output } = await helper.run(fill(path))
    if (code !== 0) throw new CannotDo(`${where} ${output}`)
    return { witness: `no room at ${where}: ${output}`, mend: () => empty(helper, where, target.service) }
  } catch (error) {
    await helper.close()
    throw error instanceof HelperGone && (await hasEndedSince(making.docker, found)) ? new JustEnded(target) : error
  }
}

async function empty(helper: Helper, where: string, service: string): Promise<string> {
  try {
    const { code, output } = await helper.run('kill $refills; wait; exec 4>&-; take')
    if (code === 0) throw new Error(`there should be room again at ${where}: ${output}`)
    return `room again at ${where}`
  } catch (error) {
    if (!(error instanceof HelperGone)) throw error
    return `room again at ${where}, since ${service} has ended`
  } finally {
    await helper.close()
  }
}

/** A shell script that says why it fails. It looks into the container from beside it, whatever tools that has. */
const fill = (path: string): string => `
path='${path.replaceAll("'", String.raw`'\''`)}'
take() {
  if said=$(head -c 8192 /dev/zero 2>&1 >"$in/.seatrial-room"); then rm "$in/.seatrial-room"; return 1; fi
  rm -f "$in/.seatrial-room"; echo "\${said##*: }"
}
fill() {
  in=/proc/1/root; IFS=/; set -f
  for part in $path; do
    in="$in/$part"
    if [ -L "$in" ]; then echo "is behind a link: name the folder that it leads to"; return 1; fi
  done
  unset IFS; set +f
  if ! [ -d "$in" ]; then echo "is not a folder"; return 1; fi
  if [ "$(stat -f -c '%b %S' "$in")" = "$(stat -f -c '%b %S' /)" ]; then
    echo "is on the disk that Docker's host has for all: ${REMEDY}"; return 1
  fi
  if [ $(($(stat -f -c '%a * %S' "$in") >> 30)) -ge ${MOST_GIB} ]; then
    echo "has more than ${MOST_GIB} GiB of room: ${REMEDY}"; return 1
  fi
  if ! said=$(touch "$in/.seatrial-full" 2>&1); then echo "takes no file: \${said##*: }"; return 1; fi
  exec 4>"$in/.seatrial-full"; rm "$in/.seatrial-full"
  cat /dev/zero >&4 2>/dev/null
  # whatever the container frees is taken too, unless it writes there first
  { trap exit TERM; while sleep 0.2 && kill -0 $$; do cat /dev/zero >&4; done; } >/dev/null 2>&1 &
  refills=$!
  take
}
fill`
