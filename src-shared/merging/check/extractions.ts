/**
 * Finds edits of a passage that the other side has extracted to a note of its own [M8]. The new note lacks such an edit, and a merge
 * sees only the old note, so the user has to carry it over. An extraction is known by its shape: a new link stands in a passage's place.
 */
import { firstWhere } from '../../basics/collections.ts'
import { definitionsByKey, definitionsFor, labelsOf } from '../../markdown/labels.ts'
import type { Span } from '../../markdown/span.ts'
import type { Hunk } from '../align.ts'
import { commonEnd, commonStart } from '../common-ends.ts'
import { diffLines } from '../diff.ts'
import { type MergedText, overlap } from '../merged-text.ts'
import { segmentsOf } from '../segments.ts'
import { bothSides, mapThree, otherSide, type Three } from '../three.ts'
import { wordsIn } from '../tokens.ts'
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

/** Whether one side has edited what the other has extracted. */
export function editsExtraction([base, one, other]: Three<string>): boolean {
  return editedExtractions(base, one, other).length + editedExtractions(base, other, one).length > 0
}

/** The passages of the base that `side` has extracted, or that went along as definitions, and `other` has edited. */
function editedExtractions(base: string, side: string, other: string): readonly Span[] {
  const known = new Set(other.match(wikiLink))
  const hasNewLink = (text: string) => (text.match(wikiLink) ?? []).some((link) => !known.has(link))
  if (!hasNewLink(side)) return []
  const extracted = replacementsOf(base, side, losesMostWords).filter(
    ({ removed, inserted }) =>
      hasNewLink(inserted) &&
      !inserted.includes(removed.trim()) &&
      (inserted.replace(wikiLink, '').length < removed.length / 2 ||
        losesMostWords(removed, inserted)),
  )
  if (extracted.length === 0) return []
  const edits = replacementsOf(base, other).filter(
    ({ removed, inserted }) => removed.trim() !== inserted.trim(),
  )
  const passages = extracted.filter(({ from, to, lines }) =>
    edits.some((edit) => overlap(edit.lines, lines) && edit.from <= to && from <= edit.to),
  )
  return [...passages, ...editedDefinitions(base, extracted, other)]
}

/** The new note has a copy of each footnote and link definition that its passage uses. */
function editedDefinitions(
  base: string,
  passages: readonly Span[],
  other: string,
): readonly Span[] {
  if (!base.includes(']:')) return []
  const labels = labelsOf(base)
  const uses = labels.filter((label) => passages.some((passage) => overlap(label, passage)))
  const inOther = definitionsByKey(labelsOf(other))
  return definitionsFor(labels, uses).filter(({ key, from, to }) => {
    const now = inOther.get(key)
    return now !== undefined && other.slice(now.from, now.to) !== base.slice(from, to)
  })
}

/** Whether most of the words are gone, however much was typed in their place. */
function losesMostWords(removed: string, inserted: string): boolean {
  const present = new Set(wordsIn(inserted.replace(wikiLink, ' ')))
  const words = wordsIn(removed)
  const kept = words.filter((word) => present.has(word))
  return kept.join('').length < words.join('').length / 2
}

/** A diff may keep one of a passage's blank lines, so a deletion joins the change beyond them. So do two changes that `joins` accepts. */
function replacementsOf(
  base: string,
  side: string,
  joins?: (removed: string, inserted: string) => boolean,
): readonly Replacement[] {
  const isJoinable = ({ from, to, otherFrom, otherTo }: Hunk) =>
    joins?.(base.slice(from, to), side.slice(otherFrom, otherTo))
  let previous: Hunk | undefined
  const hunks: Hunk[] = []
  for (const hunk of diffLines(base, side)) {
    const last = hunks.at(-1)
    const isJoined =
      last !== undefined &&
      base.slice(last.to, hunk.from).trim() === '' &&
      ([last, hunk].some(({ otherFrom, otherTo }) => otherFrom === otherTo) ||
        [previous ?? last, hunk].every(isJoinable))
    previous = hunk
    if (isJoined) hunks[hunks.length - 1] = { ...last, to: hunk.to, otherTo: hunk.otherTo }
    else hunks.push(hunk)
  }
  return hunks.map((lines) => {
    const before = base.slice(lines.from, lines.to)
    const after = side.slice(lines.otherFrom, lines.otherTo)
    const { head, tail } = commonEnds(before, after)
    const removed = before.slice(head, before.length - tail)
    const inserted = after.slice(head, after.length - tail)
    return { from: lines.from + head, to: lines.to - tail, lines, removed, inserted }
  })
}

/** A passage may begin or end with a link. If its other words are gone, those brackets belong to the link that takes its place. */
function commonEnds(before: string, after: string): { head: number; tail: number } {
  const head = commonStart(before, after)
  const tail = commonEnd(before, after, Math.min(before.length, after.length) - head)
  const linkAround = (at: number) =>
    after.matchAll(wikiLink).find((link) => link.index < at && at < link.index + link[0].length)
  const last = linkAround(after.length - tail)
  const whole = {
    head: linkAround(head)?.index ?? head,
    tail: last === undefined ? tail : after.length - last.index - last[0].length,
  }
  if (whole.head === head && whole.tail === tail) return whole
  const inner = (text: string): string => text.slice(whole.head, text.length - whole.tail)
  return losesMostWords(inner(before).replace(wikiLink, ' '), inner(after)) ? whole : { head, tail }
}
