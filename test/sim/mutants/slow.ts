import type { Mutant } from './mutant.ts'

const core = ['test/consensus/raft/election-tick.test.ts']
const pace = ['test/core/cluster/timing/election-pace.test.ts']
const paceFile = 'src-main/core/cluster/timing/election-pace.ts'

/** Bugs in the election timeout on slow networks. */
export const slowMutants: readonly Mutant[] = [
  {
    name: 'a leader is to be heard as soon as on a quiet network',
    file: 'src-main/consensus/raft/tick.ts',
    from: 'if (raft.electionElapsed >= raft.electionTick) {',
    to: 'if (raft.electionElapsed >= raft.settings.electionTick) {',
    tests: core,
  },
  {
    name: 'a new term forgets how slow the network is',
    file: 'src-main/consensus/raft/become.ts',
    from: '  stretchElection(raft, raft.electionTick)\n',
    to: '  stretchElection(raft, raft.settings.electionTick)\n',
    tests: core,
  },
  {
    name: 'members that were drawn apart campaign together once the ticks change',
    file: 'src-main/consensus/raft/become.ts',
    from: 'Math.floor((raft.electionDraw * electionTick) / usual)',
    to: 'Math.floor((0 * electionTick) / usual)',
    tests: core,
  },
  {
    name: 'one slow voter makes everybody wait',
    file: paceFile,
    from: 'const majorityMs = votesNeeded === 0 ? 0 : sorted[votesNeeded - 1]',
    to: 'const majorityMs = votesNeeded === 0 ? 0 : sorted.at(-1)',
    tests: pace,
  },
  {
    name: 'elections with nobody there count as lost',
    file: paceFile,
    from: 'if (leaderId !== null || majorityMs === undefined)',
    to: 'if (leaderId !== null)',
    tests: pace,
  },
  {
    name: 'an election that nobody won is tried again as soon',
    file: paceFile,
    from: '2 ** Math.min(lost, doublingsMax)',
    to: '2 ** Math.min(0 * lost, doublingsMax)',
    tests: pace,
  },
]
