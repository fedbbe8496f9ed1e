/** Carries a change of a view spec's YAML into the lines of its fence, which may stand in quotes and lists. */
import { lineBreakOrCrOf, withoutLoneReturns } from '../../basics/line-break.ts'
import type { Edit } from '../../markdown/edits.ts'

export interface FenceText {
  /** From the start of the opening line to the end of the closing one. */
  readonly text: string
  /** The offset of the opening mark in it. */
  readonly markAt: number
}

/**
 * The edits, with offsets in the fence's text, after which it holds `after` instead of `before`.
 *
 * [Y3] Only whole lines between the two marks change, and a line that is in both texts keeps its bytes unless it has moved.
 */
export function fenceEdits({ text, markAt }: FenceText, before: string, after: string): Edit[] {
  const lines = withoutLoneReturns(text).split('\n')
  const starts = [0]
  for (const line of lines) starts.push((starts.at(-1) ?? 0) + line.length + 1)
  const lineEnd = lineBreakOrCrOf(text)
  // A quote's mark takes one space behind it, which would be missing from the YAML's indentation.
  const prefix = text
    .slice(0, markAt)
    .replace(/[^>\s]/g, ' ')
    .replace(/>$/, '> ')
  const old = lines.length === 2 ? [] : before.split('\n')
  const now = after.split('\n')
  return changedRuns(old, now, [0, old.length, 0, now.length]).map(([from, to, start, end]) => ({
    from: starts[from + 1] ?? 0,
    to: starts[to + 1] ?? 0,
    insert: now
      .slice(start, end)
      .map((line) => (line === '' ? prefix.trimEnd() : prefix + line) + lineEnd)
      .join(''),
  }))
}

/** A range of old lines, and the range of new ones that replaces it. */
type Run = readonly [from: number, to: number, start: number, end: number]

function changedRuns(old: readonly string[], now: readonly string[], run: Run): readonly Run[] {
  let [from, to, start, end] = run
  while (from < to && start < end && old[from] === now[start]) {
    from = from + 1
    start = start + 1
  }
  while (from < to && start < end && old[to - 1] === now[end - 1]) {
    to = to - 1
    end = end - 1
  }
  if (from === to && start === end) return []
  const were = old.slice(from, to)
  const are = now.slice(start, end)
  const isOnce = (lines: readonly string[], line: string) =>
    lines.includes(line) && lines.indexOf(line) === lines.lastIndexOf(line)
  const anchor = were.find((line) => isOnce(are, line) && isOnce(were, line))
  if (anchor === undefined) return [[from, to, start, end]]
  const at = from + were.indexOf(anchor)
  const index = start + are.indexOf(anchor)
  return [
    ...changedRuns(old, now, [from, at, start, index]),
    ...changedRuns(old, now, [at + 1, to, index + 1, end]),
  ]
}
