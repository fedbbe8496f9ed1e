/** Reads ranges of the durable log from raft's copy in memory. */
import { assert } from '../../../src-shared/basics/assert.ts'
import type { Entry } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import { type Message, newMessage } from '../raft/message.ts'
import type { Committed } from '../raft/take-committed.ts'
import type { CommittedEntryId } from './options.ts'

export function logEndOf(storage: MemoryStorage): CommittedEntryId {
  const index = storage.lastIndex()
  const term = storage.term(index)
  assert(term.ok, 'the term of the last entry is known')
  return { index, term: term.value }
}

/** All entries after `index`, which must not be before the last snapshot. */
export function entriesAfter(storage: MemoryStorage, index: number): readonly Entry[] {
  const last = storage.lastIndex()
  if (index >= last) return []
  const entries = storage.entries(index + 1, last + 1, Number.POSITIVE_INFINITY)
  assert(entries.ok, 'what was not applied is still in the log')
  return entries.value
}

/** The entries in (`after`, `applied`] that fit in `bytesMax`, or the snapshot if the log starts later. */
export function appliedRun(
  storage: MemoryStorage,
  { after, applied, bytesMax }: Readonly<Record<'after' | 'applied' | 'bytesMax', number>>,
  envelope: Pick<Message, 'from' | 'to' | 'term'>,
): Committed {
  const previous = storage.term(after)
  if (!previous.ok) {
    const snapshot = { data: null, metadata: storage.snapshotMetadata() }
    return newMessage('MsgSnap', { ...envelope, snapshot })
  }
  const entries = storage.entries(after + 1, applied + 1, bytesMax)
  assert(entries.ok, 'the log has no gap between an entry and the applied index')
  const run = { index: after, logTerm: previous.value, entries: entries.value }
  return newMessage('MsgApp', { ...envelope, ...run, commit: applied })
}
