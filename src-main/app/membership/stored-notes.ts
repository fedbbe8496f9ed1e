/** The part of starting that needs no other device. Members and guests share it. */

import type { FeatureParts } from './feature-parts.ts'
import { stores } from './stores.ts'

/** How long a start waits for the committed log to be replayed, before it shows the state reached so far. */
export const replayMs = 30_000

/** Replays the committed log, and takes up what was pending. */
export async function startNotes(parts: FeatureParts): Promise<void> {
  const { options, files, self, machine, replica } = parts
  // The outbox may have dropped commands beyond the commit index that the log stored. Show them from the start [R2].
  replica.learnCommitted(files.committed)
  const committed = replica.basicStatus()?.hardState.commit ?? 0
  replica.start()
  await parts.conditions.until(() => machine.index >= committed || self.failure !== null, replayMs)
  await Promise.all(files.pending.map(({ noteId }) => parts.texts.load(noteId)))
  parts.documents.resume(files.pending)
  parts.renames.lateTexts.resume(files.committed.index)
  files.store.onFailureChange(() => options.events.status())
  files.store.reconcile(machine.state.notes.values(), machine.index)
  self.isStoreBased = true
  parts.texts.start()
  for (const { open } of stores) await open?.(parts)
}
