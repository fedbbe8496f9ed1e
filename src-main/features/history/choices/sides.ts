/** The parts of a merge's texts that one conflict covers, and the text that choosing a side gives where they disagree about structure [H10]. */

import { countsOf } from '../../../../src-shared/basics/collections.ts'
import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { type Passage, passagesIn, type SideEdits, type SplitText } from './passages.ts'

export type Side = 'mine' | 'theirs'

/** A conflict's range in one of the texts of a merge. */
export interface Part {
  readonly whole: SplitText
  readonly range: Span
}

export interface SidePart extends Part {
  readonly edits: SideEdits
}

export type Parts = Readonly<Record<'base' | 'merged' | Side, Part>>
export type EditedParts = Parts & Readonly<Record<Side, SidePart>>

export const passagesOf = ({ whole, range }: Part) => passagesIn(whole, range)
export const textOf = ({ whole, range }: Part): string => whole.text.slice(range.from, range.to)
export const countIn = ({ whole }: Part, key: string): number => whole.counts.get(key) ?? 0

/** A code fence, or the row under a table's header. */
export const delimiterLine = /^[\s>]*(?:```|~~~|[\s:-]*\|[\s:|]*-[\s:|-]*$)/

/** The text of `version` with the indentation of `place`, and with its number if that is a position. */
export function inPlaceOf(place: Passage, version: Passage): string {
  const start = version.hasFixedNumber ? /^\s*/ : /^\s*(?:\d{1,9}[.)](?=\s))?/
  const own = start.exec(place.text)?.[0] ?? ''
  const other = start.exec(version.text)?.[0] ?? ''
  return /\d/.test(own) === /\d/.test(other) ? own + version.text.slice(other.length) : version.text
}

/** The chosen side's text, with what the other side added, moved here or edited without dispute. */
export function completeSide(
  { base, merged }: Parts,
  chosen: SidePart,
  rejected: SidePart,
): string {
  const own = chosen.edits
  const other = rejected.edits
  const passages = passagesOf(chosen)
  const mergedPassages = passagesOf(merged)
  const inChosen = countsOf(passages.map(({ key }) => key))
  const inRange = countsOf(mergedPassages.map(({ key }) => key))
  const isElsewhere = ({ key }: Passage): boolean =>
    !inRange.has(key) && (merged.whole.counts.get(key) ?? 0) >= (chosen.whole.counts.get(key) ?? 0)
  const widths = new Set(passages.filter(({ form }) => form === 'row').map(widthOf))
  const fits = (each: Passage): boolean =>
    !delimiterLine.test(each.text) && (each.form !== 'row' || widths.has(widthOf(each)))
  const edited = new Map<string, Passage>()
  for (const [original, version] of other.versions) {
    const isDisputed = own.versions.has(original) || other.joined.includes(version)
    if (!isDisputed && fits(version)) edited.set(original.key, version)
  }
  const originals = new Set(passagesOf(base).map(({ key }) => key))
  const added = new Set(other.added.map(({ key }) => key))
  const inRejected = new Set(passagesOf(rejected).map(({ key }) => key))
  // A side wrote it outside the conflict, and the merge put it here.
  const isStray = (key: string): boolean =>
    !originals.has(key) &&
    !inRejected.has(key) &&
    countIn(merged, key) <= Math.max(countIn(chosen, key), countIn(rejected, key))
  const isFromOtherSide = ({ key }: Passage): boolean =>
    added.has(key) ||
    isStray(key) ||
    (!originals.has(key) &&
      rejected.whole.counts.has(key) &&
      merged.whole.counts.get(key) === chosen.whole.counts.get(key))
  // The other side's passages, by the key of the chosen passage that they follow. The key is '' if they follow none.
  const additions = new Map<string, string>()
  const firstOwn = mergedPassages.findIndex(({ key }) => inChosen.has(key))
  let anchor = ''
  for (const [at, each] of mergedPassages.entries()) {
    if (inChosen.has(each.key)) anchor = each.key
    else if (isFromOtherSide(each) && fits(each)) {
      // A sentence at the start of the range moves to the end, with the white space that separated it from the chosen text.
      const after = at === 0 && each.form === 'sentence' ? Math.max(0, firstOwn) : at
      const gap = gapBetween(
        merged.whole.text,
        mergedPassages[after - 1],
        mergedPassages[after] ?? each,
      )
      additions.set(anchor, (additions.get(anchor) ?? '') + gap + each.text)
    }
  }
  let text = ''
  for (const [at, each] of passages.entries()) {
    const version = edited.get(each.key)
    const gap = text === '' ? '' : gapBetween(chosen.whole.text, passages[at - 1], each)
    if (!isElsewhere(each)) text += gap + (version ? inPlaceOf(each, version) : each.text)
    text += additions.get(each.key) ?? ''
    additions.delete(each.key)
  }
  return (text + (additions.get('') ?? '')).replace(/^(?:\r?\n)+/, '')
}

export function gapBetween(text: string, last: Passage | undefined, next: Passage): string {
  if (last !== undefined) return text.slice(last.to, next.from)
  return next.form === 'sentence' ? ' ' : lineBreakOf(text)
}

export function widthOf({ text }: Passage): number {
  return text.split(/(?<!\\)\|/).length
}
