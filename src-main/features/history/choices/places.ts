/** Locates groups of conflicts in the current text. A group that is located is a place, which is what the user chooses for. */

import type { Span } from '../../../../src-shared/markdown/span.ts'
import { overlap } from '../../../../src-shared/merging/merged-text.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Slot } from './disputes.ts'
import { followSlots } from './grouping.ts'
import { type Group, type GroupedMerges, isInUse, slotKey, type Version } from './groups.ts'
import { hullOf, keyOf } from './passages.ts'

/** Its range is that in the current text. */
export interface CurrentSlot extends Slot {
  /** What has become of `text`. */
  readonly now: string
}

export interface CurrentVersion extends Omit<Version, 'slot'> {
  readonly slot: CurrentSlot
}

/** Its range covers its slots. */
export interface Place extends Omit<Group, 'versions'>, Span {
  readonly versions: readonly CurrentVersion[]
  /** Those that are not empty, in the order of the text. */
  readonly slots: readonly CurrentSlot[]
  /** The slots of another place lie between its own, as after two sides rewrote neighboring paragraphs. */
  readonly isInterleaved: boolean
}

export interface CurrentText {
  readonly text: string
  /** The edits since the merge that made `rev`, if they are known. */
  stepsSince(rev: number): readonly Changes[] | null
  /** Whether that merge waits for a review. */
  isOpen(rev: number): boolean
}

/** The places that wait for a choice, in the order of the text. */
export function placesIn({ groups, texts }: GroupedMerges, current: CurrentText): readonly Place[] {
  const { text, stepsSince, isOpen } = current
  const open = groups.filter(({ revs }) => revs.some(isOpen))
  const spans = followSlots(open, texts, text, stepsSince)
  const places = open.map((group) => {
    const slots = new Map<string, CurrentSlot>()
    const located = group.versions.map((version) => {
      const key = slotKey(version.slot)
      const { from, to } = spans.get(key) as Span
      const slot = slots.get(key) ?? { ...version.slot, from, to, now: text.slice(from, to) }
      slots.set(key, slot)
      const stands = isInUse(version) ? slot.now !== '' : keyOf(slot.now) === keyOf(version.result)
      // One that a later merge overwrote was not rejected.
      const reviewed = isInUse(version) ? version.revs : version.revs.slice(-1)
      return { version: { ...version, slot }, isRejected: !stands && !reviewed.every(isOpen) }
    })
    // A version that an earlier review has removed is not offered again.
    const left = located.filter(({ isRejected }) => !isRejected)
    const versions = (left.length > 1 ? left : located).map(({ version }) => version)
    const all = [...slots.values()].sort((a, b) => a.from - b.from)
    const standing = all.filter(({ now }) => now !== '')
    const range = hullOf(standing.length > 0 ? standing : all.slice(0, 1))
    return { ...group, ...range, versions, slots: standing }
  })
  const sorted = places.sort((a, b) => a.from - b.from)
  let reached = 0
  return sorted.map((place, at) => {
    const next = sorted[at + 1]
    const isInterleaved = place.from < reached || (next !== undefined && overlap(place, next))
    reached = Math.max(reached, place.to)
    return { ...place, isInterleaved: isInterleaved && place.slots.length > 0 }
  })
}
