/**
 * A purge is rejected if the note has changes that its author had not seen [A7]. But the author did see the parcels (uncommitted edits
 * of other devices) that it held, and those are committed before the purge. So the purge "covers" them: its `seen` index advances as
 * they are applied [G12]. `covers` counts them, which reveals a parcel that arrives later.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand, PurgeNote } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { touchedAt } from '../../replicated/purging.ts'
import type { PendingNote } from '../pending.ts'
import { raisesRev } from '../queue.ts'

export function foreignParcelCount(pending: PendingNote, client: DeviceId): number {
  return parcelCommandsOf(pending).filter((command) => command.client !== client).length
}

/** The pending purge; null if there is none, or if a parcel has arrived since the user deleted the note. */
export function coveringPurge(pending: PendingNote): PurgeNote | null {
  const purge = pending.commands.at(-1)
  if (purge?.kind !== 'note.purge') return null
  return purge.covers === foreignParcelCount(pending, purge.client) ? purge : null
}

/**
 * `after` is `before`, updated to `note`. If only covered parcels were applied in between, its purge counts as having seen `note`.
 * Otherwise the purge no longer covers any parcel.
 */
export function advancePurge(before: PendingNote, after: PendingNote, note: Note): PendingNote {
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
  // Parcels are recognized by their time, because they may be committed under another client id (slots.ts).
  const times = new Set(parcelCommandsOf(before).map(({ at }) => at))
  const isHeld = Object.entries(note.seqs).every(
    ([other, last]) => other === client || last.index <= seen || times.has(last.at),
  )
  // The seqs show only each device's last command, and a restored device may have sent others before it.
  const textCount = (pending: PendingNote) => parcelCommandsOf(pending).filter(raisesRev).length
  return isHeld && note.rev - before.base <= textCount(before) - textCount(after)
}

function parcelCommandsOf({ carried }: PendingNote): readonly NoteCommand[] {
  return carried?.parcels.map(({ command }) => command) ?? []
}
