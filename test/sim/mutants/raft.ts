import type { Mutant } from './mutant.ts'

const votes: readonly Mutant[] = [
  {
    name: 'votes without a look at the log',
    file: 'src-main/consensus/raft/election.ts',
    from: 'if (mayVote && raft.log.isUpToDate({ term: logTerm, index })) {',
    to: 'if (mayVote) {',
  },
  {
    name: 'a longer log of an earlier term wins',
    file: 'src-main/consensus/raft/log/raft-log.ts',
    from: 'return theirs.term > ours.term || (theirs.term === ours.term && theirs.index >= ours.index)',
    to: 'return theirs.index > ours.index || (theirs.index === ours.index && theirs.term >= ours.term)',
    tests: ['test/consensus/raft/election.test.ts', 'test/consensus/raft/paper'],
  },
  {
    name: 'votes of an earlier term are counted',
    file: 'src-main/consensus/raft/step.ts',
    from: 'if (message.term < raft.term) return handleStaleMessage(raft, message)',
    to: "if (message.term < raft.term && message.type !== 'MsgVoteResp') return handleStaleMessage(raft, message)",
    tests: ['test/sim/scenarios/elections.test.ts', 'test/consensus/raft/step.test.ts'],
  },
  {
    name: 'a vote is forgotten with a question for one',
    file: 'src-main/consensus/raft/become.ts',
    from: "raft.role = { kind: 'candidate', isPre: true, votes: new Map() }",
    to: "raft.role = { kind: 'candidate', isPre: true, votes: new Map() }\n  raft.vote = nobody",
    tests: ['test/consensus/raft/become.test.ts'],
  },
  {
    name: 'consent to a pre-vote counts as a vote',
    file: 'src-main/consensus/raft/candidate.ts',
    from: "    case 'MsgPreVoteResp':\n      if (role.isPre) countVote(raft, role, message)",
    to: "    case 'MsgPreVoteResp':\n      countVote(raft, role, message)",
    tests: ['test/consensus/raft/candidate.test.ts'],
  },
  {
    name: 'a refusal counts as a vote',
    file: 'src-main/consensus/raft/candidate.ts',
    from: 'role.votes.set(from, !reject)',
    to: 'role.votes.set(from, true)',
  },
  {
    name: 'half of an even group is a majority',
    file: 'src-main/consensus/raft/quorum/majority.ts',
    from: 'return Math.floor(voters / 2) + 1',
    to: 'return Math.ceil(voters / 2)',
  },
  {
    name: 'the old half of a joint configuration has no vote',
    file: 'src-main/consensus/raft/quorum/joint.ts',
    from: "  if (incoming === outgoing) return incoming\n  return incoming === 'lost' || outgoing === 'lost' ? 'lost' : 'pending'",
    to: '  return incoming',
    tests: ['test/consensus/raft/quorum/joint.test.ts'],
  },
  {
    name: 'a learner campaigns',
    file: 'src-main/consensus/raft/raft.ts',
    from: '&& isVoter(raft.configuration.voters, raft.id)\n}',
    to: '&& isMember(raft, raft.id)\n}',
    tests: ['test/consensus/raft/membership.test.ts'],
  },
  {
    name: 'who is told to take over needs no log to be voted for',
    file: 'src-main/consensus/raft/election.ts',
    from: 'if (mayVote && raft.log.isUpToDate({ term: logTerm, index })) {',
    to: 'if (mayVote && (isTransfer(message.context) || raft.log.isUpToDate({ term: logTerm, index }))) {',
    tests: ['test/consensus/raft/election.test.ts'],
  },
  {
    name: 'a campaign does not wait for a change of the configuration that is not yet applied',
    file: 'src-main/consensus/raft/election.ts',
    from: '} else if (hasUnappliedConfChange(raft)) {',
    to: '} else if (hasUnappliedConfChange(raft) && false) {',
    tests: ['test/consensus/raft/election.test.ts', 'test/consensus/raft/conformance.test.ts'],
  },
]

