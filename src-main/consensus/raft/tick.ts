import { startElection, usualCampaign } from './election.ts'
import { nobody } from './entry.ts'
import { stepLeader } from './leader.ts'
import { newMessage } from './message.ts'
import { isPromotable, type Raft } from './raft.ts'
import type { Leader } from './role.ts'

/** One unit of time has passed. */
export function tick(raft: Raft): void {
  const { role } = raft
  raft.electionElapsed++
  if (role.kind === 'leader') tickLeader(raft, role)
  else if (raft.electionElapsed >= raft.electionTimeout && isPromotable(raft)) {
    // Election timeout (paper §5.2).
    raft.electionElapsed = 0
    startElection(raft, usualCampaign(raft))
  }
}

const checkQuorum = newMessage('MsgCheckQuorum', {})
const beat = newMessage('MsgBeat', {})

function tickLeader(raft: Raft, role: Leader): void {
  role.heartbeatElapsed++
  if (raft.electionElapsed >= raft.electionTick) {
    raft.electionElapsed = 0
    if (raft.settings.checkQuorum) stepLeader(raft, role, checkQuorum)
    // Abort a transfer after one election timeout, so that proposals are accepted again (thesis §3.10).
    role.transferee = nobody
  }
  if (raft.role !== role) return // the quorum check made it step down
  if (role.heartbeatElapsed >= raft.settings.heartbeatTick) {
    role.heartbeatElapsed = 0
    stepLeader(raft, role, beat)
  }
}
