import { applyNote } from '../../../src-main/logic/replicated/apply.ts'
import { loadedNote, type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { History } from '../../../src-main/storage/history-files/history.ts'
import { completeName, readHistory } from '../../../src-main/storage/history-files/history-file.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { at, create, noteId, one } from '../../logic/replicated/commands.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

export { completeName, noteId, readHistory }

/** Edits one note, remembers every text that it had, and reports its commands to histories. */
export class Author {
  readonly state: NotesState = newState()
  readonly texts: string[] = ['']
  readonly #seqs = { [one]: 0 }
  readonly #term: number
  index = 0

  constructor(term = 1) {
    this.#term = term
  }

  get note(): Note {
    const note = loadedNote(this.state, noteId)
    if (note === undefined) throw new Error('no note')
    return note
  }

  /** One more command; told to those who listen. */
  do(command: NoteCommand, ...listening: readonly History[]): void {
    const position = { index: ++this.index, term: this.#term }
    const { result, note, change } = applyNote(this.state, command, position)
    if (result.kind !== 'applied') throw new Error(JSON.stringify(result))
    if (note === null) {
      for (const history of listening) history.onPurged(noteId)
      return
    }
    if (note.rev === this.texts.length) this.texts.push(note.body)
    for (const history of listening) history.onApplied({ command, note, change }, position)
  }

  seq(): number {
    this.#seqs[one] = (this.#seqs[one] ?? 0) + 1
    return this.#seqs[one] as number
  }

  begin(body: string, ...listening: readonly History[]): this {
    this.do(create({ seq: this.seq(), body }), ...listening)
    return this
  }

  /** Replaces a range of the text as it is. */
  edit(from: number, to: number, text: string, ...listening: readonly History[]): this {
    const { rev, body } = this.note
    const changes = replacing(body.length, from, to, text)
    const header = { noteId, client: one, seq: this.seq(), at }
    this.do({ kind: 'note.change', ...header, base: rev, changes }, ...listening)
    return this
  }

  /** Has every version before this one forgotten. */
  forget(before: number, ...listening: readonly History[]): this {
    const text = textHash(this.texts[before] as string)
    const header = { noteId, client: one, seq: this.seq(), at }
    this.do({ kind: 'note.forget', ...header, before, text }, ...listening)
    return this
  }

  title(title: string, ...listening: readonly History[]): this {
    this.do(
      { kind: 'note.title', noteId, client: one, seq: this.seq(), at, title, before: null },
      ...listening,
    )
    return this
  }
}

/** Creates a note for each text, at the log indexes from `first` on. */
export function createAll(history: History, bodies: readonly string[], first: number): Note[] {
  return bodies.map((body, n) => {
    const position = { index: first + n, term: 1 }
    const command = create({ noteId: String(position.index).padStart(32, '0'), seq: 1, body })
    const { note, change } = applyNote(newState(), command, position)
    if (note === null) throw new Error('no note')
    history.onApplied({ command, note, change }, position)
    return note
  })
}

/** Time passes where somebody waits for it: `after(0)` is the next turn. */
class TurningClock extends ManualClock {
  override after(ms: number, call: () => void): () => void {
    if (ms > 0) return super.after(ms, call)
    const timer = setImmediate(call)
    return () => clearImmediate(timer)
  }
}

export function openHistory(disk: Disk, notes: Iterable<Note> = [], offload = noOffload) {
  const failures: unknown[] = []
  const clock = new TurningClock()
  const history = new History(disk, {
    clock,
    dir: 'history',
    offload,
    failed: (e) => failures.push(e),
  })
  history.begin(notes)
  return { history, clock, failures }
}
