import { type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { ReportLine } from '../../../../src-shared/ipc/imports.ts'

/** Something was imported, but not quite as it was. */
export interface ImportWarning extends ReportLine {
  readonly kind: 'warning'
}

/** One sentence for the user, without the path. */
export type Reason = Text

/** `path` is the original path, truncated for display. */
export interface RejectedFile extends ReportLine {
  readonly kind: 'refused'
}

/** Limit for a path in a report, in UTF-16 units: a zip may hold 100,000 paths of maximum length. */
export const displayPathLengthMax = 256

export function rejectedFile(path: string, reason: Reason): RejectedFile {
  return { kind: 'refused', path: displayPath(path), ...textField('reason', reason) }
}

export function warning(path: string, reason: Reason): ImportWarning {
  return { kind: 'warning', path: displayPath(path), ...textField('reason', reason) }
}

export function displayPath(path: string): string {
  const formatted =
    path.length <= displayPathLengthMax ? path : `${path.slice(0, displayPathLengthMax)}…`
  return formatted.replace(/\p{Surrogate}/gu, '\ufffd')
}

/** How many names one line of a report lists. */
const listedNamesMax = 20

/** `“a”, “b” and 3 more`. */
export function formatNames(names: readonly string[]): Text {
  const formatted = names.slice(0, listedNamesMax).map((name) => `“${displayPath(name)}”`)
  const rest = names.length - formatted.length
  const first = formatted.join(', ')
  return rest > 0
    ? message('text.and-more', '{first} and {rest, number} more', { first, rest })
    : first
}
