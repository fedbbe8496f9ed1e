import {
  type Applied,
  applyEntry,
  applyMembers,
} from '../../../src-main/logic/replicated/apply-entry.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { type NotesState, newState } from '../../../src-main/logic/replicated/state.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'

type Entry = Uint8Array | { readonly added: string[]; readonly removed: string[] }

/** The committed log. Raft is not simulated here: whatever is appended is committed. */
export class GroupLog {
  readonly #entries: Entry[] = []
  readonly state: NotesState = newState()
  readonly commands: { readonly index: number; readonly command: NoteCommand }[] = []
  /** Notes that have or had a conflict to review. */
  readonly conflicted = new Set<string>()
  /** Text changes that were applied although one with their time had been. */
  readonly repeated: NoteCommand[] = []
  /** 2: purges reach the log as earlier releases have stored them, so their tombstones keep no seqs. */
  purgeFormat = 4
  readonly #times = new Set<string>()

  get length(): number {
    return this.#entries.length
  }

  append(entry: Entry): void {
    const isPurge = entry instanceof Uint8Array && entry[0] === 4
    const index = this.#entries.push(isPurge ? entry.with(0, this.purgeFormat) : entry)
    for (const applied of this.applyTo(this.state, index)) this.#record(applied, index)
  }

  #record(applied: Applied, index: number): void {
    if (applied.kind === 'newer' || applied.kind === 'malformed') throw new Error(applied.kind)
    if (applied.kind !== 'note' || applied.result.kind !== 'applied') return
    const { command, note } = applied
    this.commands.push({ index, command })
    if (note?.conflicts.some(({ kind }) => kind === 'text')) this.conflicted.add(note.id)
    // Rescued notes take the time of the first edit that they keep.
    if (command.kind !== 'note.change' || !/^(\d+f+|a+|b+|d+|e+)$/.test(command.noteId)) return
    const time = `${command.noteId} ${command.at}`
    if (this.#times.has(time)) this.repeated.push(command)
    this.#times.add(time)
  }

  /** Returns what the state machine reports: for a bundle, each of its commands. */
  applyTo(state: NotesState, index: number): readonly Applied[] {
    const entry = this.#entries[index - 1] as Entry
    if (entry instanceof Uint8Array) {
      const applied = applyEntry(state, entry, { index, term: 1 })
      return applied.kind === 'bundle' ? [...applied.steps()] : [applied]
    }
    const [id = ''] = [...entry.added, ...entry.removed]
    const context = { id, name: null, addresses: null, pin: null, by: id, reads: commandVersion }
    applyMembers(state, { ...entry, kept: [] }, context, index)
    return [{ kind: 'empty' }]
  }

  stateAt(index: number): NotesState {
    const state = newState()
    for (let at = 1; at <= index; at++) this.applyTo(state, at)
    return state
  }

  historyOf(noteId: string, upTo: number): NoteCommand[] {
    return this.commands
      .filter(({ index, command }) => index <= upTo && command.noteId === noteId)
      .map(({ command }) => command)
  }
}
