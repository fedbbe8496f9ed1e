import type { SnapshotMetadata } from '../../src-main/consensus/raft/entry.ts'
import type {
  Journal,
  SnapshotReader,
  StagedSnapshot,
} from '../../src-main/consensus/replica/ports.ts'
import { isTransient } from '../../src-main/storage/disk/durable.ts'
import type { Saving } from './checkers/witness.ts'

export interface JournalWitness {
  saving(saving: Saving): void
  /** It is durable: the first of those that were told of. */
  saved(saving: Saving): void
  /** Nothing of it was stored. */
  refused(saving: Saving): void
  snapshotSaved(metadata: SnapshotMetadata): void
}

/** Wraps the real journal, and tells `witness` of each write when it is requested and when it is durable. */
export function witnessed(journal: Journal, witness: JournalWitness): Journal {
  async function withWitness<T>(saving: Saving, work: () => Promise<T>): Promise<T> {
    witness.saving(saving)
    try {
      const done = await work()
      witness.saved(saving)
      return done
    } catch (cause) {
      // What a broken disk has of it nobody knows before the next start.
      if (isTransient(cause)) witness.refused(saving)
      throw cause
    }
  }

  return {
    save: (hardState, entries) =>
      withWitness({ kind: 'save', hardState, entries }, () => journal.save(hardState, entries)),
    async saveSnapshot(metadata, state, releaseUpTo) {
      await journal.saveSnapshot(metadata, state, releaseUpTo)
      witness.snapshotSaved(metadata)
    },
    openSnapshot: () => journal.openSnapshot(),
    receiveSnapshot: (metadata) => journal.receiveSnapshot(metadata),
    installSnapshot: (staged: StagedSnapshot): Promise<SnapshotReader> =>
      withWitness({ kind: 'install', metadata: staged.metadata }, () =>
        journal.installSnapshot(staged),
      ),
    reachesBackTo: (index) => journal.reachesBackTo(index),
    scrub: (scrub) => journal.scrub(scrub),
    close: () => journal.close(),
  }
}
