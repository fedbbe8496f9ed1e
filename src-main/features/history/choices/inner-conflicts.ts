/**
 * Joins a block with the later conflicts about its disputed passages [H32]. Otherwise such a passage would be chosen twice, and the
 * second choice could remove what the first one kept.
 */

import type { Span } from '../../../../src-shared/markdown/span.ts'
import { isBlock } from './disputes.ts'
import { follow } from './following.ts'
import {
  type AnchoredSlot,
  completeRow,
  type Group,
  type Merge,
  slotKey,
  type Version,
} from './groups.ts'
import { reapplyEdits, replacePassages } from './passage-edits.ts'
import { hullOf, keyOf, splitText } from './passages.ts'
import type { Side } from './sides.ts'

/** A later conflict whose "theirs" is a passage of the block's version `holder`. */
interface Inner {
  readonly group: Group
  readonly theirs: Version
  readonly mine: Version
  readonly holder: Version
}

/** `spanOf` gives a slot's range in the text that was committed before the merge. */
export function withInnerConflicts(
  groups: readonly Group[],
  merge: Merge,
  spanOf: (slot: AnchoredSlot) => Span | undefined,
): readonly Group[] {
  let all = groups
  for (const group of groups.filter(({ revs }) => !revs.includes(merge.rev))) {
    for (const { slot } of group.versions.filter((each) => isBlock(each.slot))) {
      const span = spanOf(slot)
      if (span === undefined || !all.includes(group)) continue
      const inner = all.flatMap((each) => innerOf(each, group, slot, merge) ?? [])
      if (inner.length === 0 || !isUndecided(group, merge.theirs)) continue
      const [inResult] = follow(merge.theirs, [span], merge.result) as [Span]
      const inside = inner.filter(({ theirs }) => contains(inResult, theirs.slot))
      const joined = inside.length > 0 ? join(group, slot, inResult, inside, merge) : null
      if (joined === null) continue
      const others = all.filter((each) => !inside.some((one) => one.group === each))
      all = others.map((each) => (each === group ? joined : each))
    }
  }
  return all
}

const contains = (outer: Span, { from, to }: Span): boolean => outer.from <= from && to <= outer.to

const isSameSlot = (a: AnchoredSlot, b: AnchoredSlot): boolean => slotKey(a) === slotKey(b)

function passageIn(text: string, passage: string): Span | undefined {
  return splitText(text).passages.find(({ key }) => key === keyOf(passage))
}

function innerOf(group: Group, block: Group, slot: AnchoredSlot, { rev }: Merge): Inner | null {
  const [theirs, mine] = group.versions as [Version, Version]
  if (group.revs[0] !== rev || isBlock(theirs.slot) || isBlock(mine.slot)) return null
  if (passageIn(slot.rest ?? '', theirs.text)) return null
  const holder = block.versions.findLast(
    (each) => isSameSlot(each.slot, slot) && passageIn(each.result, theirs.text),
  )
  return holder === undefined ? null : { group, theirs, mine, holder }
}

/** Whether all disputed passages are still in the text. */
function isUndecided({ versions }: Group, text: string): boolean {
  const { counts } = splitText(text)
  return versions.every(({ slot }) => {
    const rest = splitText(slot.rest ?? '').counts
    return splitText(slot.text).passages.every(({ key }) => counts.has(key) || rest.has(key))
  })
}

/** "Mine" becomes a further version of the block. Null: the block was edited in a way that cannot be carried over to all versions. */
function join(
  block: Group,
  old: AnchoredSlot,
  inResult: Span,
  inner: readonly Inner[],
  { rev, result: merged }: Merge,
): Group | null {
  const range = hullOf([inResult, ...inner.map(({ mine }) => mine.slot)])
  const text = merged.slice(range.from, range.to)
  const removals = inner.map(({ theirs, mine }) => ({
    from: mine.slot.from - range.from,
    to: mine.slot.to - range.from,
    insert: isSameSlot(theirs.slot, mine.slot) ? theirs.text : '',
  }))
  const withoutMine = replacePassages(text, removals)
  const rest = reapplyEdits(old.text, withoutMine, old.rest ?? '')
  if (rest === null) return null
  const slot = { ...range, text, rest, rev }
  const versions: Version[] = []
  const added: Version[] = []
  for (const version of block.versions) {
    if (!isSameSlot(version.slot, old)) {
      versions.push(version)
      continue
    }
    const result = reapplyEdits(old.text, withoutMine, version.result)
    if (result === null) return null
    const revs = [...version.revs, rev]
    versions.push({ ...version, slot, result: withSide(result, inner, 'theirs'), revs })
    const own = inner.filter(({ holder }) => holder === version)
    if (own[0] === undefined) continue
    const written = own.map(({ mine }) => mine.text).join('\n')
    added.push({ ...own[0].mine, text: written, slot, result: withSide(result, own, 'mine') })
  }
  return { ...block, versions: [...versions, ...added], revs: [...block.revs, rev] }
}

/** `block` with this side of each conflict whose "theirs" it has. */
function withSide(block: string, inner: readonly Inner[], side: Side): string {
  const edits = inner.flatMap((each) => {
    const { group, theirs } = each
    const version = each[side]
    const span = passageIn(block, theirs.text)
    const insert = group.form === 'row' ? completeRow(group, version) : version.result
    return span === undefined ? [] : { from: span.from, to: span.to, insert }
  })
  return replacePassages(block, edits)
}
