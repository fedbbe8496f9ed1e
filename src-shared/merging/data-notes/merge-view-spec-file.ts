/** Merges a `.base` file like a `base` fence, and keeps its byte order mark and line ends. */
import type { Span } from '../../markdown/span.ts'
import type { MergedText } from '../merged-text.ts'
import type { LineConflict, LineRange } from '../structures/merged-lines.ts'
import { mapThree, pickChanged, pickChangedOrKept, type Three } from '../three.ts'
import { mergeViewSpec } from '../view-specs/merge-view-spec.ts'
import { inBlockStyle } from '../view-specs/yaml-parts.ts'
import { isReadableViewSpec, linesOfViewSpec } from './readable.ts'

const allLines: LineRange = [0, Number.POSITIVE_INFINITY]
const wholeFile: LineConflict = { sides: [allLines, allLines, allLines], merged: allLines }

/** Both sides must be readable. */
export function mergeViewSpecFile([base, committed, ours]: Three<string>): MergedText {
  const texts: Three<string> = [isReadableViewSpec(base) ? base : '', committed, ours]
  const lines = mapThree(texts, linesOfViewSpec)
  const blocks = mapThree(lines, inBlockStyle)
  const fences = mapThree(blocks, (each) => ['', ...each, ''])
  const merged = mergeViewSpec(fences, Number.POSITIVE_INFINITY)
  if (merged === null) return withConflicts(texts, ours, [wholeFile])
  const isRestyled = blocks.some((each, side) => each !== lines[side])
  const isWhole = merged.isAmbiguous || (isRestyled && merged.conflicts.length > 0)
  const text = joinLines(merged.lines.slice(1, -1), texts)
  return withConflicts(texts, text, isWhole ? [wholeFile] : merged.conflicts)
}

function joinLines(lines: readonly string[], texts: Three<string>): string {
  const hasMark = pickChanged(mapThree(texts, (text) => text.startsWith('\ufeff')))
  const isLastOpen = pickChanged(mapThree(texts, (text) => /[^\r\n]$/.test(text)))
  const lineEnd = pickChangedOrKept(mapThree(texts, (text) => /\r\n?|\n/.exec(text)?.[0])) ?? '\n'
  return (hasMark ? '\ufeff' : '') + (isLastOpen ? lines : [...lines, '']).join(lineEnd)
}

function withConflicts(
  texts: Three<string>,
  text: string,
  found: readonly LineConflict[],
): MergedText {
  const [inBase, inCommitted, inOurs] = mapThree(texts, spansIn)
  const inMerged = spansIn(text)
  const conflicts = found.map(({ sides, merged }) => ({
    base: inBase(sides[0]),
    committed: inCommitted(sides[1]),
    ours: inOurs(sides[2]),
    merged: inMerged(merged),
  }))
  return { text, conflicts }
}

/** Lines count from 1, as in a fence. A span leaves out its last line end. */
function spansIn(text: string): (range: LineRange) => Span {
  const lines = [...text.matchAll(/(?<=^\ufeff|^(?!\ufeff)|\n|\r(?!\n))(?!$)[^\r\n]*/g)]
  return ([first, end]) => {
    const some = lines.slice(Math.max(0, first - 1), Math.max(0, end - 1))
    const from = lines[Math.max(0, first - 1)]?.index ?? text.length
    const last = some.at(-1)
    return { from, to: last === undefined ? from : last.index + last[0].length }
  }
}
