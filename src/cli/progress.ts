// What a command that takes a while shows meanwhile. Apart from terminal.ts, which every command loads.

import yoctoSpinner from 'yocto-spinner'

/** One line that says what is being done, redrawn in place on a terminal, and silent elsewhere. */
export interface Progress {
  say(text: string): void
  stop(): void
}

export function progress(text: string, quiet: boolean): Progress {
  if (quiet || process.stderr.isTTY !== true) return { say: () => {}, stop: () => {} }
  const spinner = yoctoSpinner({ text, handleSignals: false }).start()
  return {
    say: (next) => {
      spinner.text = next
    },
    stop: () => {
      spinner.stop()
    },
  }
}
