// The variables of a drop-in of locksmithd.service, or of any other unit: `Environment=`, which may hold several of them, quoted.

import { Settings } from '../../fleet/manager/read/settings.ts'
import { assignmentOf } from '../../fleet/manager/read/variables.ts'
import { wordsOf } from '../../fleet/manager/read/words.ts'
import { parseUnitFile, UnitFileInvalid } from '../../fleet/unit-file/parse.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import type { Remark } from './remark.ts'
import type { Written } from './written.ts'

export interface DropIn {
  readonly lines: readonly Written[]
  readonly remarks: readonly Remark[]
  /** Files that it adds to those of the unit. */
  readonly environmentFiles: readonly string[]
  /** `EnvironmentFile=` with nothing behind it: the unit's own files are not read. */
  readonly readsNoFiles: boolean
}

export function dropIn({ name: file, text }: ConfFile): DropIn {
  const options = optionsOf(text)
  if (typeof options === 'string') {
    const line = Number(/line (\d+)/.exec(options)?.[1] ?? 0)
    const remark: Remark = { file, line, says: `is in no unit file: ${options}`, nature: 'refused' }
    return { lines: [], remarks: [remark], environmentFiles: [], readsNoFiles: false }
  }
  const settings = new Settings(options)
  const values = settings.list('Service', 'Environment')
  const rows = text.split('\n')
  const lines = values.flatMap((value) => {
    const { words } = wordsOf(value, 'strict')
    return words.flatMap(({ text: word }, index) => {
      const [key, read] = assignmentOf(word) ?? []
      if (key === undefined || read === undefined) return []
      const at = rows.findLastIndex((row) => !/^\s*[#;]/.test(row) && row.includes(`${key}=`))
      // `A=b c` sets A to b, and whoever writes it means both words
      const more = words.slice(index + 1).map((next) => next.text)
      const end = more.findIndex((next) => next.includes('='))
      const meant = [read, ...more.slice(0, end === -1 ? more.length : end)].join(' ')
      const line: Written = {
        ...{ file, line: at + 1, text: rows[at] ?? '', key, value: meant, meant },
        systemd: { key, value: read },
      }
      return [line]
    })
  })
  const files = options.filter(({ section, name }) => section === 'Service' && name === 'EnvironmentFile')
  return {
    lines,
    remarks: outside(file, rows),
    environmentFiles: settings.list('Service', 'EnvironmentFile').map((path) => path.replace(/^-/, '')),
    readsNoFiles: files.some(({ value }) => value.trim() === ''),
  }
}

function optionsOf(text: string): ReturnType<typeof parseUnitFile> | string {
  try {
    return parseUnitFile(text)
  } catch (error) {
    if (error instanceof UnitFileInvalid) return error.message
    throw error
  }
}

/** Settings that systemd passes over, for want of a section or of an `Environment=`. */
function outside(file: string, rows: readonly string[]): readonly Remark[] {
  let section = ''
  return rows.flatMap((row, index) => {
    section = /^\s*\[(.*)\]\s*$/.exec(row)?.[1] ?? section
    const [, key = '', value = ''] = /^\s*([A-Z][A-Z0-9_]+)\s*=\s*(.*?)\s*$/.exec(row) ?? []
    const bare = key !== ''
    if (!bare && !(section !== 'Service' && /^\s*Environment=/.test(row))) return []
    const says = bare
      ? `sets ${key} as a setting of the unit, which systemd does not know`
      : 'has an Environment= outside of [Service], which systemd passes over'
    const remedy = bare
      ? `write Environment="${key}=${value.replace(/^"|"$/g, '')}" below [Service]`
      : 'put it below [Service]'
    return [{ file, line: index + 1, says, remedy }]
  })
}
