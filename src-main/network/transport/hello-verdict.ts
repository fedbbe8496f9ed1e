import type { ClusterId, DeviceId } from '../../../src-shared/basics/ids.ts'
import { copyRemover, type MemberRecord } from '../../../src-shared/members/member.ts'
import type { Snapshot } from '../../consensus/raft/entry.ts'
import {
  isLocal,
  isStorageThread,
  type Message,
  type MessageType,
} from '../../consensus/raft/message.ts'
import { isTooOld } from '../identity/releases.ts'
import type { ChannelProof } from './channel.ts'
import { type Bye, type ByeReason, type Hello, plainBye } from './hello.ts'
import { logIndexMax, termLeapMax } from './limits.ts'

/** One run of a device's program, as its hello names it. */
interface Incarnation {
  readonly boot: number
  readonly session: string
}

/** A member's last known run, and the highest committed index that the member has acknowledged. */
export interface KnownIncarnation extends Incarnation {
  readonly acknowledged: number
  /** The last term in which the member was seen to lead; 0: none. */
  readonly ledTerm: number
  /** An older copy has come since. */
  readonly isFenced?: boolean
}

/** What is known of a member once its hello is accepted. That also ends a fence. */
export function incarnationAfter(
  { boot, session }: Incarnation,
  before: KnownIncarnation | undefined,
): KnownIncarnation {
  return { boot, session, acknowledged: before?.acknowledged ?? 0, ledTerm: before?.ledTerm ?? 0 }
}

export interface Judging {
  readonly self: { readonly clusterId: ClusterId; readonly nodeId: DeviceId } & Incarnation
  readonly members: readonly MemberRecord[]
  /** The newest known run of each member. Survives our restarts. */
  readonly incarnations: { get(id: DeviceId): KnownIncarnation | undefined }
  readonly isShutOut?: ((id: DeviceId) => boolean) | undefined
}

export type HelloVerdict =
  | { readonly kind: 'welcome'; readonly record: MemberRecord }
  | { readonly kind: 'reject' | 'too-old'; readonly bye: Bye }

/** Decides whether to accept a peer. A device that is not in the member table does not even learn our id. */
export function judgeHello(hello: Hello, proof: ChannelProof, judging: Judging): HelloVerdict {
  const { self, members, incarnations } = judging
  if (hello.cluster !== self.clusterId) return judgeForeign(hello, proof, judging)
  if (hello.id === self.nodeId) return reject(hello.session === self.session ? 'self' : 'clone')
  const record = members.find((member) => member.id === hello.id)
  if (record === undefined) return reject('unknown-member')
  if (record.pin !== proof.pin) return reject('wrong-key')
  // Before the removal, which an older copy causes: the first answer that the device hears must name the reason.
  const before = incarnations.get(hello.id)
  if (before !== undefined && isClone(hello, before)) return reject('clone', self.nodeId)
  if (before !== undefined && hasForgotten(hello, before)) return reject('forgetful', self.nodeId)
  if (record.removedAt !== null) return { kind: 'reject', bye: removedBye(self.nodeId, record) }
  // It is still a member and may be let in again, so the reason is one that changes nothing on it.
  if (judging.isShutOut?.(hello.id)) return reject('closing', self.nodeId)
  // An old release takes any other reason for a verdict on its membership, which an update would not undo [N19].
  if (isTooOld(hello.version)) return { kind: 'too-old', bye: plainBye('closing', self.nodeId) }
  return { kind: 'welcome', record }
}

/**
 * A group that recovered because of a copy has kept its founder's key [E10], so the other holder of the retired id still reaches it.
 * That device knows the founder only by its former id.
 */
function judgeForeign(hello: Hello, proof: ChannelProof, { self, members }: Judging): HelloVerdict {
  const record = members.find(({ id, pin }) => id === hello.id && pin === proof.pin)
  const ownPin = members.find(({ id }) => id === self.nodeId)?.pin
  const former = hello.members.find(({ pin, removedAt }) => pin === ownPin && removedAt === null)
  if (record?.removedBy !== copyRemover || former === undefined || isTooOld(hello.version))
    return reject('foreign-cluster')
  return { kind: 'reject', bye: removedBye(former.id, record) }
}

