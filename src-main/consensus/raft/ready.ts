import {
  appendThread,
  applyThread,
  type Entry,
  type HardState,
  type NodeId,
  type Snapshot,
} from './entry.ts'
import { type Message, newMessage } from './message.ts'
import { hardStateOf, leaderOf, type Raft } from './raft.ts'
import type { ReadState } from './read-only.ts'
import { type RaftState, raftStateOf } from './role.ts'

/** Volatile state; it need not be saved. */
export interface SoftState {
  readonly lead: NodeId
  readonly raftState: RaftState
}

/** Work for the driver. A null or empty field means no work of that kind. */
export interface Ready {
  readonly softState: SoftState | null
  /** To be durable before any message of this Ready leaves (thesis §3.8). */
  readonly hardState: HardState | null
  readonly readStates: readonly ReadState[]
  /** To be written before any message is sent, overwriting any suffix from the first entry's index on. */
  readonly entries: readonly Entry[]
  /** To be written in the place of the whole log. */
  readonly snapshot: Snapshot | null
  /** To be applied, in order; they are durable on a quorum. */
  readonly committedEntries: readonly Entry[]
  /**
   * To be sent. With asynchronous storage writes they leave at once, and the work above comes again
   * as messages to the storage threads, each with the responses to deliver when it is done.
   */
  readonly messages: readonly Message[]
  /** Whether the writes of this Ready need an fsync. */
  readonly mustSync: boolean
}

/** The states last reported in a Ready, kept to detect changes. */
export interface ReportedState {
  readonly softState: SoftState
  readonly hardState: HardState
}

export function softStateOf(raft: Raft): SoftState {
  return { lead: leaderOf(raft), raftState: raftStateOf(raft.role) }
}

export function hasReady(raft: Raft, reported: ReportedState): boolean {
  return (
    isSoftStateNew(raft, reported) ||
    isHardStateNew(raft, reported) ||
    raft.log.unstable.nextSnapshot() !== null ||
    raft.messages.length > 0 ||
    raft.promises.length > 0 ||
    raft.log.unstable.hasNextEntries() ||
    raft.log.hasNextCommitted(mayApplyUnstable(raft)) ||
    raft.readStates.length > 0
  )
}

/** Builds the next Ready without changing any state. */
export function peekReady(raft: Raft, reported: ReportedState): Ready {
  const { log, term, vote } = raft
  const entries = log.unstable.nextEntries()
  const work: Work = {
    hardState: isHardStateNew(raft, reported) ? hardStateOf(raft) : null,
    entries,
    snapshot: log.unstable.nextSnapshot(),
    committedEntries: log.nextCommitted(mayApplyUnstable(raft)),
  }
  const before = reported.hardState
  return {
    softState: isSoftStateNew(raft, reported) ? softStateOf(raft) : null,
    ...work,
    readStates: raft.readStates,
    messages: messagesFor(raft, work),
    // A commit index needs no fsync: it can be learned again from any leader.
    mustSync: entries.length > 0 || term !== before.term || vote !== before.vote,
  }
}

/** With synchronous storage writes, the driver writes a Ready's entries before it applies them. */
export function mayApplyUnstable({ settings }: Raft): boolean {
  return !settings.asyncStorageWrites
}

/** For synchronous storage writes: the responses that the storage threads would send for this Ready. */
export function storageResponses(raft: Raft, ready: Ready): readonly Message[] {
  const responses = raft.promises.filter(({ to }) => to === raft.id)
  if (awaitsAppend(raft, ready)) responses.push(appendResponse(raft, ready))
  if (ready.committedEntries.length > 0) responses.push(applyResponse(raft, ready))
  return responses
}

type Work = Pick<Ready, 'hardState' | 'entries' | 'snapshot' | 'committedEntries'>

function messagesFor(raft: Raft, work: Work): readonly Message[] {
  if (!raft.settings.asyncStorageWrites) {
    const others = raft.promises.filter(({ to }) => to !== raft.id)
    return [...raft.messages, ...others]
  }
  const messages = [...raft.messages]
  const { hardState, entries, snapshot, committedEntries } = work
  const writes = hardState !== null || entries.length > 0 || snapshot !== null
  if (writes || raft.promises.length > 0) messages.push(appendRequest(raft, work))
  if (committedEntries.length > 0) messages.push(applyRequest(raft, work))
  return messages
}

/** Votes and acknowledgements wait even for an empty write, because they may depend on an earlier write still in progress. */
function appendRequest(raft: Raft, work: Work): Message {
  const { hardState, entries, snapshot } = work
  const responses = awaitsAppend(raft, work)
    ? [...raft.promises, appendResponse(raft, work)]
    : raft.promises
  return newMessage('MsgStorageAppend', {
    to: appendThread,
    from: raft.id,
    term: hardState?.term ?? 0,
    vote: hardState?.vote ?? 0n,
    commit: hardState?.commit ?? 0,
    entries,
    snapshot,
    responses,
  })
}

function awaitsAppend(raft: Raft, { snapshot }: Work): boolean {
  return raft.log.unstable.length > 0 || snapshot !== null
}

/**
 * Carries our term and the last entry of the whole log, not only of this write. An entry may be overwritten and restored while
 * several writes are in progress (the ABA problem). Only a response from the current term proves that the disk matches our log.
 */
function appendResponse(raft: Raft, { snapshot }: Work): Message {
  const last = raft.log.unstable.length > 0 ? raft.log.lastEntryId() : { index: 0, term: 0 }
  return newMessage('MsgStorageAppendResp', {
    to: raft.id,
    from: appendThread,
    term: raft.term,
    index: last.index,
    logTerm: last.term,
    snapshot,
  })
}

function applyRequest(raft: Raft, work: Work): Message {
  return newMessage('MsgStorageApply', {
    to: applyThread,
    from: raft.id,
    entries: work.committedEntries,
    responses: [applyResponse(raft, work)],
  })
}

function applyResponse(raft: Raft, { committedEntries }: Work): Message {
  return newMessage('MsgStorageApplyResp', {
    to: raft.id,
    from: applyThread,
    entries: committedEntries,
  })
}

function isSoftStateNew(raft: Raft, { softState }: ReportedState): boolean {
  return leaderOf(raft) !== softState.lead || raftStateOf(raft.role) !== softState.raftState
}

function isHardStateNew({ term, vote, log }: Raft, { hardState }: ReportedState): boolean {
  return term !== hardState.term || vote !== hardState.vote || log.committed !== hardState.commit
}
