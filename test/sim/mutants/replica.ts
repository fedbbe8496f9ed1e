import type { Mutant } from './mutant.ts'

const replica = 'src-main/consensus/replica/replica.ts'
const applier = 'src-main/consensus/replica/applier.ts'
const logWriter = 'src-main/consensus/replica/log-writer.ts'

export const replicaMutants: readonly Mutant[] = [
  {
    name: 'a vote leaves before it is on disk',
    file: logWriter,
    from: '    if (batch.some((append) => needsSync(append, this.#saved))) await this.save(batch)',
    to: "    for (const { responses } of batch) this.#host.written(responses.filter(({ type }) => type === 'MsgVoteResp'))\n    if (batch.some((append) => needsSync(append, this.#saved))) await this.save(batch)",
  },
  {
    name: 'a candidate asks for votes before its term is on disk',
    file: replica,
    from: '    if (term > this.#writer.saved.term) return\n',
    to: '',
  },
  {
    name: 'a start believes a commit index that is two changes behind its log',
    file: replica,
    from: 'changes.at(-2)',
    to: 'changes.at(-3)',
    tests: ['test/sim/scenarios/joint.test.ts'],
  },
  {
    name: 'a start calls saved what a killed process had not synced',
    file: 'src-main/core/data-dir/recover.ts',
    from: 'isSynced: true',
    to: 'isSynced: false',
    tests: ['test/sim/regressions.test.ts'],
  },
  {
    name: 'a start from the stored state forgets which half-sent commands the snapshot holds',
    file: 'src-main/storage/store/state-codec.ts',
    from: 'position.value, seriesSeen)',
    to: 'position.value)',
    tests: ['test/storage/store/state-file.test.ts'],
  },
  {
    name: 'a start from the stored state takes the configuration of the snapshot',
    file: 'src-main/core/data-dir/recover.ts',
    from: '  storage.setInitialConfState(confState)\n',
    to: '',
    tests: ['test/app/stored-state.test.ts'],
  },
  {
    name: 'a founding that a crash cut short is not completed',
    file: 'src-main/consensus/raft/raw-node.ts',
    from: 'stored > 0 && !isFoundingCutShort(raft, peers)',
    to: 'stored > 0',
    tests: ['test/core/data-dir/first-write.test.ts'],
  },
  {
    name: 'an answer to the last life of a device is taken for a new one',
    file: 'src-main/network/transport/request-numbers.ts',
    from: 'boot * numbersPerIncarnation',
    to: '0',
    tests: ['test/network/transport/peer-network.test.ts'],
  },
  {
    name: 'an entry is acknowledged before it is on disk',
    file: logWriter,
    from: '    if (batch.some((append) => needsSync(append, this.#saved))) await this.save(batch)',
    to: "    for (const { responses } of batch) this.#host.written(responses.filter(({ type }) => type === 'MsgAppResp'))\n    if (batch.some((append) => needsSync(append, this.#saved))) await this.save(batch)",
  },
  {
    name: 'a vote in a term that is known is not written',
    file: 'src-main/consensus/replica/hard-state.ts',
    from: 'return hardState.term !== saved.term || hardState.vote !== saved.vote',
    to: 'return hardState.term !== saved.term',
    tests: [
      'test/consensus/replica/replica.test.ts',
      'test/consensus/replica/replica-restarts.test.ts',
    ],
  },
  {
    name: 'a vote that a full disk refused counts as written',
    file: logWriter,
    from: '    const hardStates = batch.map((append) => this.#hardStateFor(append))\n',
    to: '    const hardStates = batch.map((append) => this.#hardStateFor(append))\n    for (const hardState of hardStates) this.#saved = hardState ?? this.#saved\n',
    tests: [
      'test/consensus/replica/replica.test.ts',
      'test/consensus/replica/replica-restarts.test.ts',
    ],
  },
  {
    name: 'only the last hard state of a batch is written',
    file: logWriter,
    from: 'journal.save(hardStates[at] ?? null, append.entries)',
    to: 'journal.save(at === batch.length - 1 ? (hardStates[at] ?? null) : null, append.entries)',
    tests: [
      'test/consensus/replica/replica.test.ts',
      'test/consensus/replica/replica-restarts.test.ts',
    ],
  },
  {
    name: 'a batch is written without its last append',
    file: logWriter,
    from: '      batch.map((append, at) => journal.save(hardStates[at] ?? null, append.entries)),',
    to: '      batch.slice(0, Math.max(1, batch.length - 1)).map((append, at) => journal.save(hardStates[at] ?? null, append.entries)),',
  },
  {
    name: 'the hard state that speaks of a snapshot is written before it',
    file: applier,
    from: '    const staged = this.#host.staged.get(metadata.index)\n',
    to: '    const staged = this.#host.staged.get(metadata.index)\n    await this.#host.writer.save([append])\n',
    tests: ['test/sim/scenarios/logs.test.ts'],
  },
  {
    name: 'a snapshot is installed while older entries are applied',
    file: applier,
    from: '    await this.#drain()\n',
    to: '',
    tests: [
      'test/consensus/replica/replica.test.ts',
      'test/consensus/replica/replica-restarts.test.ts',
    ],
  },
  {
    name: 'a change of the configuration counts before its commit is durable',
    file: applier,
    from: '    if (confChange > this.#host.writer.saved.commit) {',
    to: '    if (confChange > Number.MAX_SAFE_INTEGER) {',
    tests: ['test/consensus/replica/changes.test.ts'],
  },
  {
    name: 'a snapshot replaces the log and not the state',
    file: applier,
    from: '    await machine.restore(reader.metadata, reader.records())\n',
    to: '',
  },
  {
    name: 'a change of the configuration overtakes the entries before it',
    file: applier,
    from: '      if (run.length > 0) await this.#ports.machine.apply(run)\n      run = []\n',
    to: '',
  },
  {
    name: 'a snapshot names the configuration of the one before it',
    file: 'src-main/consensus/replica/snapshots.ts',
    from: 'const metadata: SnapshotMetadata = { index: applied, term: term.value, confState }',
    to: 'const older = storage.snapshotMetadata().confState\n    const metadata: SnapshotMetadata = { index: applied, term: term.value, confState: older.voters.length > 0 ? older : confState }',
    tests: [
      'test/consensus/replica/snapshots.test.ts',
      'test/consensus/replica/snapshot-install.test.ts',
    ],
  },
  {
    name: 'a snapshot says that it ends one entry earlier',
    file: 'src-main/consensus/replica/snapshots.ts',
    from: 'const term = storage.term(applied)\n',
    to: 'applied -= 1\n    const term = storage.term(applied)\n',
  },
  {
    name: 'a read is answered before what it waits for is applied',
    file: 'src-main/consensus/replica/reads.ts',
    from: 'const due = this.#confirmed.filter((read) => read.index <= index)',
    to: 'const due = this.#confirmed',
  },
  {
    name: 'a read that is asked again has the name of the first (etcd#20418)',
    file: 'src-main/consensus/replica/reads.ts',
    from: 'BigInt(++this.#requested)',
    to: 'BigInt(1)',
    tests: ['test/consensus/replica/reads.test.ts'],
  },
  {
    name: 'who asks while a round is out is answered by it',
    file: 'src-main/consensus/replica/reads.ts',
    from: 'this.#waiting.push(reader)\n',
    to: 'if (this.#round === null) this.#waiting.push(reader)\n    else (this.#round.readers as Reader[]).push(reader)\n',
    tests: ['test/consensus/replica/reads.test.ts'],
  },
]
