import { inflightsLimit } from './become.ts'
import { confStateOf, isSameConfState, restore } from './confchange/restore.ts'
import { isMemberOf } from './entry.ts'
import type { StepError } from './errors.ts'
import { isLocal, isResponse, isStorageThread, type Message } from './message.ts'
import { isMember, type Raft } from './raft.ts'

/** Why a message must be refused, or null. Code after this check can assume a well-formed message. */
export function objectionTo(raft: Raft, message: Message): StepError | null {
  const { type, from } = message
  if (!isStorageThread(from)) {
    if (isLocal(type)) return { kind: 'local-message' }
    if (isResponse(type) && !isMember(raft, from)) return { kind: 'peer-not-found' }
  }
  const claim = brokenClaim(raft, message)
  return claim === null ? null : { kind: 'malformed', claim }
}

/** The first claim that the message breaks. */
function brokenClaim(raft: Raft, message: Message): string | null {
  switch (message.type) {
    case 'MsgVote':
    case 'MsgPreVote':
      return message.term === 0 ? 'a candidate names its term' : null
    case 'MsgHeartbeat':
      return message.term === 0 ? 'a leader names its term' : null
    case 'MsgApp':
      return message.term === 0 ? 'a leader names its term' : brokenRun(message)
    case 'MsgProp':
      return message.entries.length === 0 ? 'a proposal has an entry' : null
    case 'MsgReadIndex':
      return message.entries.length === 1 ? null : 'a request to read has one entry'
    case 'MsgSnap':
      return brokenSnapshot(raft, message)
    default:
      return null
  }
}

/** The entries must continue from the previous entry's index and term (paper §5.3). */
function brokenRun({ index, logTerm, term, entries }: Message): string | null {
  let next = index + 1
  let least = logTerm
  for (const entry of entries) {
    if (entry.index !== next) return 'the entries of an append have no gaps'
    if (entry.term < least) return 'the terms of an append never go down'
    least = entry.term
    next++
  }
  return least > term ? 'no entry is of a later term than its leader' : null
}

/** Validates only a snapshot that could be restored. */
function brokenSnapshot(raft: Raft, { snapshot }: Message): string | null {
  if (snapshot === null || snapshot.metadata.index <= raft.log.committed) return null
  const { confState } = snapshot.metadata
  if (!isMemberOf(confState, raft.id)) return null
  const basis = { lastIndex: snapshot.metadata.index, limit: inflightsLimit(raft) }
  const restored = restore(basis, confState)
  const holds = restored.ok && isSameConfState(confState, confStateOf(restored.value.configuration))
  return holds ? null : 'a snapshot records a possible configuration'
}
