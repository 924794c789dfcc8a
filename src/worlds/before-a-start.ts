// What tells a script that is still on the way to its container, as in `docker pull … && exec docker run …`, in both worlds. Its unit
// is silent meanwhile: it would else pass for one that runs and has nothing to answer with.

/** Commands of `docker` that end by themselves, and come before a start. */
export const BEFORE_A_START: ReadonlySet<string> = new Set([
  ...['login', 'pull', 'build', 'load', 'import', 'tag', 'create'],
  ...['stop', 'kill', 'rm', 'rmi', 'down', 'prune'],
])

/** A job that only pulls or clears up is not on the way to anything. */
export const namesAStart = (script: string): boolean => /\s(?:run|start|up)(?:\s|$)/.test(script)
