import type { Accuse, Checker } from './witness.ts'

/**
 * Votes, vote requests and acknowledgements are sent only once they are durable (thesis §3.8). A member votes once per term, across
 * restarts.
 */
export function promisesAreKept(accuse: Accuse): Checker {
  const votes = new Map<string, bigint>()

  function vote(id: number, term: number, candidate: bigint): void {
    const key = `${id} ${term}`
    const before = votes.get(key) ?? candidate
    if (before !== candidate) {
      accuse('one vote a term', `${id} votes for ${before} and ${candidate} in term ${term}`)
    }
    votes.set(key, candidate)
  }

  return {
    sent(member, message) {
      if (message.reject) return
      const { id, durable } = member
      if (message.type === 'MsgVote' && durable.hardState.term < message.term) {
        accuse('a term is durable before votes are asked for', `${id} asks in term ${message.term}`)
      }
      if (message.type === 'MsgVoteResp') {
        vote(id, message.term, message.to)
        const { hardState } = durable
        const isStored = hardState.term === message.term && hardState.vote === message.to
        // A higher term on disk means that the vote was there before.
        if (!isStored && hardState.term <= message.term) {
          accuse('a vote is durable before it leaves', `${id} votes in term ${message.term}`)
        }
      }
      // What a later leader has had overwritten in the same write is nobody's to count any more.
      const isLate = message.term < durable.hardState.term
      if (message.type === 'MsgAppResp' && message.index > durable.log.last && !isLate) {
        const what = `${id} acknowledges ${message.index} of ${durable.log.last}`
        accuse('an entry is durable before it is acknowledged', what)
      }
    },
    saved({ id }, saving) {
      if (saving.kind !== 'save' || saving.hardState === null) return
      const { term, vote: candidate } = saving.hardState
      if (candidate !== 0n) vote(id, term, candidate)
    },
  }
}
