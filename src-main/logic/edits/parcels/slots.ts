/**
 * A parcel's slot is the client and seq under which it enters the log. The group accepts each slot once [A1], and every holder
 * derives the same slot from the applied note, so a parcel is applied once however many devices propose it.
 */
import { memoize } from '../../../../src-shared/basics/collections.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import { keyOf, type Parcel, type Stamp } from './parcel.ts'

type Slot = Pick<Stamp, 'client' | 'seq'>

/** A client id that no device has. Other releases compute it too, so it must never change. */
export function aliasOf(name: string): DeviceId {
  return String(Number(BigInt(`0x${sha256Hex(`alias ${name}`).slice(0, 14)}`) >> 3n) || 1)
}

/**
 * Normally the parcel's own client and seq. If another command took that seq, the parcel gets an alias of its own. If the group has
 * removed the author (`isRemoved`), it rejects that id, so the author's unapplied parcels are numbered from 1 under one alias.
 */
export function slotOf(
  parcel: Parcel,
  note: Pick<Note, 'seqs'> | null,
  isRemoved: boolean,
  alias = aliasOf,
): Slot {
  const { client, seq } = parcel.command
  if (parcel.isDisplaced) return { client: alias(keyOf(parcel.command)), seq: 1 }
  const last = note?.seqs[client]?.seq ?? 0
  return isRemoved && seq > last ? { client: alias(client), seq: seq - last } : { client, seq }
}

/**
 * `waiting`: the parcel's slot is free. `applied`: the parcel is in the log. `displaced`: another command took its slot. `assumed`: the
 * slot is used by an unknown command, probably the parcel.
 */
export type ParcelStatus = 'waiting' | 'applied' | 'assumed' | 'displaced'

/** Returns a function that reads a parcel's status from the applied note alone [G7]. `stamps` are commands known to have been applied. */
export function createStatusReader(
  note: Pick<Note, 'seqs' | 'recent'>,
  stamps: readonly Stamp[],
): (parcel: Parcel) => ParcelStatus {
  const lasts = Object.entries(note.seqs).map(([client, last]) => ({ ...last, client }))
  const times = new Map<string, string>()
  for (const each of [...stamps, ...note.recent, ...lasts]) {
    times.set(`${each.client}/${each.seq}`, each.at)
  }
  const alias = memoize(aliasOf)
  const isTaken = ({ client, seq }: Slot) => (note.seqs[client]?.seq ?? 0) >= seq
  return (parcel) => {
    const slot = slotOf(parcel, note, alias(parcel.command.client) in note.seqs, alias)
    if (!isTaken(slot)) return 'waiting'
    const at = times.get(`${slot.client}/${slot.seq}`)
    if (at === parcel.command.at) return 'applied'
    if (isTaken(slotOf({ ...parcel, isDisplaced: true }, note, false))) return 'applied'
    return at === undefined ? 'assumed' : 'displaced'
  }
}
