import type { Accuse, Checker, Witnessed } from './witness.ts'

/**
 * A member follows and acknowledges only the leader of its term, never one that merely passed entries on [G1]. What it acknowledges
 * is in that leader's log, which a member that kept an earlier term for later entries could not promise [G2].
 */
export function followersAreTrue(
  accuse: Accuse,
  members: () => ReadonlyMap<number, Witnessed>,
): Checker {
  const leaders = new Map<number, bigint>()
  return {
    ready({ id, isLeader, term }, { softState }) {
      if (isLeader) leaders.set(term, BigInt(id))
      const lead = softState?.lead ?? 0n
      if (lead === 0n || lead === leaders.get(term)) return
      accuse('only a leader is followed', `${id} follows ${lead} in term ${term}`)
    },
    sent(member, { type, reject, to, term, index }) {
      if (type !== 'MsgAppResp' || reject || index === 0) return
      const what = `${member.id} acknowledges ${index} to ${to} in term ${term}`
      if (leaders.get(term) !== to) return accuse('only a leader is acknowledged', what)
      const leader = members().get(Number(to))
      if (leader?.isLeader !== true || leader.term !== term || member.term !== term) return
      const entryTerm = member.believed.termAt(index)
      if (entryTerm === undefined || leader.believed.covers(index, entryTerm)) return
      accuse('what is acknowledged is in the log of the leader', what)
    },
  }
}
