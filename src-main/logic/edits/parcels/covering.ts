/**
 * [G12] A purge also applies to ("covers") the parcels that its author held. They are committed before it, and would otherwise count
 * as changes that the author had not seen [A7].
 */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import type { NoteCommand, PurgeNote } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { touchedAt } from '../../replicated/purging.ts'
import type { PendingNote } from '../pending.ts'
import { raisesRev } from '../queue.ts'

export function foreignParcelCount(pending: PendingNote, client: DeviceId): number {
  return sealedIn(pending).filter((command) => command.client !== client).length
}

/** The pending purge, unless a parcel has arrived since it was asked for. */
export function coveringPurge(pending: PendingNote): PurgeNote | null {
  const purge = pending.commands.at(-1)
  if (purge?.kind !== 'note.purge') return null
  return purge.covers === foreignParcelCount(pending, purge.client) ? purge : null
}

/**
 * `after` is `before`, updated to `note`. If only covered parcels were applied in between, its purge counts as having seen `note`.
 * Otherwise the purge no longer covers any parcel.
 */
export function withCoveredSeen(before: PendingNote, after: PendingNote, note: Note): PendingNote {
  const last = after.commands.at(-1)
  if (last?.kind !== 'note.purge' || last.covers === undefined) return after
  const { covers: _outdated, ...plain } = last
  const covering = {
    ...plain,
    covers: foreignParcelCount(after, last.client),
    seen: Math.max(last.seen ?? 0, touchedAt(note)),
  }
  const purge = isOnlyCoveredApplied(before, after, note) ? covering : plain
  return { ...after, commands: after.commands.with(-1, purge) }
}

function isOnlyCoveredApplied(before: PendingNote, after: PendingNote, note: Note): boolean {
  const purge = coveringPurge(before)
  if (purge === null) return false
  const { client, seen = 0 } = purge
  // A parcel keeps its time under any alias.
  const times = new Set(sealedIn(before).map(({ at }) => at))
  const isHeld = Object.entries(note.seqs).every(
    ([other, last]) => other === client || last.index <= seen || times.has(last.at),
  )
  // The seqs show only each device's last command, and a restored device may have sent others before it.
  const textCount = (pending: PendingNote) => sealedIn(pending).filter(raisesRev).length
  return isHeld && note.rev - before.base <= textCount(before) - textCount(after)
}

function sealedIn({ carried }: PendingNote): readonly NoteCommand[] {
  return carried?.parcels.map(({ command }) => command) ?? []
}
