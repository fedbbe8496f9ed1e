/** Which choices of an encoding would let an import take more of its files. The command reads this too, so it loads no schema. */
import type { EncodingOffer, ImportReport } from '../../../src-shared/ipc/imports.ts'

export interface OpenChoice {
  readonly parameter: 'encoding' | 'codePage'
  readonly choices: EncodingOffer['choices']
}

/** The codes of the refusals that each choice may end. */
const refusals = {
  encoding: ['import.unknown-encoding', 'import.encoding-nul', 'import.encoding-other'],
  codePage: ['import.encoding-of-name'],
}

export function openChoicesOf(report: ImportReport): readonly OpenChoice[] {
  const codes = new Set(report.refused.map(({ reasonI18n }) => reasonI18n?.code))
  return (['encoding', 'codePage'] as const).flatMap((parameter) => {
    const { choices = [] } = report[parameter] ?? {}
    const isOpen = choices.length > 0 && refusals[parameter].some((code) => codes.has(code))
    return isOpen ? [{ parameter, choices }] : []
  })
}
