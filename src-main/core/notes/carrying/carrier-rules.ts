/** Rules about the devices that hold a note's parcels (see "Carrying" in ../README.md): who proposes first, and who has a copy. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { isTrashRecord } from '../../../../src-shared/notes/edited-in-trash.ts'
import type { Carried } from '../../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { unsealedOf } from '../../../logic/edits/queue.ts'

export const carrierWaitMs = 1_000

/**
 * How long this device waits before it proposes parcels. Carriers take turns by id. Two that propose at once are safe, but fill the
 * log with duplicates and interrupt each other's long commands, which share one series per author.
 */
export function parcelDelayOf(
  selfId: DeviceId,
  online: readonly DeviceId[],
  carried: Carried,
): number {
  const holds = (id: DeviceId) =>
    carried.holders.includes(id) || carried.parcels[0]?.command.client === id
  return carrierWaitMs * online.filter((id) => Number(id) < Number(selfId) && holds(id)).length
}

/** How many of the note's pending edits one of these `others` is known to hold. An author holds its own. */
export function carriedCount({ carried }: PendingNote, others: readonly DeviceId[]): number {
  if (carried === undefined) return 0
  const edits = carried.parcels.filter(({ command }) => !isTrashRecord(command))
  if (carried.holders.some((id) => others.includes(id))) return edits.length
  return edits.filter(({ command }) => others.includes(command.client)).length
}

/** When the note's first edit was made that none of these `others` is known to hold; null if there is none. */
export function firstUncarriedAt(pending: PendingNote, others: readonly DeviceId[]): string | null {
  const { parcels = [], holders = [] } = pending.carried ?? {}
  const isHeld = holders.some((id) => others.includes(id))
  const parcel = isHeld
    ? undefined
    : parcels.find(({ command }) => !others.includes(command.client))
  return (parcel?.command ?? unsealedOf(pending)[0])?.at ?? null
}

/** The other members that hold every pending edit of the note [G9]. */
export function carriersOf(pending: PendingNote, members: readonly DeviceId[]): DeviceId[] {
  if (pending.carried === undefined || unsealedOf(pending).length > 0) return []
  return pending.carried.holders.filter((id) => members.includes(id))
}