/** Sent to a removed device when it connects, or when its removal closes the link. */
export function removedBye(from: DeviceId, record: MemberRecord): Bye {
  return { reason: 'removed', from, index: record.removedAt, by: record.removedBy }
}

/**
 * A device increments its boot counter durably before it sends anything. So a lower counter means an old copy of its files, and
 * the same counter from another process means a second running copy. Either could vote twice in a term.
 */
function isClone(hello: Incarnation, before: Incarnation): boolean {
  return (
    hello.boot < before.boot || (hello.boot === before.boot && hello.session !== before.session)
  )
}

/**
 * A quorum may have relied on this device's acknowledgements. Committed entries are never truncated, so a shorter log has lost
 * data and its device must not vote. A leader may stop before it has reported what it holds, but its term was durable before it
 * asked for votes [R3]. The same run is exempt: a delayed hello can be older than an acknowledgement or an election.
 */
function hasForgotten({ lastIndex, term, session }: Hello, before: KnownIncarnation): boolean {
  if (session === before.session) return false
  const isLogShorter = lastIndex !== null && lastIndex < before.acknowledged
  return isLogShorter || (term !== null && term < before.ledTerm)
}

/** What can be told of a copy before its hello, which also names its run. */
export function isOlderCopy(
  { boot, lastIndex }: { readonly boot: number; readonly lastIndex: number },
  before: KnownIncarnation | undefined,
): boolean {
  return before !== undefined && (boot < before.boot || lastIndex < before.acknowledged)
}

function reject(reason: ByeReason, from: DeviceId | null = null): HelloVerdict {
  return { kind: 'reject', bye: plainBye(reason, from) }
}

/** A message's receiver and sender, and the receiver's term. */
export interface Between {
  readonly self: bigint
  readonly peer: bigint
  readonly term: number
}

/**
 * In these messages `from` need not be the sender: forwarded proposals and reads keep their origin, and a leadership transfer
 * names the successor.
 */
export const passedOn: ReadonlySet<MessageType> = new Set([
  'MsgProp',
  'MsgReadIndex',
  'MsgTransferLeader',
])

/**
 * A hello authenticates the peer but not its messages. A message must be from that peer, addressed to us, and plausible for an
 * honest log. Returns the reason to close the link, or null.
 */
export function judgeMessage(
  message: Message,
  { self, peer, term: localTerm }: Between,
): string | null {
  if (isLocal(message.type)) return `a ${message.type} from outside`
  if (message.to !== self) return 'a message for another member'
  const speaksForItself = message.from === peer || passedOn.has(message.type)
  if (!speaksForItself || isStorageThread(message.from)) return 'a message with a false sender'
  if (message.responses.length > 0) return 'a message for a local storage thread'
  const { term, logTerm, index, commit, rejectHint } = message
  if (Math.max(term, logTerm, index, commit, rejectHint) > logIndexMax)
    return 'a term or index out of range'
  if (term > localTerm + termLeapMax) return 'a term too far ahead'
  if (message.type === 'MsgApp' && !isRun(message)) return 'entries that are not consecutive'
  return message.type === 'MsgSnap' ? judgeSnapshot(message.snapshot) : null
}

function judgeSnapshot(snapshot: Snapshot | null): string | null {
  if (snapshot === null) return 'a snapshot message without a snapshot'
  const { index, term } = snapshot.metadata
  return index < 1 || term < 1 || Math.max(index, term) > logIndexMax
    ? 'a term or index out of range'
    : null
}

/** The entries follow `index` without gaps; their terms never decrease or exceed the leader's (paper §5.3). */
function isRun({ entries, index, term, logTerm }: Message): boolean {
  let before = logTerm
  for (const [at, entry] of entries.entries()) {
    if (entry.index !== index + 1 + at || entry.index > logIndexMax) return false
    if (entry.term < before) return false
    before = entry.term
  }
  return before <= term
}
