import type { Mutant } from './mutant.ts'

const take = 'src-main/consensus/raft/take-committed.ts'
const fetcher = 'src-main/core/cluster/catch-up/log-fetcher.ts'
const rules = 'src-main/core/cluster/catch-up/catch-up.ts'
const tests = ['test/sim/scenarios/catching-up.test.ts']

/** Bugs in how committed entries pass between members without a leader. */
export const catchingUpMutants: readonly Mutant[] = [
  {
    name: '[G1] who passes entries on is taken for the leader',
    file: 'src-main/consensus/replica/replica.ts',
    from: "    return this.#isHolding ? 'ignored' : this.#node.takeCommitted(run)",
    to: "    this.#node.step({ ...run, commit: run.index + run.entries.length })\n    return 'taken'",
  },
  {
    name: '[G1] entries that were passed on are acknowledged',
    file: take,
    from: '  log.maybeAppend(previous, entries, last)\n',
    to: "  log.maybeAppend(previous, entries, last)\n  for (const to of raft.configuration.voters.incoming) if (to !== raft.id) send(raft, 'MsgAppResp', { to, index: last })\n",
    also: [{ file: take, from: 'import type { Raft }', to: 'import { type Raft, send }' }],
  },
  {
    name: '[G2] entries are taken without the term of their sender',
    file: take,
    from: '  followTerm(raft, term)\n',
    to: '  followTerm(raft, raft.term)\n',
    tests,
  },
  {
    name: '[G2] a snapshot is taken without the term of its sender',
    file: take,
    from: 'Math.max(term, snapshot.metadata.term)',
    to: 'raft.term',
    tests,
  },
  {
    name: '[G2] a snapshot is on disk before the term of its sender',
    file: 'src-main/consensus/replica/applier.ts',
    from: '    await this.#host.writer.saveTerm(append)\n',
    to: '',
    tests,
  },
  {
    name: '[G3] a snapshot that was passed on is stepped like a leader’s',
    file: 'src-main/consensus/replica/replica.ts',
    from: '    const taking = this.#node.takeCommitted(offer)\n',
    to: "    this.#node.step(offer)\n    const taking: Taking = 'restored'\n",
  },
  {
    name: '[G3] who is behind the start of a peer’s log gets nothing',
    file: fetcher,
    from: "if (offer.snapshot === null) return 'failed'",
    to: "if (offer.snapshot !== null) return 'ignored'",
  },
  {
    name: 'entries that are not committed are passed on',
    file: 'src-main/consensus/replica/replica.ts',
    from: '{ after, applied: this.applied, bytesMax }',
    to: '{ after, applied: this.#storage.lastIndex(), bytesMax }',
    tests,
  },
  {
    name: '[G8] a removed device is given the log',
    file: rules,
    from: 'takesPart() && (guests.isAdmitted(id) || (isInLog(id) && partners().includes(id)))',
    to: 'takesPart()',
    tests,
  },
  {
    name: '[G8] entries are taken from a device whose removal became known meanwhile',
    file: fetcher,
    from: 'if (!this.#mayTakeFrom(from)) return false',
    to: '',
    tests,
  },
]
