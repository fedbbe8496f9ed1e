/** What members tell each other outside the log. */

import { z } from 'zod'
import {
  countSchema,
  deviceIdSchema,
  lenient,
  membersMax,
  withoutAbsent,
} from '../identity/schemas.ts'

/** A longer heartbeat interval in a status table is ignored. */
const heartbeatMsMax = 2_000
const hoursMax = 7 * 24

const hoursSchema = z
  .object({ on: countSchema, of: countSchema.max(hoursMax) })
  .refine(({ on, of }) => on <= of)

const roomSchema = z.object({ bytes: countSchema, files: countSchema, isFull: z.boolean() })

const rowFields = z.object({
  id: deviceIdSchema,
  match: countSchema,
  online: z.boolean(),
  /** Boot counter of the run that this row describes; null if the leader has never connected to the member. */
  boot: countSchema.nullable().default(null),
  /** Uptime as the member reported it. Absent if it has not, or if the leader's version does not send it. */
  hours: lenient(hoursSchema),
  /** Whole hours since the leader's last contact with it; absent likewise. */
  silence: lenient(countSchema),
  /** The member has not taken over its membership yet. It may still discard its log, so its copy does not count. */
  isJoining: lenient(z.literal(true)),
  /** The disk space that the member lacks. Absent: none, or unknown. */
  room: lenient(roomSchema),
})

const tableFields = z.object({
  term: countSchema,
  commit: countSchema,
  /** The longer heartbeat interval that the sender expects while idle. Absent if the sender is not idle. */
  heartbeatMs: lenient(z.int().min(1).max(heartbeatMsMax)),
  /** The sender's uptime. A follower sends it without rows. */
  hours: lenient(hoursSchema),
  /** The disk space that a follower lacks. */
  room: lenient(roomSchema),
  rows: z.array(rowFields.transform(withoutAbsent)).max(membersMax),
})

export const statusTableSchema = tableFields.transform(withoutAbsent)

/** One row per member, as the leader knows it. */
export type StatusTable = Readonly<z.infer<typeof statusTableSchema>>
export type StatusRow = Readonly<StatusTable['rows'][number]>
/** Uptime: the device was on in `on` out of `of` counted hours, at most a week. */
export type HoursOn = Readonly<z.infer<typeof hoursSchema>>

/** An error response: `kind` for the program, `message` for the user. */
export interface PeerError {
  readonly kind: string
  readonly message: string
}
