/** Finds the slots of conflicts again in a later text. It goes by their words first, because a diff confuses lines that are nearly equal. */

import type { Span } from '../../../../src-shared/markdown/span.ts'
import { alignTexts } from '../../../../src-shared/merging/align.ts'
import { effortMax } from '../../../../src-shared/merging/diff.ts'
import { overlap } from '../../../../src-shared/merging/merged-text.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import { isAltered, mapRange } from '../../../logic/edits/map-range.ts'
import { boundedDiff } from '../../../logic/edits/queue.ts'
import {
  hullOf,
  overlapping,
  type Passage,
  pairByWords,
  pairVersions,
  type SplitText,
  splitText,
} from './passages.ts'

interface FollowOptions {
  /** The edits that lead from the old text to the new one, if they are known. They spare a comparison of both, or make it exact. */
  readonly steps?: readonly Changes[] | null | undefined
  /** Passages of the new text that are known to be something else. */
  readonly taken?: readonly Span[]
}

/** Returns the range in `text` of each of the spans of `old`. It is empty if the passage is gone. */
export function follow(
  old: string,
  spans: readonly Span[],
  text: string,
  { steps, taken = [] }: FollowOptions = {},
): readonly Span[] {
  const quickly = (changes: readonly Changes[]): readonly Span[] | null => {
    const mapped = spans.map((span) => changes.reduce<Span>(mapRange, span))
    const isUntouched = (span: Span, at: number): boolean => {
      const now = mapped[at] as Span
      const isFree = !taken.some((each) => overlap(each, now))
      return isFree && now.to - now.from === span.to - span.from && !isAltered(span, changes)
    }
    return spans.every(isUntouched) ? mapped : null
  }
  const known = steps && quickly(steps)
  if (known) return known
  // Edits that were taken back, as by an undo or a restore, would leave the ranges around the wrong words.
  const changes = boundedDiff(old, text)
  return (
    quickly([changes]) ??
    followByWords(splitText(old), spans, splitText(text), changes, { steps, taken })
  )
}

function followByWords(
  before: SplitText,
  spans: readonly Span[],
  after: SplitText,
  changes: Changes,
  { steps, taken = [] }: FollowOptions,
): readonly Span[] {
  const claimed = [...taken]
  const isFree = (passage: Span): boolean => !claimed.some((each) => overlap(each, passage))
  const surplus = ({ key }: Passage) => (after.counts.get(key) ?? 0) - (before.counts.get(key) ?? 0)
  const found = new Map<Span, Span>()
  const claim = (span: Span, passage: Span | undefined): void => {
    if (passage === undefined) return
    found.set(span, { from: passage.from, to: passage.to })
    claimed.push(passage)
  }
  const sought = spans.flatMap((span) => {
    const mapped = mapRange(span, changes)
    const [passage, ...others] = overlapping(before, span)
    if (others.length === 0 && passage?.from === span.from && passage.to === span.to)
      return { span, passage, mapped }
    found.set(span, followBlock(before, span, after, mapped))
    return []
  })
  for (const { span, passage, mapped } of sought) {
    const candidates = surplus(passage) < 0 ? overlapping(after, mapped) : after.passages
    const distance = ({ from }: Span): number => Math.abs(from - mapped.from)
    const equal = candidates.filter((each) => each.key === passage.key && isFree(each))
    claim(span, equal.sort((a, b) => distance(a) - distance(b))[0])
  }
  const isWritten = (passage: Passage): boolean => surplus(passage) > 0 && isFree(passage)
  const edited = sought.filter(({ span }) => !found.has(span))
  for (const hunk of edited.length === 0 ? [] : hunksOf(before, after)) {
    const own = edited.filter(({ passage }) => hunk.old.includes(passage))
    if (own.length === 0) continue
    const settled = new Set<Passage>()
    // Among equally similar lines, the one that was typed in is meant.
    for (const { span, passage } of steps ? own : []) {
      const near = overlapping(after, (steps ?? []).reduce<Span>(mapRange, span)).filter(isWritten)
      const best = pairByWords([passage], [...near, ...hunk.now.filter(isWritten)]).get(passage)
      if (best === undefined || !near.includes(best)) continue
      claim(span, best)
      settled.add(passage)
    }
    const old = hunk.old.filter((each) => surplus(each) < 0 && !settled.has(each))
    const pairs = pairVersions(old, hunk.now.filter(isWritten))
    for (const { span, passage } of own) claim(span, pairs.get(passage))
  }
  for (const { span, mapped } of sought)
    if (!found.has(span)) found.set(span, { from: mapped.from, to: mapped.from })
  return spans.map((span) => found.get(span) as Span)
}

/** The runs of passages in which the texts differ. */
function hunksOf(
  before: SplitText,
  after: SplitText,
): readonly Record<'old' | 'now', readonly Passage[]>[] {
  const keysOf = ({ passages }: SplitText) => passages.map(({ key }) => key)
  return alignTexts(keysOf(before), keysOf(after), effortMax).map((each) => ({
    old: before.passages.slice(each.from, each.to),
    now: after.passages.slice(each.otherFrom, each.otherTo),
  }))
}

function followBlock(before: SplitText, span: Span, after: SplitText, mapped: Span): Span {
  const words = before.text.slice(span.from, span.to)
  if (words === '' || words !== words.trimEnd()) return mapped
  const at = after.text.indexOf(words)
  const isUnique = (text: string) => text.indexOf(words) === text.lastIndexOf(words)
  const isMoved = at >= 0 && isUnique(before.text) && isUnique(after.text)
  const passages = overlapping(after, isMoved ? { from: at, to: at + words.length } : mapped)
  return passages.length === 0 ? { from: mapped.from, to: mapped.from } : hullOf(passages)
}
