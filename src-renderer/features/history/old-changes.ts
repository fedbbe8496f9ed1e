/**
 * Splits a version group into the changes that "Undo this change" offers. A version is often a single keystroke, so versions that one
 * device wrote in one spot, without a long pause, are joined into one change.
 */

import { runsOf } from '../../../src-shared/basics/collections.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteVersion } from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import type { VersionGroup } from './version-groups.ts'

/** What happened after the revision `from`, up to `to`. */
export interface OldChange extends Span {
  /** When its first and its last edit were written. */
  readonly since: string
  readonly until: string
  readonly devices: readonly DeviceId[]
  /** Summed over its edits, in UTF-16 units. */
  readonly added: number
  readonly removed: number
}

/** A longer pause ends a change. */
export const changePauseMsMax = 30_000
/** An edit further than this from the previous one starts a new change. It allows for stepping over closing marks. In UTF-16 units. */
export const jumpMax = 8
/** Consecutive deletions of this many units are a change of their own. Fewer are a correction while typing. */
export const ownDeletionMin = 20

type Run = [NoteVersion, ...NoteVersion[]]

/** Newest first. Each version is in exactly one change, except the oldest that is kept, which has no text before it. */
export function changesOf({ versions }: VersionGroup, oldestKept: number): readonly OldChange[] {
  const edits = versions.filter(({ rev }) => rev > oldestKept).reverse()
  return runsOf(edits, continuesChange).flatMap(splitAtDeletions).map(changeOf).reverse()
}

/** All edits of the version group as one change; null if it has none. */
export function wholeChange({ versions }: VersionGroup, oldestKept: number): OldChange | null {
  const [first, ...rest] = versions.filter(({ rev }) => rev > oldestKept).reverse()
  return first === undefined ? null : changeOf([first, ...rest])
}

function continuesChange(earlier: NoteVersion, later: NoteVersion): boolean {
  const one = earlier.extent
  const next = later.extent
  if (one === undefined || next === undefined || earlier.deviceId !== later.deviceId) return false
  if (Math.abs(Date.parse(later.at) - Date.parse(earlier.at)) > changePauseMsMax) return false
  // Typing over a long selection starts a new change.
  if (next.added > 0 && later.shrank >= ownDeletionMin) return false
  // An edit in many places, such as Replace all, stands alone. Typing with several cursors continues if the first cursor does.
  if (one.gap > jumpMax || next.gap > jumpMax) {
    return Math.min(one.gap, next.gap) > jumpMax && Math.abs(next.from - one.from) <= jumpMax
  }
  const end = one.to - one.removed + one.added
  return next.from <= end + jumpMax && next.to >= one.from - jumpMax
}

function splitAtDeletions(run: Run): Run[] {
  const isDeletion = ({ extent }: NoteVersion): boolean => extent?.added === 0
  const large = new Set(
    runsOf(run, (earlier, later) => isDeletion(earlier) === isDeletion(later))
      .filter((part) => isDeletion(part[0]) && sum(part, 'removed') >= ownDeletionMin)
      .flat(),
  )
  return runsOf(run, (earlier, later) => large.has(earlier) === large.has(later))
}

function changeOf(run: Run): OldChange {
  const first = run[0]
  const last = run.at(-1) ?? run[0]
  return {
    from: first.rev - 1,
    to: last.rev,
    since: first.at,
    until: last.at,
    devices: [...new Set(run.map(({ deviceId }) => deviceId))],
    added: sum(run, 'added'),
    removed: sum(run, 'removed'),
  }
}

function sum(run: Run, what: 'added' | 'removed'): number {
  return run.reduce((total, { extent }) => total + (extent?.[what] ?? 0), 0)
}
