/** The first and the last frame of a link: hello and bye. */
import type { ClusterId, DeviceId } from '../../src-shared/base/ids.ts'
import { isCount, isFields, readJson, writeJson } from '../../src-shared/base/json.ts'
import type { MemberRecord } from '../../src-shared/members/member.ts'
import {
  isAddresses,
  isCluster,
  isDevice,
  isName,
  isText,
  membersMax,
  readMembers,
} from '../identity/shape.ts'
import { byeBytesMax, helloBytesMax } from './limits.ts'

/** The sender's identity and member table. */
export interface Hello {
  readonly cluster: ClusterId
  readonly id: DeviceId
  readonly name: string
  /** App version. */
  readonly version: string
  /** Durable count of the device's starts, used to detect a copy of its files. */
  readonly boot: number
  /** Random at each start: two hellos with one boot counter and two sessions come from two processes. */
  readonly session: string
  /** Last index of the sender's log; null if its version does not send it. */
  readonly lastIndex: number | null
  /** The sender's wall clock, ISO 8601 UTC, for display only; null if its version does not send it. */
  readonly wall: string | null
  /** The sender was added but has not switched to its new membership yet, and may still return to its old group. */
  readonly isJoining: boolean
  /** Where it listens, "HOST:PORT". */
  readonly addresses: readonly string[]
  /** Includes removed members, so that a member that was offline learns of additions and removals. */
  readonly members: readonly MemberRecord[]
}

/** Why a link ends. */
export interface Bye {
  readonly reason: ByeReason
  /** Null when sent to an unknown device, which must not learn our id. */
  readonly from: DeviceId | null
  /** For `removed`: the log index of the removal and who asked for it. */
  readonly index: number | null
  readonly by: DeviceId | null
}

export const byeReasons = [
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

const versionUnitsMax = 64
const wallUnitsMax = 32

export function encodeHello(hello: Hello): Uint8Array {
  let members = introduced(hello.members)
  let bytes = writeJson({ ...hello, members })
  while (bytes.length > helloBytesMax && members.length > 0) {
    members = members.slice(0, Math.floor(members.length * 0.9))
    bytes = writeJson({ ...hello, members })
  }
  return bytes
}

/** Null: not a hello. */
export function decodeHello(bytes: Uint8Array): Hello | null {
  if (bytes.length > helloBytesMax) return null
  const value = readJson(bytes)
  if (!isFields(value)) return null
  const { cluster, id, name, version, boot, session, addresses } = value
  if (!isCluster(cluster) || !isDevice(id) || !isName(name)) return null
  if (!isText(version, versionUnitsMax) || !isCount(boot) || !isCluster(session)) return null
  if (!isAddresses(addresses)) return null
  const lastIndex = value.lastIndex ?? null
  if (lastIndex !== null && !isCount(lastIndex)) return null
  const wall = value.wall ?? null
  if (wall !== null && !isText(wall, wallUnitsMax)) return null
  const members = readMembers(value.members)
  if (members === null) return null
  const isJoining = value.isJoining === true
  const said = { cluster, id, name, version, boot, session, lastIndex, wall, isJoining }
  return { ...said, addresses, members }
}

export function encodeBye(bye: Bye): Uint8Array {
  return writeJson(bye)
}

export function decodeBye(bytes: Uint8Array): Bye | null {
  if (bytes.length > byeBytesMax) return null
  const value = readJson(bytes)
  if (!isFields(value)) return null
  const { from, index, by } = value
  const reason = byeReasons.find((known) => known === value.reason)
  if (reason === undefined || (from !== null && !isDevice(from))) return null
  if ((index !== null && !isCount(index)) || (by !== null && !isDevice(by))) return null
  return { reason, from, index, by }
}

/** Current members first, then removed ones, newest first, so that truncation drops the oldest tombstones. */
function introduced(members: readonly MemberRecord[]): readonly MemberRecord[] {
  const living = members.filter((member) => member.removedAt === null)
  const removed = members
    .filter((member) => member.removedAt !== null)
    .map((member) => ({ ...member, addresses: [] }))
    .sort((a, b) => (b.removedAt ?? 0) - (a.removedAt ?? 0))
  return [...living, ...removed].slice(0, membersMax)
}
