// What a report format is: a pure function of the result. It opens no file and asks no terminal.

import type { RunResult } from '../result.ts'

export interface FormatOptions {
  /** Whether the text may carry colours; the caller knows where it goes. */
  readonly colour: boolean
  /** From where the text will lie to the run's directory, as a URL with its last slash. Absent: it lies there. */
  readonly wayToRun?: string
}

export interface Format {
  readonly id: string
  /** What it is for, in a few words, which the help of `seatrial report` shows. */
  readonly about: string
  /** What it is called in a run's directory. */
  readonly fileName: string
  readonly render: (result: RunResult, options: FormatOptions) => string
}
