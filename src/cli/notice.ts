// What a command says beside its result: one line on standard error, behind a label that says what kind of thing it is.

import { printableLine } from '../reporting/printable.ts'
import { paint, warn } from './terminal.ts'

type Label = 'mind' | 'left out' | 'untried' | 'expected' | 'hunt' | 'so far'

/** As wide as the labels of a result's lines. */
const WIDTH = 8

/** @param text may quote anything that somebody typed or saved */
export const notice = (label: Label, text: string): void =>
  warn(`${paint.yellow(label.padEnd(WIDTH))} ${printableLine(text)}`)
