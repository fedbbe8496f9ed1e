import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'

/** For each note, the last seq of a guest that its host had applied or held when it left a group. */
export type Brought = Readonly<Record<NoteId, number>>

/** How much of a log the host has given to one of a guest's copies. */
export interface Served {
  readonly hostId: DeviceId
  /** Nothing beyond this. Null: the guest is connected, or was when the host stopped. */
  readonly index: number | null
  /** The copy is known to have been equal to the host's log. One that 0.5.0 has served may have forked unnoticed. */
  readonly isCompared: boolean
}

/** `merging`: the guest leaves the copy `from`, or hands over what it has taken from there. `overtaken`: it must move before it hands anything over. */
export type MergeTurn =
  { readonly kind: 'merging'; readonly from: string } | { readonly kind: 'overtaken' }

export interface GuestRecord {
  readonly id: DeviceId
  /** Empty for a revoked phone of another host [V58]. */
  readonly name: string
  /** It stays after revocation, so that the guest can be told of that. */
  readonly tokenHash: string
  /** ISO 8601 UTC. Null: it has never connected. */
  readonly lastContact: string | null
  /** The newest format that its app reads. Absent: an earlier release wrote the record. */
  readonly reads?: number | undefined
  /** The record stays, so that its id is not admitted again [V16]. */
  readonly isRevoked: boolean
  /** By the id that the host had in each group that it has left. */
  readonly brought: Readonly<Record<DeviceId, Brought>>
  /** By the copy's id. Absent: an earlier release wrote the record. */
  readonly served?: Readonly<Record<string, Served>> | undefined
  /** Only after a fork, until the guest has nothing pending. */
  readonly turn?: MergeTurn | undefined
}

/** A host's guests. The table belongs to the device, and outlives its memberships. */
export interface GuestTable {
  get(id: DeviceId): GuestRecord | undefined
  all(): readonly GuestRecord[]
  /** `get` and `all` show the record at once. Resolves when it is durable. */
  put(record: GuestRecord): Promise<void>
}
