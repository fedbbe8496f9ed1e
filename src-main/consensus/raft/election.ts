import { assert } from '../../../src-shared/basics/assert.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { becomeCandidate, becomePreCandidate } from './become.ts'
import { nobody } from './entry.ts'
import type { Message, MessageOf } from './message.ts'
import { describeLog, hex, isPromotable, leaderOf, type Raft, send, votersOf } from './raft.ts'

const transferMark = 'CampaignTransfer'
/** Marks the vote requests of a leadership transfer, so that voters answer despite the leader's lease. */
export const transferContext: Uint8Array = toUtf8(transferMark)

export type Campaign = 'pre-election' | 'election' | 'transfer'

/** Begins an election, if this member may lead (paper §5.2). */
export function startElection(raft: Raft, campaign: Campaign): void {
  const { logger } = raft
  const self = hex(raft.id)
  if (raft.role.kind === 'leader') {
    logger.debug(`${self} ignoring MsgHup because already leader`)
  } else if (!isPromotable(raft)) {
    logger.warn(`${self} is unpromotable and can not campaign`)
  } else if (hasUnappliedConfChange(raft)) {
    // The change may remove this member as a voter, or add other voters.
    logger.warn(
      `${self} cannot campaign at term ${raft.term} since there are still pending ` +
        'configuration changes to apply',
    )
  } else {
    logger.info(`${self} is starting a new election at term ${raft.term}`)
    raft.campaigns++
    requestVotes(raft, campaign)
  }
}

/** The kind of election that a timeout or the driver starts. A transfer always skips the pre-vote. */
export function usualCampaign({ settings }: Raft): Campaign {
  return settings.preVote ? 'pre-election' : 'election'
}

export function requestVotes(raft: Raft, campaign: Campaign): void {
  const isPre = campaign === 'pre-election'
  if (isPre) becomePreCandidate(raft)
  else becomeCandidate(raft)
  // A pre-vote is about the term that an election would begin (thesis §9.6).
  const term = isPre ? raft.term + 1 : raft.term
  const type = isPre ? 'MsgPreVote' : 'MsgVote'
  const context = campaign === 'transfer' ? transferContext : null
  const { index, term: logTerm } = raft.log.lastEntryId()
  for (const to of votersOf(raft)) {
    if (to === raft.id) {
      // Our own vote counts like any other: once it is durable (paper §5.2, thesis §3.8).
      send(raft, isPre ? 'MsgPreVoteResp' : 'MsgVoteResp', { to, term })
      continue
    }
    raft.logger.info(
      `${describeLog(raft)}] sent ${type} request to ${hex(to)} at term ${raft.term}`,
    )
    send(raft, type, { to, term, index, logTerm, context })
  }
}

type VoteRequest = MessageOf<'MsgVote'> | MessageOf<'MsgPreVote'>

/** Every role answers, even a learner: it may have been promoted by an entry that it does not have yet. */
export function handleVoteRequest(raft: Raft, message: VoteRequest): void {
  const { type, from, index, logTerm } = message
  const response = type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp'
  const mayVote =
    raft.vote === from ||
    (raft.vote === nobody && leaderOf(raft) === nobody) ||
    (type === 'MsgPreVote' && message.term > raft.term)
  if (mayVote && raft.log.isUpToDate({ term: logTerm, index })) {
    raft.logger.info(`${describeVote(raft, 'cast', message)} at term ${raft.term}`)
    // A pre-vote is for a future term, and the response counts only if it carries that term.
    send(raft, response, { to: from, term: message.term })
    if (type === 'MsgPreVote') return
    assert(raft.vote === nobody || raft.vote === from, '[T2] a member votes once in a term')
    raft.electionElapsed = 0
    raft.vote = from
  } else {
    rejectVote(raft, message)
  }
}

export function rejectVote(raft: Raft, message: VoteRequest): void {
  raft.logger.info(`${describeVote(raft, 'rejected', message)} at term ${raft.term}`)
  // A response needs a non-zero term [M1], so a member at term 0 refuses by not answering.
  if (raft.term === 0) return
  const type = message.type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp'
  send(raft, type, { to: message.from, term: raft.term, reject: true })
}

/**
 * Whether to ignore a vote request because our leader is alive. The candidate may have been partitioned or removed without
 * knowing it (thesis §4.2.3, §6.4.1).
 */
export function isUnderLease(raft: Raft, message: Message): message is VoteRequest {
  if (message.type !== 'MsgVote' && message.type !== 'MsgPreVote') return false
  if (message.context !== null && fromUtf8(message.context) === transferMark) return false
  const { settings, electionTick, electionElapsed } = raft
  return settings.checkQuorum && leaderOf(raft) !== nobody && electionElapsed < electionTick
}

export function describeIgnoredVote(raft: Raft, message: VoteRequest): string {
  const ticks = raft.electionTick - raft.electionElapsed
  return (
    `${describeVote(raft, 'ignored', message)} at term ${raft.term}: ` +
    `lease is not expired (remaining ticks: ${ticks})`
  )
}

function describeVote(
  raft: Raft,
  verdict: 'cast' | 'rejected' | 'ignored',
  { type, from, logTerm, index }: VoteRequest,
): string {
  const whom = verdict === 'cast' ? 'for' : 'from'
  return (
    `${describeLog(raft)}, vote: ${hex(raft.vote)}] ${verdict} ${type} ${whom} ${hex(from)} ` +
    `[logterm: ${logTerm}, index: ${index}]`
  )
}

/** Scans the committed but unapplied entries in pages. */
function hasUnappliedConfChange(raft: Raft): boolean {
  const { log } = raft
  let found = false
  const range = { low: log.applied + 1, high: log.committed + 1 }
  const scanned = log.scan(range, raft.settings.maxCommittedSizePerReady, (entries) => {
    found = entries.some(({ type }) => type !== 'EntryNormal')
    return found ? 'stop' : 'go on'
  })
  assert(scanned.ok, 'what is not yet applied is in the log')
  return found
}
