import { textField } from '../../../src-shared/i18n/fields.ts'
import type { ViewProblem } from '../../../src-shared/ipc/views.ts'
import type { Fault } from '../../../src-shared/views/faults.ts'

/** A fault with its place in the view spec's text. */
export function problemOf(spec: string, { text, source, at, path }: Fault): ViewProblem {
  const offset = (source?.offset ?? 0) + (source?.isVerbatim === false ? 0 : (at ?? 0))
  const lines = spec.slice(0, offset).split(/\r\n?|\n/)
  return {
    ...textField('message', text),
    line: lines.length,
    column: (lines.at(-1)?.length ?? 0) + 1,
    path,
    expression: source && { text: source.text, at: at ?? 0 },
  }
}

/** In English, on one line. */
export function describeProblem({ message, line, column, expression }: ViewProblem): string {
  const place = `line ${line}, column ${column}`
  if (expression === null) return `${message} (${place})`
  const from = Math.max(0, expression.at - shownLengthMax / 2)
  const shown = expression.text
    .slice(from, from + shownLengthMax)
    .replace(/\s+/g, ' ')
    .trim()
  return `${message} (${place}, in: ${shown})`
}

/** Of the expression around the fault. */
const shownLengthMax = 120
