/**
 * Two people who type in one line leave two half-typed sentences side by side, which look like one segment. If each only went on
 * with their own sentence, both additions stay where they are, and there is no conflict.
 */
import type { Span } from '../markdown/span.ts'
import { diffLines } from './diff.ts'
import type { MergedText } from './merged-text.ts'
import { applyReplacements, inOriginals } from './replacements.ts'
import { type Segment, segmentsOf } from './segments.ts'
import { mapThree, type Three } from './three.ts'
import { endsSentence } from './tokens.ts'

interface Insertion {
  /** In the base. */
  readonly at: number
  readonly text: string
  /** In the side: where the first of the changed lines begins, and where the last ends. */
  readonly lines: Span
  /** The same in the base. */
  readonly oldLines: Span
}

/** Writes both additions into all three texts, so that `mergeRest` sees no change in that line. */
export function withHalfTyped(
  texts: Three<string>,
  mergeRest: (texts: Three<string>) => MergedText,
): MergedText {
  const [base, committed, ours] = texts
  const ourInsertions = insertionsIn(base, ours)
  let segments: readonly Segment[] | undefined
  const found = insertionsIn(base, committed).flatMap((one) => {
    const { from, to } = one.oldLines
    const other = ourInsertions.find(({ oldLines }) => oldLines.from === from && oldLines.to === to)
    if (other === undefined) return []
    const [first, second] = one.at < other.at ? [one, other] : [other, one]
    segments ??= segmentsOf(base)
    const segment = segments.find((each) => each.from < first.at && second.at <= each.to)
    if (segment === undefined || !areSideBySide(segment, first, second)) return []
    const parts = [base.slice(from, first.at), first.text, base.slice(first.at, second.at)]
    const text = [...parts, second.text, base.slice(second.at, to)].join('')
    return { text, spans: [one.oldLines, one.lines, other.lines] as const }
  })
  if (found.length === 0) return mergeRest(texts)
  const finished = mapThree(texts, (whole, side) =>
    applyReplacements(
      whole,
      found.map(({ text, spans }) => ({ ...spans[side], text })),
    ),
  )
  const { text, conflicts } = mergeRest(mapThree(finished, (each) => each.text))
  return { text, conflicts: conflicts.map((each) => inOriginals(each, finished)) }
}

/** Whether the segment has two sentences, and each insertion is at the end of one. */
function areSideBySide(segment: Segment, first: Insertion, second: Insertion): boolean {
  if (['row', 'code', 'field'].includes(segment.form)) return false
  const between = segment.text.slice(first.at - segment.from, second.at - segment.from)
  if (!/[\p{L}\p{N}]/u.test(between) || second.at !== segment.to) return false
  if (endsSentence(segment.text)) return false
  if (endsSentence(first.text)) return /^\s/.test(between) || /[。！？]$/.test(first.text)
  // Only a capital letter shows where the next one begins. It may be a unit's, so a changed number is reviewed.
  return segment.form === 'sentence' && /^\s+\p{Lu}/u.test(between) && !/\p{N}/u.test(first.text)
}

/** The runs of changed lines in which the side inserted text at one place, and changed nothing else. */
function insertionsIn(base: string, side: string): readonly Insertion[] {
  return diffLines(`${base}\n`, `${side}\n`).flatMap(({ from, to, otherFrom, otherTo }) => {
    if (base.slice(from, to - 1).includes('\n') || from === to || otherFrom === otherTo) return []
    const oldLines = { from, to: to - 1 }
    const lines = { from: otherFrom, to: otherTo - 1 }
    const found = insertionOf(base.slice(from, oldLines.to), side.slice(otherFrom, lines.to))
    return found === null ? [] : { at: from + found.at, text: found.text, lines, oldLines }
  })
}

/** Where several places give the same text, the last one before a space counts: people go on at the end of a word. */
function insertionOf(before: string, after: string): Pick<Insertion, 'at' | 'text'> | null {
  const length = after.length - before.length
  let last = 0
  while (last < before.length && before[last] === after[last]) last++
  if (length <= 0 || !after.endsWith(before.slice(last))) return null
  const endsWord = (at: number) => /^\s?$/.test(before.charAt(at))
  let at = last
  while (at > 0 && !endsWord(at) && before[at - 1] === after[at - 1 + length]) at--
  if (!endsWord(at)) at = last
  return { at, text: after.slice(at, at + length) }
}
