/** A note's names and text at an earlier log index, from its history. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { stateAt, stateOf, textIn } from '../notes/reading/note-state.ts'
import type { NamedNote } from './meanings-file.ts'
import { namedStateOf } from './name-changes.ts'
import type { KeepingPorts } from './ports.ts'

/** Null: the note did not exist. */
export type PastNote = { readonly named: NamedNote; readonly markdown: string } | null

/** `index` is before the note's last command. Undefined: its history does not tell. */
export async function noteAt(
  { machine, frames }: Pick<KeepingPorts, 'machine' | 'frames'>,
  id: NoteId,
  index: number,
): Promise<PastNote | undefined> {
  const history = await frames(id)
  const note = machine.state.notes.get(id)
  if (note === undefined) return null
  const state = stateAt(history, stateOf(note), index, new Set())
  if (state === null) return null
  const text = state.history === undefined ? textIn(history, state.rev) : null
  if (text === null) return undefined
  return { named: namedStateOf(state, text), markdown: asMarkdown(dataKindOf(state.fields), text) }
}
