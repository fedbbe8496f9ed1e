import { assert } from '../../../src-shared/basics/assert.ts'
import type { FullConfig } from './config.ts'
import { type HardState, type NodeId, nobody } from './entry.ts'
import type { RaftLog } from './log/raft-log.ts'
import type { Logger } from './logger.ts'
import { type Message, type MessageFields, type MessageType, newMessage } from './message.ts'
import { allVoters, isVoter } from './quorum/joint.ts'
import type { ReadRequest, ReadState } from './read-only.ts'
import type { Role } from './role.ts'
import type { Configuration } from './tracker/configuration.ts'

/** The state of one member, in any role. Only a tick, a step or an apply changes it. */
export interface Raft {
  readonly id: NodeId
  readonly settings: FullConfig
  readonly logger: Logger
  readonly log: RaftLog
  /** The latest term it has seen [T1], and whom it gave its vote in it [T2] (paper figure 2). */
  term: number
  vote: NodeId
  role: Role
  /** The configuration in force: that of the last change applied here. */
  configuration: Configuration
  /** The last restored snapshot. The active configuration includes every change up to its index. */
  restored: Restored
  /** Ticks since it last heard its leader, voted, campaigned or, leading, checked its quorum. */
  electionElapsed: number
  /** The base election timeout, in ticks. It comes from the settings until the driver calls `setElectionTick`. */
  electionTick: number
  /** Random in [0, settings.electionTick); drawn again when role or term changes (paper §5.2). */
  electionDraw: number
  /** Ticks of silence until the member campaigns: `electionTick` plus the scaled `electionDraw`. */
  electionTimeout: number
  /** Elections started since startup. */
  campaigns: number
  /** Messages that may be sent at once. */
  messages: Message[]
  /** Votes and acknowledgements, including those to this member. They are sent once the state that they report is durable. */
  promises: Message[]
  readStates: ReadState[]
  /** Reads that came before the first commit of our term; they outlast a change of role [B86]. */
  postponedReads: ReadRequest[]
}

interface Restored {
  readonly index: number
  /** The configuration at the state machine's position, which may still be before `index`. */
  readonly replaced: Configuration
}

type Fields = { -readonly [F in keyof MessageFields]?: MessageFields[F] }

/**
 * Queues a message; `from` defaults to this member. Vote messages carry an explicit term, which may differ from ours (thesis
 * §9.6). Forwarded proposals and reads carry none, and all others carry our term [B7].
 */
export function send(raft: Raft, type: MessageType, fields: Fields): void {
  fields.from ??= raft.id
  if (isVoteMessage(type)) {
    assert((fields.term ?? 0) > 0, '[M1] talk of votes names its term')
  } else {
    assert(fields.term === undefined, '[M1] what is no talk of votes is stamped with our term')
    if (type !== 'MsgProp' && type !== 'MsgReadIndex') fields.term = raft.term
  }
  if (type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp') {
    raft.promises.push(newMessage(type, fields) as Message)
  } else {
    assert(fields.to !== raft.id, '[M2] only promises are addressed to ourselves')
    raft.messages.push(newMessage(type, fields) as Message)
  }
}

/** Forwards a request to the leader, keeping its original sender. */
export function forward(raft: Raft, message: Message, leader: NodeId): void {
  const { from, entries, context } = message
  send(raft, message.type, { to: leader, from: from === nobody ? raft.id : from, entries, context })
}

export function leaderOf({ role, id }: Raft): NodeId {
  switch (role.kind) {
    case 'follower':
      return role.leader
    case 'candidate':
      return nobody
    case 'leader':
      return id
  }
}

export function hardStateOf(raft: Raft): HardState {
  return { term: raft.term, vote: raft.vote, commit: raft.log.committed }
}

export function isMember({ configuration }: Raft, id: NodeId): boolean {
  const { voters, learners } = configuration
  return isVoter(voters, id) || learners.includes(id)
}

export function isLearner(raft: Raft): boolean {
  return raft.configuration.learners.includes(raft.id)
}

/** Whether this member may become leader: it is a voter and has no pending snapshot. */
export function isPromotable(raft: Raft): boolean {
  return !raft.log.snapshotPending && isVoter(raft.configuration.voters, raft.id)
}

export function votersOf(raft: Raft): readonly NodeId[] {
  return allVoters(raft.configuration.voters)
}

/** Formats an id for log lines. */
export function hex(id: NodeId): string {
  return id.toString(16)
}

/** The log line prefix `1 [logterm: 1, index: 2`. The caller closes the bracket. */
export function describeLog(raft: Raft): string {
  const { term, index } = raft.log.lastEntryId()
  return `${hex(raft.id)} [logterm: ${term}, index: ${index}`
}

function isVoteMessage(type: MessageType): boolean {
  return (
    type === 'MsgVote' ||
    type === 'MsgVoteResp' ||
    type === 'MsgPreVote' ||
    type === 'MsgPreVoteResp'
  )
}
