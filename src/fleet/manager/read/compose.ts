// The one thing that is known of Compose without its file: whether the command stays with its containers.
//
// Source: `docker compose --help`, `docker compose up --help`.

const OPTION = String.raw`(?:-[fp]|--(?:file|project-name|project-directory|env-file|profile|ansi|progress)) [^-\s]\S*|-\S+`
const DETACHES = new RegExp(
  String.raw`\bdocker[ -]compose(?: (?:${OPTION}))* up(?: [^\s;&|]+)*? (?:-d|--detach|--wait)(?![\w=-])`,
)

/** @param line a command, or a script */
export const composeDetaches = (line: string): boolean => DETACHES.test(line.replaceAll(/[ \t]+/g, ' '))
