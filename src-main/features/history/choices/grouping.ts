/**
 * Joins the conflicts of several merges that are about one passage [H32]. Each merge has two sides, but its "theirs" may be a version from
 * an earlier conflict, or an edit of one. The code is pure, so that a worker thread can run it.
 */

import type { Span } from '../../../../src-shared/markdown/span.ts'
import { overlap } from '../../../../src-shared/merging/merged-text.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Conflict, Remerged } from '../remerge.ts'
import { isBlock } from './disputes.ts'
import { follow } from './following.ts'
import {
  type Group,
  type GroupedMerges,
  isInUse,
  type Merge,
  slotKey,
  type Version,
} from './groups.ts'
import { withInnerConflicts } from './inner-conflicts.ts'
import { reapplyEdits, replacePassages, withNumberOf } from './passage-edits.ts'
import { keyOf } from './passages.ts'

/** For a merge that is reviewed by itself, and whose sides have no names. */
export function groupedAlone(merged: Remerged, rev = 0): GroupedMerges {
  const merge = { ...merged, rev, base: 0, authors: [] }
  const groups = merged.conflicts.map((_, at) => groupOf(merge, at))
  return { groups, texts: new Map([[rev, merged.result]]) }
}

/** `merges` are in the order of their revisions. */
export function groupConflicts(merges: readonly Merge[]): readonly Group[] {
  const texts = new Map(merges.map(({ rev, result }) => [rev, result]))
  let groups: readonly Group[] = []
  for (const merge of merges) {
    const inTheirs = followSlots(groups, texts, merge.theirs)
    for (const [at, conflict] of merge.conflicts.entries()) {
      const isTouched = ({ slot }: Version): boolean => {
        const span = inTheirs.get(slotKey(slot))
        if (span === undefined || !overlap(span, conflict.inTheirs)) return false
        return (
          !isBlock(slot) || (span.from >= conflict.inTheirs.from && span.to <= conflict.inTheirs.to)
        )
      }
      const [earlier, ...more] = groups.filter(({ versions }) => versions.some(isTouched))
      const own = groupOf(merge, at)
      // A block that holds several earlier conflicts is about their order or structure. Their wordings are chosen one by one.
      if (earlier === undefined || more.length > 0) groups = [...groups, own]
      else {
        const joined = join(earlier, own, { merge, conflict, inTheirs, isTouched })
        groups = groups.map((each) => (each === earlier ? joined : each))
      }
    }
    groups = withInnerConflicts(groups, merge, (slot) => inTheirs.get(slotKey(slot)))
    groups = anchoredAt(merge, groups, inTheirs)
  }
  return groups
}

function groupOf({ rev, conflicts, authors }: Merge, at: number): Group {
  const conflict = conflicts[at] as Conflict
  const versions = (['theirs', 'mine'] as const).map((side) => {
    const { slot, result } = conflict.placements[side]
    return {
      id: `${rev}-${at}-${side}`,
      text: conflict[side],
      authors: authors[at]?.[side] ?? [],
      slot: { ...slot, rev },
      result,
      revs: [rev],
    }
  })
  const { original, form, keepsNumbers = false } = conflict
  return { ...(original !== undefined && { original }), form, keepsNumbers, versions, revs: [rev] }
}

/** The range of each slot in `text`, by its key. The slots of newer merges have the first claim to a passage. */
export function followSlots(
  groups: readonly Group[],
  texts: ReadonlyMap<number, string>,
  text: string,
  stepsSince: (rev: number) => readonly Changes[] | null = () => null,
): ReadonlyMap<string, Span> {
  const slots = groups.flatMap(({ versions }) => versions.map(({ slot }) => slot))
  const distinct = new Map(slots.map((slot) => [slotKey(slot), slot])).values()
  const found = new Map<string, Span>()
  const taken: Span[] = []
  for (const [rev, own] of [...Map.groupBy(distinct, ({ rev }) => rev)].sort(([a], [b]) => b - a)) {
    const spans = follow(texts.get(rev) as string, own, text, { steps: stepsSince(rev), taken })
    for (const [at, slot] of own.entries()) {
      found.set(slotKey(slot), spans[at] as Span)
      if (!isBlock(slot)) taken.push(spans[at] as Span)
    }
  }
  return found
}

/** Moves the slots of earlier merges into this one's result. One that is gone keeps its place, because an undo may bring it back. */
function anchoredAt(
  { rev, theirs, result }: Merge,
  groups: readonly Group[],
  inTheirs: ReadonlyMap<string, Span>,
): readonly Group[] {
  const slots = groups.flatMap(({ versions }) => versions.map(({ slot }) => slot))
  const keys = new Set(slots.map(slotKey))
  const standing = [...inTheirs].filter(([key, { from, to }]) => keys.has(key) && from < to)
  if (standing.length === 0) return groups
  const taken = slots.filter((slot) => slot.rev === rev && !isBlock(slot))
  const spans = follow(
    theirs,
    standing.map(([, span]) => span),
    result,
    { taken },
  )
  const inResult = new Map(standing.map(([key], at) => [key, spans[at]]))
  const moved = (version: Version): Version => {
    const { from = 0, to = 0 } = inResult.get(slotKey(version.slot)) ?? {}
    return from === to ? version : { ...version, slot: { ...version.slot, from, to, rev } }
  }
  return groups.map((group) => ({ ...group, versions: group.versions.map(moved) }))
}

