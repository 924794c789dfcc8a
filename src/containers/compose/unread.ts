// Services and whole files that a trial does not start, though whoever wrote them may expect it.

import type { Context } from './context.ts'
import type { Field } from './field.ts'
import { hintAt } from './left-out.ts'

/** The services that have no profile, or one that is wanted. The others are named in a note. */
export function inProfiles(
  services: Field,
  wanted: readonly string[],
  { note }: Context,
): readonly (readonly [string, Field])[] {
  const profilesOf = (service: Field): readonly string[] => service.get('profiles')?.texts() ?? []
  const runs = ([, service]: readonly [string, Field]): boolean => {
    const own = profilesOf(service)
    return own.length === 0 || wanted.includes('*') || own.some((profile) => wanted.includes(profile))
  }
  const all = services.entries()
  const known = all.flatMap(([, service]) => profilesOf(service))
  for (const profile of wanted.filter((each) => each !== '*' && !known.includes(each))) {
    note(services.place, `COMPOSE_PROFILES names ${profile}, and no service has this profile${hintAt(profile, known)}`)
  }
  const others = all.filter((entry) => !runs(entry))
  const names = others.map(([name, service]) => `${name} (${profilesOf(service).join(' or ')})`).join(', ')
  if (others[0]) note(others[0][1].place, `left out, since COMPOSE_PROFILES names no profile of theirs: ${names}`)
  return all.filter(runs)
}

const USUAL = ['compose', 'docker-compose'].flatMap((name) => [`${name}.yml`, `${name}.yaml`])

/** Of the files that `docker compose up` reads without being told. Whoever names several has chosen among them. */
export function noteUnreadFiles(paths: readonly [string, ...string[]], folder: string, context: Context): void {
  const { files, variables, note } = context
  if (paths.length > 1) return
  const given = files.resolve(folder, paths[0])
  const inFolder = (names: readonly string[]): readonly string[] =>
    names.map((name) => files.resolve(folder, name)).filter((path) => files.kindOf(path) === 'file')
  // the colon of a drive of Windows parts nothing
  const named = variables['COMPOSE_FILE']?.split(variables['COMPOSE_PATH_SEPARATOR'] || /;|(?<!(?:^|;)[A-Za-z]):/)
  const overrides = inFolder(USUAL.map((name) => name.replace('.', '.override.'))).slice(0, 1)
  const together = inFolder(named ?? USUAL)
  if (!together.includes(given)) return
  for (const file of named ? together : overrides) {
    if (file === given) continue
    note(
      { source: { file, folder }, line: 1 },
      'this file is left out, though docker compose up reads it: name it with another --compose if it belongs to the trial',
    )
  }
}
