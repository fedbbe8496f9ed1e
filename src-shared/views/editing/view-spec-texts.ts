/** Changes the texts in a view spec, and the view specs in a note, without an editor. */

import { isFields } from '../../basics/json.ts'
import { applyEdits, type Edit } from '../../markdown/edits.ts'
import { viewSpecFencesIn } from '../../markdown/view-fences.ts'
import { fenceEdits } from './fence-edits.ts'
import { type Fields, fieldsIn, isSameData, readData } from './yaml-data.ts'

const expressionPaths = /^\.(?:views\.filters|filters|formulas|summaries)(?:\.|$)/

/** The view spec with each text changed. Keys stay. */
export function withTexts(
  spec: Fields,
  change: (text: string, isExpression: boolean) => string,
): Fields {
  const changeValue = (value: unknown, path: string): unknown => {
    if (typeof value === 'string') return change(value, expressionPaths.test(path))
    if (Array.isArray(value)) return value.map((item) => changeValue(item, path))
    if (!isFields(value)) return value
    const entries = Object.entries(value)
    return Object.fromEntries(
      entries.map(([key, item]) => [key, changeValue(item, `${path}.${key}`)]),
    )
  }
  return fieldsIn(changeValue(spec, ''))
}

/** The edits after which each fence of a note holds what `change` makes of its YAML. A fence that would not read as that stays. */
export function viewSpecFenceEdits(
  note: string,
  change: (yaml: string) => string,
): readonly Edit[] {
  return viewSpecFencesIn(note).flatMap(({ from, to, yaml }) => {
    const before = yaml.replace(/\r\n/g, '\n').replace(/\n$/, '')
    const after = change(before)
    if (after === before) return []
    const text = note.slice(from, to)
    const edits = fenceEdits({ text, markAt: text.search(/[`~]/) }, before, after)
    const [fence] = viewSpecFencesIn(applyEdits(text, edits))
    if (fence === undefined || !isSameData(readData(fence.yaml), readData(`${after}\n`))) return []
    return edits.flatMap((edit) =>
      betweenQuotes(from + edit.from, text.slice(edit.from, edit.to), edit.insert),
    )
  })
}

/** One edit for each string that differs, so that a merge can tell which name became which. */
function betweenQuotes(start: number, before: string, after: string): readonly Edit[] {
  const olds = before.split(/(["'])/)
  const news = after.split(/(["'])/)
  if (olds.length !== news.length)
    return [{ from: start, to: start + before.length, insert: after }]
  let to = start
  return olds.flatMap((old, at) => {
    to += old.length
    return old === news[at] ? [] : { from: to - old.length, to, insert: news[at] ?? '' }
  })
}

/** A string in an expression, with its quotes. */
export const stringLiteral = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/gs
