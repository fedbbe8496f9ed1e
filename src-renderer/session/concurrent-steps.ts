/** Rebases an unconfirmed local step and a concurrent remote step over each other: by positions, or as data where that is needed. */

import { ChangeSet, type Text } from '@codemirror/state'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import type { Sliceable } from '../../src-shared/rebasing/edit-pairs.ts'
import { insertsFirst } from '../../src-shared/rebasing/line-order.ts'
import { mergeLiveData } from '../../src-shared/rebasing/live-data.ts'

interface Splice extends Span {
  readonly insert: Text
}

/**
 * Maps two concurrent changes so that each applies after the other. A replacement that both make is made once: two users who tick
 * the same box at the same time mean one tick, and either can undo it. Two equal insertions are both kept, the remote one first.
 * A new line stays apart from the words that are typed where it begins.
 */
export function mapOnce(
  local: ChangeSet,
  remote: ChangeSet,
): { local: ChangeSet; remote: ChangeSet } {
  const equal = equalReplacements(local, remote)
  const mine = without(local, equal)
  const theirs = without(remote, equal)
  const isMineFirst = insertsFirst(mine.toJSON(), theirs.toJSON()) ?? false
  return { local: mine.map(theirs, isMineFirst), remote: theirs.map(mine, !isMineFirst) }
}

/** The start positions of the replacements that both make. */
function equalReplacements(local: ChangeSet, remote: ChangeSet): ReadonlySet<number> {
  const mine = new Map(
    splicesOf(local)
      .filter(isReplacement)
      .map((each) => [each.from, each]),
  )
  if (mine.size === 0) return new Set()
  const equal = splicesOf(remote).filter(({ from, to, insert }) => {
    const other = mine.get(from)
    return other?.to === to && other.insert.eq(insert)
  })
  return new Set(equal.map(({ from }) => from))
}

/** The same changes for a text in which the `equal` replacements are made already. */
function without(changes: ChangeSet, equal: ReadonlySet<number>): ChangeSet {
  if (equal.size === 0) return changes
  const rest: Splice[] = []
  let shift = 0
  for (const splice of splicesOf(changes)) {
    const { from, to, insert } = splice
    if (isReplacement(splice) && equal.has(from)) shift += insert.length - (to - from)
    else rest.push({ from: from + shift, to: to + shift, insert })
  }
  return ChangeSet.of(rest, changes.length + shift)
}

function splicesOf(changes: ChangeSet): readonly Splice[] {
  const splices: Splice[] = []
  changes.iterChanges((from, to, _, __, insert) => splices.push({ from, to, insert }), true)
  return splices
}

function isReplacement({ from, to, insert }: Splice): boolean {
  return to > from && insert.length > 0
}

/** Like `mapOnce`, for changes that mapping would garble [D11]. Null for all others. */
export function mergeOnce(
  text: Text,
  local: ChangeSet,
  remote: ChangeSet,
  kind: DataKind | null,
): { local: ChangeSet; remote: ChangeSet; needsReview: boolean } | null {
  const merged = mergeLiveData(sliceable(text), local.toJSON(), remote.toJSON(), kind, 'theirs')
  if (merged === null) return null
  return {
    local: ChangeSet.fromJSON(merged.local),
    remote: ChangeSet.fromJSON(merged.foreign),
    needsReview: merged.hasConflict,
  }
}

export function sliceable(text: Text): Sliceable {
  return { length: text.length, slice: (from, to) => text.sliceString(from, to) }
}
