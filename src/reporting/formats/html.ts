// The report to read: one self-contained page.

import { renderToString } from 'preact-render-to-string'
import { page } from '../html/page.ts'
import { printable } from '../printable.ts'
import type { Format } from './format.ts'

export const htmlFormat: Format = {
  id: 'html',
  about: 'one page, to open in a browser',
  fileName: 'report.html',
  // Names are escaped where they become markup; here, at the end, whatever else they hold becomes visible.
  render: (result, options) => `<!doctype html>\n${printable(renderToString(page(result, options.wayToRun)))}\n`,
}
