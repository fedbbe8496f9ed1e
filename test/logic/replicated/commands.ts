import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { loadedNote, type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type {
  ChangeNote,
  CreateNote,
  NoteCommand,
  SetField,
} from '../../../src-shared/notes/replicated/command.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'

export const noteId = 'a'.repeat(32)
export const one = '1001'
export const two = '1002'
export const at = '2026-11-20T10:00:00.000Z'

/** The origin of a note whose imported text is "hello". */
export function originAt(path: string, bom = false): Origin {
  return { path, bom, imported: { source: '', text: textHash('hello'), rev: 1 } }
}

export function create(overrides: Partial<CreateNote> = {}): CreateNote {
  const metadata = { title: null, body: 'hello', tags: [], fields: {}, origin: null }
  return { kind: 'note.create', noteId, client: one, seq: 1, at, ...metadata, ...overrides }
}

export function change(overrides: Partial<ChangeNote> = {}): ChangeNote {
  return {
    kind: 'note.change',
    noteId,
    client: one,
    seq: 2,
    at,
    base: 1,
    changes: [5, [0, ' world']],
    ...overrides,
  }
}

/** A command without a text. */
export function command<K extends NoteCommand['kind']>(
  kind: K,
  rest: Omit<Extract<NoteCommand, { kind: K }>, 'kind' | 'noteId' | 'client' | 'at'> & {
    readonly client?: string
  },
): Extract<NoteCommand, { kind: K }> {
  return { kind, noteId, client: one, at, ...rest } as unknown as Extract<NoteCommand, { kind: K }>
}

/** A command that sets a field; null unsets it. */
export function setting(
  field: string,
  value: SetField['value'],
  rest: { readonly seq: number; readonly client?: string },
): SetField {
  return command('note.set', { ...rest, field, value, merge: 'last' })
}

/** A machine that applies commands one after the other, counting the log. */
export class Log {
  readonly state: NotesState = newState()
  index = 0

  apply(command: NoteCommand) {
    return applyNote(this.state, command, { index: ++this.index, term: 1 })
  }

  get note() {
    const note = loadedNote(this.state, noteId)
    if (note === undefined) throw new Error('no note')
    return note
  }
}

/** The commands that take the note of `create` through these texts. */
export function versions(...texts: string[]): ChangeNote[] {
  return texts.map((text, at) =>
    change({ seq: at + 2, base: at + 1, changes: diff(texts[at - 1] ?? 'hello', text) }),
  )
}
