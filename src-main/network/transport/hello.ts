/** The first and the last frame of a link: hello and bye. */

import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { parseJson, writeJson } from '../../../src-shared/basics/json.ts'
import {
  addressLengthMax,
  type MemberRecord,
  serializeMember,
} from '../../../src-shared/members/member.ts'
import {
  addressesSchema,
  clusterIdSchema,
  countSchema,
  deviceIdSchema,
  deviceNameSchema,
  lenient,
  membersMax,
  membersSchema,
  textSchema,
  versionLengthMax,
} from '../identity/schemas.ts'
import { byeBytesMax, helloBytesMax } from './limits.ts'

const byeReasons = [
  'closing',
  'superseded',
  'foreign-cluster',
  'unknown-member',
  'removed',
  'clone',
  'forgetful',
  'self',
  'wrong-key',
  'malformed',
  'too-many',
  'silent',
] as const

export type ByeReason = (typeof byeReasons)[number]

const wallLengthMax = 32

const helloSchema = z.object({
  cluster: clusterIdSchema,
  id: deviceIdSchema,
  name: deviceNameSchema,
  /** App version. */
  version: textSchema(versionLengthMax),
  /** Durable count of the device's starts, used to detect a copy of its files. */
  boot: countSchema,
  /** Random at each start: two hellos with one boot counter and two sessions come from two processes. */
  session: clusterIdSchema,
  /** Last index of the sender's log; null if its version does not send it. */
  lastIndex: countSchema.nullable().default(null),
  /** The sender's term; null if it has none yet, or its version does not send it. */
  term: countSchema.nullable().default(null),
  /** The sender's wall clock, ISO 8601 UTC, for display only; null if its version does not send it. */
  wall: textSchema(wallLengthMax).nullable().default(null),
  /** The sender was added but has not switched to its new membership yet, and may still return to its old group. */
  isJoining: z.boolean().catch(false),
  /** Where it listens, "HOST:PORT". */
  addresses: addressesSchema.readonly(),
  /** The one of them that its user has named. Null: there is none. Absent: its version cannot name one. */
  publicAddress: lenient(textSchema(addressLengthMax).nullable()),
  /** Includes removed members, so that a member that was offline learns of additions and removals. */
  members: membersSchema,
})

const byeSchema = z.object({
  reason: z.enum(byeReasons),
  /** Null when sent to an unknown device, which must not learn our id. */
  from: deviceIdSchema.nullable(),
  /** For `removed`: the log index of the removal and who asked for it. */
  index: countSchema.nullable(),
  by: deviceIdSchema.nullable(),
})

/** The sender's identity and member table. */
export type Hello = Readonly<z.infer<typeof helloSchema>>
/** Why a link ends. */
export type Bye = Readonly<z.infer<typeof byeSchema>>

/** A bye for any reason but a removal. */
export function plainBye(reason: ByeReason, from: DeviceId | null = null): Bye {
  return { reason, from, index: null, by: null }
}

export function encodeHello(hello: Hello): Uint8Array {
  let members = selectForHello(hello.members).map(serializeMember)
  let bytes = writeJson({ ...hello, members })
  while (bytes.length > helloBytesMax && members.length > 0) {
    members = members.slice(0, Math.floor(members.length * 0.9))
    bytes = writeJson({ ...hello, members })
  }
  return bytes
}

/** Null: not a hello. */
export function decodeHello(bytes: Uint8Array): Hello | null {
  return bytes.length > helloBytesMax ? null : parseJson(bytes, helloSchema)
}

export function decodeBye(bytes: Uint8Array): Bye | null {
  return bytes.length > byeBytesMax ? null : parseJson(bytes, byeSchema)
}

/** Current members first, then removed ones, newest first, so that truncation drops the oldest tombstones. Unconfirmed ones are left out. */
export function selectForHello(members: readonly MemberRecord[]): readonly MemberRecord[] {
  const living = members.filter((member) => member.removedAt === null && !member.isUnconfirmed)
  const removed = members
    .filter((member) => member.removedAt !== null)
    .map((member) => ({ ...member, addresses: [] }))
    .sort((a, b) => (b.removedAt ?? 0) - (a.removedAt ?? 0))
  return [...living, ...removed].slice(0, membersMax)
}
