/** Finds out what the end of a log would do to the notes if it were committed, by applying it to a copy of the state. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type EvictedNote, isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { invert, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Entry } from '../../../consensus/raft/entry.ts'
import { isWithdrawable, type Parcel } from '../../../logic/edits/parcels/parcel.ts'
import { clockAfter } from '../../../logic/edits/parcels/runs.ts'
import { usesNames } from '../../../logic/edits/preconditions.ts'
import { conflictWithoutSides } from '../../../logic/edits/queue.ts'
import type { AppliedNote } from '../../../logic/replicated/apply.ts'
import { type Applied, applyEntry } from '../../../logic/replicated/apply-entry.ts'
import { exchangeNote, type NotesState } from '../../../logic/replicated/state.ts'
import { appliedIndexOf, encodeParcels } from '../carrying/parcel-codec.ts'
import type { OverwrittenNote } from './overwritten-file.ts'

export interface Tail {
  /** A copy of the applied state. It is changed. */
  readonly state: NotesState
  /** All stored entries that follow that state. */
  readonly entries: readonly Entry[]
  /** The index of the first one that is replaced. */
  readonly first: number
  whole(note: EvictedNote): Promise<Note>
}

/** A note before the replaced entries. */
interface Start {
  readonly start: string
  readonly rev: number
}

/** Leaves out the commands that would be rejected, and the notes that these entries delete permanently. */
export async function editsIn(tail: Tail): Promise<OverwrittenNote[]> {
  const index = tail.first - 1
  const notes = new Map<NoteId, Start & { readonly parcels: Parcel[] }>()
  const entries = tail.entries.filter(({ type }) => type === 'EntryNormal')
  for (const entry of entries) if (entry.index <= index) await applyLoaded(tail, entry)
  const shared = new Map(tail.state.notes)
  for (const entry of entries.filter((each) => each.index > index)) {
    const applied = await applyLoaded(tail, entry)
    for (const step of applied.kind === 'bundle' ? applied.steps() : [applied]) {
      if (step.kind !== 'note' || step.result.kind !== 'applied') continue
      const { command, note, change } = step
      if (note === null) notes.delete(command.noteId)
      if (note === null || isWithdrawable(command)) continue
      const edits = notes.get(note.id) ?? { ...startOf(command, note, change), parcels: [] }
      const clock = clockAfter(edits.parcels, command.client, 'last-run')
      edits.parcels.push({ command: withSharedPositions(command, index, edits.rev), clock })
      notes.set(note.id, edits)
    }
  }
  return Array.from(notes, ([id, list]) => {
    // If the group completes a bundle that began in the shared entries, its first commands get indices among those.
    const noteIndex = appliedIndexOf(shared.get(id) ?? null)
    return { id, index: noteIndex, start: list.start, parcels: encodeParcels(list) }
  })
}

async function applyLoaded({ state, whole }: Tail, entry: Entry): Promise<Applied> {
  for (;;) {
    const applied = applyEntry(state, entry.data, entry)
    if (applied.kind !== 'evicted') return applied
    for (const id of [applied.noteId, ...(applied.others ?? [])]) {
      const note = state.notes.get(id)
      if (note !== undefined && !isLoaded(note)) exchangeNote(state, await whole(note))
    }
  }
}

function startOf({ kind }: NoteCommand, after: Note, change: AppliedNote['change']): Start {
  if (kind === 'note.create') return { start: '', rev: 0 }
  if (change === null) return { start: after.body, rev: after.rev }
  return { start: splice(after.body, invert(change.changes, change.removed)), rev: after.rev - 1 }
}

/** Indices after `index` and revisions after `rev` mean something else in the log that replaces this one. */
function withSharedPositions(command: NoteCommand, index: number, rev: number): NoteCommand {
  if (usesNames(command)) return { ...command, seen: index }
  if (command.kind !== 'note.change') return command
  const { resolves, receipt, ...change } = command
  return {
    ...change,
    ...(resolves && resolves.receipt <= index && { resolves }),
    ...(receipt && { receipt: receipt.over[1] <= rev ? receipt : conflictWithoutSides(1) }),
  }
}
