/** The part of starting and closing that needs no other device. Members and guests share it. */
import { markUnsent } from '../../core/data-dir/unsent-mark.ts'
import type { FeatureParts } from './feature-parts.ts'

/** How long a start waits for the committed log to be replayed, before it shows the state reached so far. */
export const replayMs = 30_000
/** How long a close writes notes to their files; what is left is rebuilt at the next start. */
const storeCloseMs = 300
/** The same for the state, which saves the next start seconds. */
const stateCloseMs = 2_000

/** Replays the committed log, and takes up what was pending. */
export async function startNotes(parts: FeatureParts): Promise<void> {
  const { options, files, self, machine, replica, attachments } = parts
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
  parts.derived.start()
  parts.pdfs.start()
  parts.saver.start()
  await Promise.all([attachments.start(), parts.keptNotes.open(), parts.renames.open()])
  await parts.links.keeper.open()
}

/** A failure in one file does not stop the others from closing. */
export async function closeFiles(parts: FeatureParts): Promise<void> {
  const { disk, log } = parts.options
  const { journal, store, outbox, peerRecords, hints, hours } = parts.files
  const awaitClose = (what: string, closing: Promise<void>): Promise<void> =>
    closing.catch((error: unknown) => {
      log.error(`app: closing the ${what}: ${error instanceof Error ? error.message : error}`)
    })
  await peerRecords.close()
  await hints.close()
  await hours.close()
  await parts.files.confirmedFile.close()
  await parts.chosenVoters.close()
  await parts.unmet.close()
  await parts.memberReports.close()
  await Promise.all([
    parts.renames.log.settled(),
    parts.keptNotes.settled(),
    parts.links.keeper.settled(),
  ])
  const history = awaitClose('history', parts.history.close(storeCloseMs))
  await Promise.all([
    history.then(() => awaitClose('state', parts.saver.close(stateCloseMs))),
    awaitClose('outbox', outbox.close()),
    awaitClose('notes', store.close(storeCloseMs)),
    awaitClose('search cache', parts.derived.close()),
    awaitClose('text of PDFs', parts.pdfs.close()),
    awaitClose('journal', journal.close()),
  ])
  await awaitClose('mark of the outbox', markUnsent(disk, outbox.sizes().commands))
}
