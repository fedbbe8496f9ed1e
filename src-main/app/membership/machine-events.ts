import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { isDifference } from '../../core/cluster/failure.ts'
import type { Eraser } from '../../core/erasing/eraser.ts'
import type { NoteObserver } from '../../core/notes/note-observer.ts'
import type { MachineEvents } from '../../core/state/machine.ts'
import { snapshotScanMs } from '../../features/history/history-fetcher.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { loadedNotes } from './derived-views.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'
import type { Lifecycle } from './lifecycle.ts'

/** A guest's state is neither repaired nor compared, and it has an eraser of its own. */
type Parts = FeatureParts & Partial<Pick<GroupParts, 'repair' | 'logSamples'> & { eraser: Eraser }>

/** Passes applied entries on to documents, history, store and the derived views. Every handler must be quick. */
export function machineEvents(
  member: Parts,
  lifecycle: Pick<Lifecycle, 'membersChanged'>,
  views: NoteObserver,
): MachineEvents {
  const { machine } = member
  const { events, log } = member.options
  const allNotesChanged = () => events.notes(machine.state.notes.keys())
  return {
    applied: (applied, at) => emitApplied(applied, at, member, views),
    settled: () => {
      member.documents.log.finishBatch()
      member.saver.scheduleSave()
      member.unconfirmed.check()
      member.conditions.check()
    },
    members: (change, confState) => {
      member.saver.scheduleSave()
      lifecycle.membersChanged(change.removed, confState)
      // Each note's badge shows the number of devices.
      if (change.added.length + change.removed.length > 0) allNotesChanged()
    },
    restored: (metadata) => {
      const notes = loadedNotes(machine)
      events.snapshot?.()
      member.saver.erase()
      member.eraser?.onRestored()
      views.reset()
      member.history.onReplaced(notes)
      member.fetcher.scheduleScan(snapshotScanMs)
      member.attachments.rescueAll()
      member.renames.lateTexts.check()
      member.documents.log.onRestored(isDifference(member.self.failure))
      member.repair?.onRestored(metadata.index)
      member.logSamples?.onRestored(metadata.index)
      member.network.membersChanged()
      member.files.store.reconcile(notes, metadata.index)
      lifecycle.membersChanged([], metadata.confState)
    },
    outdated: (version, index) => {
      log.error(`app: entry ${index} has format ${version}: an update is needed`)
      member.self.health.markOutdated()
      member.conditions.check() // a start waits for the replay, which ends here
      events.status()
    },
  }
}

function emitApplied(applied: Applied, at: LogPosition, member: Parts, views: NoteObserver): void {
  const { events } = member.options
  const { outbox, store } = member.files
  const { attachments, documents, history } = member
  // A bundle's command has an earlier position than the entry that applied it.
  const { index, term } = member.machine.state
  outbox.recordApplied({ index, term, reporterTerm: member.replica.term })
  // A single device has nobody to compare with.
  if (member.machine.state.members.size > 1) member.logSamples?.onApplied({ index, term })
  events.entry?.(applied, at.index)
  if (applied.kind === 'rename') member.renames.lateTexts.check()
  documents.log.onApplied(applied)
  member.eraser?.onApplied(applied)
  if (applied.kind === 'device' || applied.kind === 'rename') events.status()
  if (!member.self.isGuest) member.deletionTimes.onApplied(applied, at.index)
  if (applied.kind === 'files') attachments.onFilesApplied(applied.result)
  if (applied.kind !== 'note' || applied.result.kind !== 'applied') return
  const { command, note, change } = applied
  const { noteId } = command
  const dataKind = note === null ? member.byIndex.dataKindOf(noteId) : dataKindOf(note.fields)
  if (note === null || command.kind === 'note.forget') member.saver.erase()
  if (note === null) {
    history.onPurged(noteId)
    if (member.self.isStoreBased) store.onPurged(noteId, at.index)
    views.purged(noteId)
  } else {
    history.onApplied({ command, note, change }, at, index)
    if (member.self.isStoreBased) store.reflect(note)
    views.changed(noteId, 'applied')
  }
  events.applied(noteId, note?.rev ?? applied.result.rev, dataKind)
}
