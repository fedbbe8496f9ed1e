/** What members tell each other outside the log. */

import type { DeviceId } from '../../src-shared/base/ids.ts'

/** One line per member, as the leader knows it. */
export interface StatusTable {
  readonly term: number
  readonly commit: number
  /** The longer heartbeat interval that the sender expects while idle. Absent if the sender is not idle. */
  readonly heartbeatMs?: number
  /** The sender's uptime. A follower sends it without rows. */
  readonly hours?: HoursOn
  readonly rows: readonly StatusRow[]
}

/** Uptime: the device was on in `on` out of `of` counted hours, at most a week. */
export interface HoursOn {
  readonly on: number
  readonly of: number
}

export interface StatusRow {
  readonly id: DeviceId
  readonly match: number
  readonly online: boolean
  /** Boot counter of the run that this row describes; null if the leader has not met the member. */
  readonly boot: number | null
  /** Uptime as the member reported it. Absent if it has not, or if the leader's version does not send it. */
  readonly hours?: HoursOn
  /** Whole hours since the leader heard of it; absent likewise. */
  readonly silence?: number
  /** The member has not taken over its membership yet. It may still discard its log, so its copy does not count. */
  readonly isJoining?: true
}

/** An error response: `kind` for the program, `message` for the user. */
export interface PeerError {
  readonly kind: string
  readonly message: string
}