const commits: readonly Mutant[] = [
  {
    name: 'the leader counts itself before its disk has the entry',
    file: 'src-main/consensus/raft/replicate.ts',
    from: "  send(raft, 'MsgAppResp', { to: raft.id, index })",
    to: "  const own = leader.tracker.progressOf(raft.id)\n  if (own !== undefined) own.match = index\n  send(raft, 'MsgAppResp', { to: raft.id, index })",
  },
  {
    name: 'commits by counting copies of an older term',
    file: 'src-main/consensus/raft/replicate.ts',
    from: 'return raft.log.maybeCommit({ term: raft.term, index: leader.tracker.quorumIndex() })',
    to: 'const index = leader.tracker.quorumIndex()\n  return raft.log.maybeCommit({ term: raft.log.termAt(index), index })',
    tests: ['test/sim/scenarios/figure-8.test.ts'],
  },
  {
    name: 'the old half of a joint configuration need not hold what is committed',
    file: 'src-main/consensus/raft/quorum/joint.ts',
    from: 'return Math.min(incoming, committedByMajority(voters.outgoing, ackedBy, scratch))',
    to: 'return incoming',
    tests: ['test/consensus/raft/membership.test.ts'],
  },
  {
    name: 'what was sent counts as held',
    file: 'src-main/consensus/raft/tracker/progress.ts',
    from: '    progress.next += entries\n',
    to: '    progress.next += entries\n    progress.match = progress.next - 1\n',
  },
  {
    name: 'a refused append counts as held',
    file: 'src-main/consensus/raft/leader.ts',
    from: 'if (message.reject) handleAppendRejection(raft, progress, message)',
    to: 'if (message.reject && message.index === 0) handleAppendRejection(raft, progress, message)',
  },
  {
    name: 'the answer to a leader of an earlier term acknowledges our log',
    file: 'src-main/consensus/raft/step.ts',
    from: "send(raft, 'MsgAppResp', { to: from })",
    to: "send(raft, 'MsgAppResp', { to: from, index: raft.log.lastIndex() })",
    tests: ['test/consensus/raft/step.test.ts'],
  },
  {
    name: 'an append commits beyond what it brought',
    file: 'src-main/consensus/raft/log/raft-log.ts',
    from: 'this.commitTo(Math.min(commit, lastNew))',
    to: 'this.commitTo(Math.min(commit, this.lastIndex()))',
    tests: ['test/consensus/raft/log/raft-log.test.ts'],
  },
  {
    name: 'a heartbeat commits beyond what is known to agree',
    file: 'src-main/consensus/raft/replicate.ts',
    from: 'const commit = Math.min(progress.match, raft.log.committed)',
    to: 'const commit = raft.log.committed',
    also: [
      {
        file: 'src-main/consensus/raft/receive.ts',
        from: 'raft.log.commitTo(message.commit)',
        to: 'raft.log.commitTo(Math.min(message.commit, raft.log.lastIndex()))',
      },
    ],
    tests: ['test/consensus/raft/leader.test.ts'],
  },
  {
    name: 'a leader opens its term without an entry',
    file: 'src-main/consensus/raft/candidate.ts',
    from: "  appendEntries(raft, leader, [{ type: 'EntryNormal', term: 0, index: 0, data: null }])\n",
    to: '  void leader\n',
    tests: ['test/consensus/raft/leader.test.ts'],
  },
]

const logs: readonly Mutant[] = [
  {
    name: 'every append cuts off what follows it',
    file: 'src-main/consensus/raft/log/raft-log.ts',
    from: 'const conflict = this.#firstConflict(entries)',
    to: 'const conflict = entries.find(({ index }) => index > this.#committed)?.index ?? null',
  },
  {
    name: 'an append is taken whatever stands before it',
    file: 'src-main/consensus/raft/log/raft-log.ts',
    from: 'if (!this.matches(previous)) return null',
    to: 'if (previous.index > this.lastIndex()) return null',
    tests: ['test/consensus/raft/log/raft-log.test.ts'],
  },
  {
    name: 'a replaced entry counts as written when the first one is',
    file: 'src-main/consensus/raft/log/unstable.ts',
    from: '} else if (term !== written.term) {',
    to: '} else if (term < 0) {',
    tests: ['test/consensus/raft/log/unstable.test.ts'],
  },
  {
    name: 'the answer to a write of an earlier term is believed',
    file: 'src-main/consensus/raft/step.ts',
    from: 'appendStored(raft, { ...message, index: 0 })',
    to: 'appendStored(raft, message)',
    tests: ['test/consensus/raft/conformance.test.ts', 'test/consensus/raft/step.test.ts'],
  },
  {
    name: 'behind a snapshot that waits, the old log on the disk still counts',
    file: 'src-main/consensus/raft/log/raft-log.ts',
    from: "    if (index > this.lastIndex()) return fail('unavailable')\n",
    to: '',
    tests: ['test/consensus/raft/log/raft-log.test.ts'],
  },
  {
    name: 'what is replaced while it is written is not written again',
    file: 'src-main/consensus/raft/log/unstable.ts',
    from: 'this.#notInProgress = Math.min(this.#notInProgress, from)',
    to: 'this.#notInProgress = Math.max(this.#notInProgress, from)',
    tests: ['test/consensus/raft/log/unstable.test.ts'],
  },
]

