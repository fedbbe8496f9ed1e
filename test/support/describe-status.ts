import type { NodeId } from '../../src-main/consensus/raft/entry.ts'
import { hex } from '../../src-main/consensus/raft/raft.ts'
import type { RaftStatus } from '../../src-main/consensus/raft/status.ts'
import { describeProgress, stateNames } from '../../src-main/consensus/raft/tracker/describe.ts'
import type { Progress } from '../../src-main/consensus/raft/tracker/progress.ts'

/** One line per member, ids in decimal as in every status. */
export function describeProgressMap(progress: ReadonlyMap<NodeId, Progress>): string {
  return [...progress].map(([id, each]) => `${id}: ${describeProgress(each)}\n`).join('')
}

/** Ids are hexadecimal strings, as in log lines. */
export function statusToJson({ basic, progress }: RaftStatus): string {
  const { hardState, softState } = basic
  const members = [...progress].map(([id, { match, next, state }]) => [
    hex(id),
    { match, next, state: stateNames[state] },
  ])
  return JSON.stringify({
    id: hex(basic.id),
    term: hardState.term,
    vote: hex(hardState.vote),
    commit: hardState.commit,
    lead: hex(softState.lead),
    raftState: softState.raftState,
    applied: basic.applied,
    progress: Object.fromEntries(members),
    leadtransferee: hex(basic.leadTransferee),
  })
}