interface Link {
  readonly merge: Merge
  readonly conflict: Conflict
  /** The earlier slots in the text that was committed before the merge. */
  readonly inTheirs: ReadonlyMap<string, Span>
  /** Whether the version's slot is "theirs" in the conflict, or a part of it. */
  readonly isTouched: (version: Version) => boolean
}

function join(earlier: Group, later: Group, link: Link): Group {
  const [theirs, mine] = later.versions.map((version) =>
    withoutEarlier(version, earlier, link),
  ) as [Version, Version]
  const touchedSlots = new Set(
    earlier.versions.filter(link.isTouched).map(({ slot }) => slotKey(slot)),
  )
  const versions =
    touchedSlots.size > 1 ? withinBlock(earlier, theirs, link) : inOneSlot(earlier, theirs, link)
  const revs = [...new Set([...earlier.revs, ...later.revs])]
  // An earlier choice of one version can be the side of a later merge.
  const isRepeated = ({ text, slot }: Version): boolean =>
    keyOf(text) === keyOf(mine.text) && slotKey(slot) === slotKey(mine.slot)
  return { ...earlier, versions: [...versions.filter((each) => !isRepeated(each)), mine], revs }
}

/** To a merge about structure, the versions of an earlier conflict look like undisputed additions, which "mine" would keep. */
function withoutEarlier(version: Version, earlier: Group, link: Link): Version {
  const { slot, result, text } = version
  if (slot.rest === undefined) return version
  const passages = earlier.versions.filter(link.isTouched).map((each) => {
    const { from, to } = link.inTheirs.get(slotKey(each.slot)) as Span
    return link.merge.theirs.slice(from, to)
  })
  const without = (block: string, kept: string): string => {
    const found = passages.filter((each) => block.includes(each) && !kept.includes(each))
    const edits = found.map((each) => ({
      from: block.indexOf(each),
      to: block.indexOf(each) + each.length,
      insert: '',
    }))
    return replacePassages(block, edits)
  }
  return {
    ...version,
    slot: { ...slot, rest: without(slot.rest, '') },
    result: without(result, text),
  }
}

/** "Theirs" is one of the earlier versions, or has replaced one. */
function inOneSlot(earlier: Group, theirs: Version, link: Link): readonly Version[] {
  const { merge, conflict, isTouched } = link
  const { original = '' } = conflict
  const touched = earlier.versions.filter(isTouched)
  const { slot } = touched[0] as Version
  const isUnchanged = keyOf(slot.text) === keyOf(theirs.text)
  const same =
    touched.find(({ text }) => keyOf(text) === keyOf(theirs.text)) ??
    (isUnchanged ? touched.find(isInUse) : undefined)
  const hadSeenSlot = merge.base >= (earlier.revs[0] as number)
  const versions = earlier.versions.flatMap((version) => {
    if (version === same) {
      const revs = [...version.revs, merge.rev]
      return { ...version, slot: theirs.slot, result: theirs.result, revs }
    }
    const isTypedOver = isInUse(version) || keyOf(version.text) === keyOf(original)
    if (isTouched(version) && isTypedOver) return []
    // What was added to the passage between the merges is in both new sides, and is not in dispute.
    const edited = hadSeenSlot
      ? reapplyEdits(slot.text, withNumberOf(slot.text, original), version.result)
      : null
    const result = edited ?? version.result
    return { ...version, result, slot: isTouched(version) ? theirs.slot : version.slot }
  })
  return same === undefined ? [...versions, theirs] : versions
}

/** "Theirs" holds several earlier versions. Each becomes that block without the others. */
function withinBlock(earlier: Group, theirs: Version, link: Link): readonly Version[] {
  const { merge, inTheirs, isTouched } = link
  const spanOf = ({ slot }: Version): Span[] => {
    const { from, to } = inTheirs.get(slotKey(slot)) as Span
    const at = theirs.result.indexOf(merge.theirs.slice(from, to))
    return at < 0 ? [] : [{ from: at, to: at + to - from }]
  }
  const touched = earlier.versions.filter(isTouched)
  return earlier.versions.map((version) => {
    if (!isTouched(version)) return version
    const others = touched.filter(({ slot }) => slotKey(slot) !== slotKey(version.slot))
    const own = isInUse(version) ? [] : spanOf(version)
    const result = replacePassages(theirs.result, [
      ...others.flatMap(spanOf).map((span) => ({ ...span, insert: '' })),
      ...own.map((span) => ({ ...span, insert: version.result })),
    ])
    return { ...version, slot: theirs.slot, result, revs: [...version.revs, merge.rev] }
  })
}
