/**
 * Finds edits of a passage that the other side has extracted to a note of its own [M8]. The new note lacks such an edit, and a merge
 * sees only the old note, so the user has to carry it over. An extraction is known by its shape: a new link stands in a passage's place.
 */
import { firstWhere } from '../../basics/collections.ts'
import type { Span } from '../../markdown/span.ts'
import type { Hunk } from '../align.ts'
import { commonEnd, commonStart } from '../common-ends.ts'
import { diffLines } from '../diff.ts'
import { type MergedText, overlap } from '../merged-text.ts'
import { segmentsOf } from '../segments.ts'
import { bothSides, mapThree, otherSide, type Three } from '../three.ts'
import { withSegmentsListed } from './order.ts'

const wikiLink = /\[\[[^[\]\n]+\]\]/g

/** The range of the base from the first to the last character that differs within `lines`. */
interface Replacement extends Span {
  readonly lines: Span
  readonly removed: string
  readonly inserted: string
}

/** `texts` are the originals, before any rule has run. */
export function withExtractionsListed(texts: Three<string>, merged: MergedText): MergedText {
  const [base, committed, ours] = texts
  const sides = { committed, ours }
  const edited = bothSides
    .flatMap((side) => editedExtractions(base, sides[side], sides[otherSide(side)]))
    .filter((passage) => !merged.conflicts.some((listed) => overlap(listed.base, passage)))
  if (edited.length === 0) return merged
  const all = mapThree(texts, segmentsOf)
  const segments = {
    base: all[0],
    committed: all[1],
    ours: all[2],
    merged: segmentsOf(merged.text),
  }
  const faulty = edited.map(({ from }) => ({ base: firstWhere(all[0], ({ to }) => to > from) }))
  return { text: merged.text, conflicts: withSegmentsListed(segments, merged.conflicts, faulty) }
}

/** The passages of the base that `side` has extracted and `other` has edited. */
function editedExtractions(base: string, side: string, other: string): readonly Span[] {
  const known = new Set(other.match(wikiLink))
  const hasNewLink = (text: string) => (text.match(wikiLink) ?? []).some((link) => !known.has(link))
  if (!hasNewLink(side)) return []
  const extracted = replacementsOf(base, side).filter(
    ({ removed, inserted }) =>
      hasNewLink(inserted) &&
      !inserted.includes(removed.trim()) &&
      inserted.replace(wikiLink, '').length < removed.length / 2,
  )
  if (extracted.length === 0) return []
  const edits = replacementsOf(base, other).filter(
    ({ removed, inserted }) => removed.trim() !== inserted.trim(),
  )
  return extracted.filter(({ from, to, lines }) =>
    edits.some((edit) => overlap(edit.lines, lines) && edit.from <= to && from <= edit.to),
  )
}

/** A diff may keep one of a passage's blank lines, so a deletion joins the change beyond them. */
function replacementsOf(base: string, side: string): readonly Replacement[] {
  const hunks: Hunk[] = []
  for (const hunk of diffLines(base, side)) {
    const last = hunks.at(-1)
    const isJoined =
      last !== undefined &&
      base.slice(last.to, hunk.from).trim() === '' &&
      [last, hunk].some(({ otherFrom, otherTo }) => otherFrom === otherTo)
    if (isJoined) hunks[hunks.length - 1] = { ...last, to: hunk.to, otherTo: hunk.otherTo }
    else hunks.push(hunk)
  }
  return hunks.map((lines) => {
    const before = base.slice(lines.from, lines.to)
    const after = side.slice(lines.otherFrom, lines.otherTo)
    const head = commonStart(before, after)
    const tail = commonEnd(before, after, Math.min(before.length, after.length) - head)
    const removed = before.slice(head, before.length - tail)
    const inserted = after.slice(head, after.length - tail)
    return { from: lines.from + head, to: lines.to - tail, lines, removed, inserted }
  })
}
