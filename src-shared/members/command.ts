import type { DeviceId } from '../base/ids.ts'
import type { MaxVoters } from './member.ts'

/** Compare-and-set on the record's `changedAt`, so that a late duplicate cannot undo a later rename. */
export interface RenameDevice {
  readonly kind: 'device.rename'
  readonly id: DeviceId
  readonly name: string
  /** `changedAt` of the record as its proposer saw it. */
  readonly base: number
  /** The device that asks. */
  readonly client: DeviceId
  /** ISO 8601 UTC, shown and never compared. */
  readonly at: string
}

/** Announces the command format version that a device reads. A newer format is not used until every member reads it. */
export interface DeviceReads {
  readonly kind: 'device.reads'
  /** The device itself. */
  readonly client: DeviceId
  readonly reads: number
  /** ISO 8601 UTC. */
  readonly at: string
}

/** Sets the maximum number of voters. Compare-and-set on the previous setting, so that a late duplicate changes nothing. */
export interface SetVoterLimit {
  readonly kind: 'device.voters'
  readonly maxVoters: MaxVoters
  /** Log index of the previous setting as the proposer saw it; 0 if there was none. */
  readonly base: number
  /** The device that asks. */
  readonly client: DeviceId
  /** ISO 8601 UTC. */
  readonly at: string
}

export type DeviceCommand = RenameDevice | DeviceReads | SetVoterLimit

export type DeviceResult =
  | { readonly kind: 'applied'; readonly index: number }
  /** The record changed since `base`. A duplicate of an applied command also gets this result. */
  | { readonly kind: 'stale' }
  | { readonly kind: 'invalid'; readonly reason: string }
  /** The asking device is tombstoned. */
  | { readonly kind: 'removed' }
  /** No such device, or it was removed. */
  | { readonly kind: 'no-device' }