const members: readonly Mutant[] = [
  {
    name: 'a change is taken while another is on its way',
    file: 'src-main/consensus/raft/propose.ts',
    from: 'if (leader.pendingConfIndex > raft.log.applied) {',
    to: 'if (leader.pendingConfIndex > Number.MAX_SAFE_INTEGER) {',
    tests: [
      'test/consensus/raft/membership.test.ts',
      'test/consensus/raft/paper/membership.test.ts',
    ],
  },
  {
    name: 'a snapshot leaves the configuration as it was',
    file: 'src-main/consensus/raft/receive.ts',
    from: '  restoreConfState(raft, confState)\n',
    to: '  if (raft.restored.index < 0) restoreConfState(raft, confState)\n',
    tests: ['test/consensus/raft/membership.test.ts', 'test/consensus/raft/snapshots.test.ts'],
  },
  {
    name: 'a change that a snapshot has brought is made again',
    file: 'src-main/consensus/raft/raw-node.ts',
    from: 'return index <= raft.restored.index',
    to: 'return index < 0',
    tests: ['test/consensus/raft/membership.test.ts'],
  },
  {
    name: 'several voters change without a joint configuration',
    file: 'src-main/consensus/raft/confchange/transition.ts',
    from: "  return { kind: 'enter-joint', autoLeave: transition !== 'ConfChangeTransitionJointExplicit' }",
    to: "  return { kind: 'simple' }",
    also: [
      {
        file: 'src-main/consensus/raft/confchange/changer.ts',
        from: "> 1) {\n    return fail({ kind: 'several-voters' })",
        to: "> 9) {\n    return fail({ kind: 'several-voters' })",
      },
    ],
    tests: ['test/consensus/raft/membership.test.ts', 'test/consensus/raft/confchange'],
  },
  {
    name: 'nobody leaves a joint configuration',
    file: 'src-main/consensus/raft/stored.ts',
    from: "if (role.kind !== 'leader' || !raft.configuration.autoLeave) return",
    to: "if (role.kind !== 'leader' || raft.configuration.autoLeave) return",
  },
]

const agreement: readonly Mutant[] = [
  {
    name: 'what another says to be agreed is believed whatever our log says',
    file: 'src-main/consensus/raft/receive.ts',
    from: "  if (role.kind === 'leader' || !log.maybeCommit(id)) return false\n",
    to: "  if (role.kind === 'leader' || id.index > log.lastIndex() || id.index <= log.committed) return false\n  log.commitTo(id.index)\n",
    tests: ['test/consensus/replica/changes.test.ts'],
  },
  {
    name: 'a change that leaves no voter is taken',
    file: 'src-main/consensus/raft/propose.ts',
    from: 'return changed.ok ? null : describeConfChangeError(changed.error)',
    to: 'return changed.ok || changed.error !== null ? null : describeConfChangeError(changed.error)',
    tests: ['test/consensus/raft/membership.test.ts'],
  },
]

const reads: readonly Mutant[] = [
  {
    name: 'a leader reads before it has committed in its own term',
    file: 'src-main/consensus/raft/reads.ts',
    from: 'return raft.log.termAt(raft.log.committed) === raft.term',
    to: 'return raft.term > 0',
    tests: ['test/consensus/raft/reads.test.ts'],
  },
  {
    name: 'a leader reads without asking anybody',
    file: 'src-main/consensus/raft/reads.ts',
    from: "if (raft.settings.readOnlyOption === 'lease-based' || isOnlyVoter(raft, leader)) {",
    to: 'if (raft.term > 0 || isOnlyVoter(raft, leader)) {',
    tests: ['test/consensus/raft/reads.test.ts'],
  },
  {
    name: 'a read for another member is answered with what is applied here',
    file: 'src-main/consensus/raft/reads.ts',
    from: "send(raft, 'MsgReadIndexResp', { to: from, index, entries })",
    to: "send(raft, 'MsgReadIndexResp', { to: from, index: raft.log.applied, entries })",
    tests: ['test/consensus/raft/reads.test.ts'],
  },
  {
    name: 'an old answer confirms a new read',
    file: 'src-main/consensus/raft/read-only.ts',
    from: 'this.#acked.set(id, position)',
    to: 'this.#acked.set(id, this.#issued)',
    tests: ['test/consensus/raft/reads.test.ts', 'test/consensus/raft/paper/reads.test.ts'],
  },
  {
    name: 'one answer confirms a read',
    file: 'src-main/consensus/raft/read-only.ts',
    from: '    const confirmed = committedByJoint(voters, (id) =>\n      id === this.#self ? this.#issued : this.#acked.get(id),\n    )',
    to: '    const confirmed = Math.max(voters.incoming.length === 1 ? this.#issued : 0, ...this.#acked.values())',
    tests: ['test/consensus/raft/reads.test.ts', 'test/consensus/raft/paper/reads.test.ts'],
  },
]

export const raftMutants: readonly Mutant[] = [
  ...votes,
  ...commits,
  ...logs,
  ...members,
  ...agreement,
  ...reads,
]
