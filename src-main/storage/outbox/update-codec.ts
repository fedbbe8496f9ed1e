/**
 * An update as JSON. Each version only adds optional properties, so an older log is read as it is, and the first write of a run
 * replaces it with a log of the current version. A new property needs a new version (frame.ts): an older release would ignore it.
 *
 *   1  the first version
 *   2  release 64d3656: `changes` in an update
 *   3  the conditions of a command: `seen`, `chain`, `replaces` and `renameId`. A purge without `seen` counts as having seen no
 *      change of another device (withdrawal.ts).
 *   4  `carried`: the note's parcels.
 *   5  `covers` in a purge. One without it has seen no parcel (covering.ts).
 *   6  `merges`: the inputs of the merges whose results are pending (stored-merges.ts). Without them, the commands count as written.
 */
import type { Parcel } from '../../logic/edits/parcels/parcel.ts'
import { withLoadedNames, withStoredNames } from '../../logic/edits/stored-names.ts'
import type { OutboxChange } from './update.ts'

type StoredUpdate = Omit<OutboxChange, 'committed' | 'retained'> & {
  readonly agreed: OutboxChange['committed']
  readonly kept: OutboxChange['retained']
}

export function toStoredUpdate(update: OutboxChange): object {
  const { after, committed, retained, commands, carried, ...rest } = update
  const parcels = carried?.parcels.map((each) => ({
    ...each,
    command: withStoredNames(each.command),
  }))
  return {
    after,
    agreed: committed,
    ...rest,
    kept: retained,
    commands: commands.map(withStoredNames),
    carried: carried && { ...carried, parcels },
  }
}

/** No validation needed: the checksum and the version show that we wrote this JSON. */
export function decodeUpdates(payload: Uint8Array): readonly OutboxChange[] {
  const stored = JSON.parse(new TextDecoder().decode(payload)) as StoredUpdate[]
  return stored.map(({ agreed, kept, commands, ...rest }) => ({
    ...rest,
    committed: agreed,
    retained: kept,
    commands: commands.map(withLoadedNames),
    ...(rest.carried && {
      carried: { ...rest.carried, parcels: rest.carried.parcels.map(fromStoredParcel) },
    }),
  }))
}

function fromStoredParcel(parcel: Parcel): Parcel {
  return { ...parcel, command: withLoadedNames(parcel.command) }
}
