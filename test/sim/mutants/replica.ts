import type { Mutant } from './mutant.ts'

const replica = 'src-main/replica/replica.ts'

export const replicaMutants: readonly Mutant[] = [
  {
    name: 'a vote leaves before it is on disk',
    file: replica,
    from: '    if (batch.some((append) => needsSync(append, this.#saved))) await this.#save(batch)',
    to: "    for (const { responses } of batch) this.#respond(responses.filter(({ type }) => type === 'MsgVoteResp'))\n    if (batch.some((append) => needsSync(append, this.#saved))) await this.#save(batch)",
  },
  {
    name: 'an entry is acknowledged before it is on disk',
    file: replica,
    from: '    if (batch.some((append) => needsSync(append, this.#saved))) await this.#save(batch)',
    to: "    for (const { responses } of batch) this.#respond(responses.filter(({ type }) => type === 'MsgAppResp'))\n    if (batch.some((append) => needsSync(append, this.#saved))) await this.#save(batch)",
  },
  {
    name: 'a vote in a term that is known is not written',
    file: 'src-main/replica/hard-state.ts',
    from: 'return hardState.term !== saved.term || hardState.vote !== saved.vote',
    to: 'return hardState.term !== saved.term',
    tests: ['test/replica/replica.test.ts', 'test/replica/replica-restarts.test.ts'],
  },
  {
    name: 'a vote that a full disk refused counts as written',
    file: replica,
    from: '    const hardStates = batch.map((append) => this.#hardStateFor(append))\n',
    to: '    const hardStates = batch.map((append) => this.#hardStateFor(append))\n    for (const hardState of hardStates) this.#saved = hardState ?? this.#saved\n',
    tests: ['test/replica/replica.test.ts', 'test/replica/replica-restarts.test.ts'],
  },
  {
    name: 'only the last hard state of a batch is written',
    file: replica,
    from: 'journal.save(hardStates[at] ?? null, append.entries)',
    to: 'journal.save(at === batch.length - 1 ? (hardStates[at] ?? null) : null, append.entries)',
    tests: ['test/replica/replica.test.ts', 'test/replica/replica-restarts.test.ts'],
  },
  {
    name: 'a batch is written without its last append',
    file: replica,
    from: '      batch.map((append, at) => journal.save(hardStates[at] ?? null, append.entries)),',
    to: '      batch.slice(0, Math.max(1, batch.length - 1)).map((append, at) => journal.save(hardStates[at] ?? null, append.entries)),',
  },
  {
    name: 'the hard state that speaks of a snapshot is written before it',
    file: replica,
    from: '    const staged = this.#staged.get(metadata.index)\n',
    to: '    const staged = this.#staged.get(metadata.index)\n    await this.#save([append])\n',
    tests: ['test/sim/scenarios/logs.test.ts'],
  },
  {
    name: 'a snapshot is installed while older entries are applied',
    file: replica,
    from: '    await this.#appliesAreDone()\n',
    to: '',
    tests: ['test/replica/replica.test.ts', 'test/replica/replica-restarts.test.ts'],
  },
  {
    name: 'a change of the configuration counts before its commit is durable',
    file: replica,
    from: '    if (decided > this.#saved.commit) {',
    to: '    if (decided > Number.MAX_SAFE_INTEGER) {',
    tests: ['test/replica/changes.test.ts'],
  },
  {
    name: 'a snapshot replaces the log and not the state',
    file: replica,
    from: '    await machine.restore(reader.metadata, reader.records())\n',
    to: '',
  },
  {
    name: 'a change of the configuration overtakes the entries before it',
    file: replica,
    from: '      if (run.length > 0) await this.#ports.machine.apply(run)\n      run = []\n',
    to: '',
  },
  {
    name: 'a snapshot names the configuration of the one before it',
    file: 'src-main/replica/snapshots.ts',
    from: 'const metadata: SnapshotMetadata = { index: applied, term: term.value, confState }',
    to: 'const older = storage.snapshotMetadata().confState\n    const metadata: SnapshotMetadata = { index: applied, term: term.value, confState: older.voters.length > 0 ? older : confState }',
    tests: ['test/replica/snapshots.test.ts', 'test/replica/installing.test.ts'],
  },
  {
    name: 'a snapshot says that it ends one entry earlier',
    file: 'src-main/replica/snapshots.ts',
    from: 'const term = storage.term(applied)\n',
    to: 'applied -= 1\n    const term = storage.term(applied)\n',
  },
  {
    name: 'a read is answered before what it waits for is applied',
    file: 'src-main/replica/reads.ts',
    from: 'const due = this.#confirmed.filter((read) => read.index <= index)',
    to: 'const due = this.#confirmed',
  },
  {
    name: 'a read that is asked again has the name of the first (etcd#20418)',
    file: 'src-main/replica/reads.ts',
    from: 'BigInt(++this.#asked)',
    to: 'BigInt(1)',
    tests: ['test/replica/reads.test.ts'],
  },
  {
    name: 'who asks while a round is out is answered by it',
    file: 'src-main/replica/reads.ts',
    from: 'this.#waiting.push(reader)\n',
    to: 'if (this.#round === null) this.#waiting.push(reader)\n      else (this.#round.readers as Reader[]).push(reader)\n',
  },
]
