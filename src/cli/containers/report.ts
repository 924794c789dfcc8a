// Shows a stored run or hunt on services of one's own again, in the formats that it has.

import { type ContainerResult, formatContainerResult } from '../../containers/trial/result.ts'
import { parseContainerResult } from '../../containers/trial/stored-result.ts'
import { containerPage } from '../../reporting/containers/page.ts'
import { containerSummary } from '../../reporting/containers/summary.ts'
import { formats } from '../../reporting/formats/index.ts'
import { UsageError } from '../exit.ts'
import { readText } from '../read-text.ts'
import { colour } from '../terminal.ts'
import { toldPlainly } from './services.ts'

const FORMATS = new Map<string, (result: ContainerResult) => string>([
  ['terminal', (result) => containerSummary(result, { colour })],
  ['json', formatContainerResult],
  ['html', containerPage],
])

/** @param file its result @throws UsageError */
export async function containerReport(file: string, format: string): Promise<string> {
  const render = FORMATS.get(format)
  if (!render) {
    const lacks = formats.flatMap(({ id }) => (FORMATS.has(id) ? [] : id)).join(' or ')
    const has = [...FORMATS.keys()].join(', ')
    throw new UsageError(`--format ${format}: a run with --compose has no format ${lacks}, expected one of ${has}`)
  }
  const text = readText(file)
  return render(await toldPlainly(file, () => parseContainerResult(text)))
}
