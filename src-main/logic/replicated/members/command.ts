/** The commands that change a device's record in the replicated member table, and their results. table.ts applies them. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { MaxVoters } from '../../../../src-shared/members/member.ts'

interface DeviceCommandHeader {
  /** The device that proposes the command. */
  readonly client: DeviceId
  /** ISO 8601 UTC, shown and never compared. */
  readonly at: string
}

/** Compare-and-set on the record's `changedAt`, so that a late duplicate cannot undo a later rename. */
export interface RenameDevice extends DeviceCommandHeader {
  readonly kind: 'device.rename'
  readonly id: DeviceId
  readonly name: string
  /** `changedAt` of the record as its proposer saw it. */
  readonly base: number
}

/** Announces the command format version that its proposer reads. A newer format is not used until every member reads it. */
interface DeviceReads extends DeviceCommandHeader {
  readonly kind: 'device.reads'
  readonly reads: number
}

/** Sets the maximum number of voters. Compare-and-set on the previous setting, so that a late duplicate changes nothing. */
export interface SetVoterLimit extends DeviceCommandHeader {
  readonly kind: 'device.voters'
  readonly maxVoters: MaxVoters
  /** Log index of the previous setting as the proposer saw it; 0 if there was none. */
  readonly base: number
}

export type DeviceCommand = RenameDevice | DeviceReads | SetVoterLimit

export type DeviceResult =
  | { readonly kind: 'applied'; readonly index: number }
  /** The record changed since `base`. A duplicate of an applied command also gets this result. */
  | { readonly kind: 'stale' }
  | { readonly kind: 'invalid'; readonly reason: string }
  /** The proposer is tombstoned. */
  | { readonly kind: 'removed' }
  /** No such device, or it was removed. */
  | { readonly kind: 'no-device' }
