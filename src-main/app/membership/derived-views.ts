/** The views that follow the notes: a new one is one more row in `derivedViews`. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { allOf, type NoteObserver } from '../../core/notes/note-observer.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import { loadedNote } from '../../logic/replicated/state.ts'
import type { FeatureParts } from './feature-parts.ts'

export function derivedViews(member: FeatureParts): NoteObserver {
  const { machine, byIndex, attachments } = member
  const { events } = member.options
  const ofApplied = (view: AppliedView) => appliedObserver(machine, view)
  return allOf([
    // First, because another observer may ask the view.
    cacheObserver(member.view.groupings),
    attachments.dataFiles,
    ofApplied({
      changed: (note) => {
        const index = touchedAt(note)
        if (index > byIndex.indexOf(note.id)) byIndex.touch(note.id, index, note.fields)
      },
      purged: (id) => byIndex.remove(id),
      reset: () => byIndex.reset(machine.state.notes.values()),
    }),
    ofApplied({
      changed: (note) => attachments.onNoteApplied(note),
      purged: (id) => attachments.links.onPurged(id),
      reset: () => {
        attachments.links.reset()
        attachments.onStateReplaced()
      },
    }),
    cacheObserver({
      changed: (id) => member.forgetter.check(machine.state.notes.get(id)),
      replaced: () => member.forgetter.checkAll(),
    }),
    cacheObserver({
      changed: (id) => member.displacementMarker.check(machine.state.notes.get(id)),
      replaced: () => member.displacementMarker.checkAll(),
    }),
    member.derived,
    member.links.index,
    member.links.keeper,
    member.links.lateHeadings,
    cacheObserver({ changed: () => member.pdfs.postpone(), replaced: () => undefined }),
    cacheObserver(member.view.searchIndex),
    cacheObserver({
      changed: (id) => events.notes([id]),
      replaced: () => events.notes(machine.state.notes.keys()),
    }),
  ])
}

/** All notes. Only valid right after the state was replaced, when every text is in memory. */
export function loadedNotes({ state }: StateMachine): readonly Note[] {
  return Array.from(state.notes.values(), asLoaded)
}

/** A view of the group's copy alone, without pending edits. */
interface AppliedView extends Omit<NoteObserver, 'changed'> {
  changed(note: Note): unknown
}

function appliedObserver(machine: StateMachine, view: AppliedView): NoteObserver {
  return {
    ...view,
    changed: (id, layer) => {
      const note = layer === 'applied' ? loadedNote(machine.state, id) : undefined
      if (note !== undefined) view.changed(note)
    },
  }
}

/** For a cache that looks a note up again, and then finds out that it is gone. */
function cacheObserver(cache: { changed(id: NoteId): void; replaced(): void }): NoteObserver {
  const changed = (id: NoteId) => cache.changed(id)
  return { changed, purged: changed, reset: () => cache.replaced() }
}
