import { assert } from '../../../src-shared/base/assert.ts'
import type { Entry } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { CommittedEntryId } from './options.ts'

export function logEndOf(storage: MemoryStorage): CommittedEntryId {
  const index = storage.lastIndex()
  const term = storage.term(index)
  assert(term.ok, 'the term of the last entry is known')
  return { index, term: term.value }
}

/** `index` was applied, so no snapshot has replaced what follows it. */
export function entriesAfter(storage: MemoryStorage, index: number): readonly Entry[] {
  const last = storage.lastIndex()
  if (index >= last) return []
  const entries = storage.entries(index + 1, last + 1, Number.POSITIVE_INFINITY)
  assert(entries.ok, 'what was not applied is still in the log')
  return entries.value
}
