import type { Applied } from '../../../src-shared/notes/replicated/apply-entry.ts'
import type { LogPlace } from '../../../src-shared/notes/replicated/chain.ts'
import { isDifference } from '../../cluster/failure.ts'
import { snapshotLookMs } from '../../history/history-fetcher.ts'
import type { MachineEvents } from '../../state/machine.ts'
import type { Inside } from './context.ts'
import { awakeNotes } from './derived-views.ts'
import type { Member } from './membership.ts'

/** Passes applied entries on to documents, history, store and the derived views. Every handler must be quick. */
export function machineEvents(member: Member, inside: Inside): MachineEvents {
  const { machine } = member
  const { events, log } = inside.options
  const allNotesChanged = () => events.notes(machine.state.notes.keys())
  return {
    applied: (applied, at) => tellOf(applied, at, member, inside),
    settled: () => {
      member.documents.settle()
      member.renames.lateArrivals.tick()
      member.conditions.check()
    },
    members: (change, confState) => {
      inside.membersChanged(change.removed, confState)
      // Each note's badge shows the number of devices.
      if (change.added.length + change.removed.length > 0) allNotesChanged()
    },
    restored: (metadata) => {
      const notes = awakeNotes(machine)
      inside.views().reset()
      member.history.replaced(notes)
      member.fetcher.lookIn(snapshotLookMs)
      member.attachments.rescueAll()
      member.renames.lateArrivals.restored()
      member.documents.restored(isDifference(member.trouble))
      inside.repair().restored(metadata.index)
      member.network.membersChanged()
      inside.files.store.reconcile(notes, metadata.index)
      inside.membersChanged([], metadata.confState)
    },
    outdated: (version, index) => {
      log.error(`app: entry ${index} has format ${version}: an update is needed`)
      inside.health.outdated()
      events.status()
    },
  }
}

function tellOf(applied: Applied, at: LogPlace, member: Member, inside: Inside): void {
  const { events } = inside.options
  const { outbox, store } = inside.files
  const { attachments, documents, history } = member
  outbox.applied({ index: at.index, term: at.term, reporterTerm: member.replica.term })
  documents.applied(applied)
  if (applied.kind === 'device') events.status()
  if (applied.kind === 'files') attachments.applied(applied.result)
  if (applied.kind !== 'note' || applied.result.kind !== 'applied') return
  const { command, note, change } = applied
  const { noteId } = command
  member.renames.lateArrivals.applied(command, at.index)
  if (note === null) {
    history.gone(noteId)
    if (inside.isStoreBased()) store.gone(noteId, at.index)
    inside.views().purged(noteId)
  } else {
    history.applied({ command, note, change }, at)
    if (inside.isStoreBased()) store.reflect(note)
    inside.views().changed(noteId, 'applied')
  }
  events.applied(noteId, note?.rev ?? applied.result.rev)
}
