/** Collects what has changed, and checks the notes whose links that may concern. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Document } from '../../logic/edits/document.ts'
import { maybeTrashedBy } from './log-commands.ts'
import type { NamedNote } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { checkNote } from './note-check.ts'
import type { OwnChanges } from './own-changes.ts'
import { hasPins } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { findSuspects } from './suspects.ts'

/** A start checks what this many of the last entries have changed, since the run before it may not have got to them. */
export const recheckedEntries = 200
/** With unwritten pins for more notes, as after a large join, only the links that miss get theirs. */
export const pinnedNotesMax = 200

export class Rounds {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #changes: OwnChanges
  readonly #repaired = new WeakSet<Document>()
  /** Since the last round, each with the names that it had then. */
  #changed = new Map<NoteId, NamedNote | null>()
  /** The notes that the next round checks in any case. */
  #due = new Set<NoteId>()
  /** The log index at the last round. Null: there has been none. */
  #index: number | null = null
  #haveFilesChanged = false
  #isReplaced = true

  constructor(ports: KeepingPorts, memory: Memory, changes: OwnChanges) {
    this.#ports = ports
    this.#memory = memory
    this.#changes = changes
  }

  isRepair(document: Document): boolean {
    return this.#repaired.has(document)
  }

  /** Call before the link index has read the change. `isForeign`: another device may have written links. */
  onChanged(id: NoteId, isForeign: boolean): void {
    const known = this.#ports.index.get(id)
    if (!this.#changed.has(id))
      this.#changed.set(id, known ? { names: known.names, trashed: known.trashed } : null)
    const isPinned = isForeign && hasPins(this.#ports.machine.state.notes.get(id)?.fields ?? {})
    if (isPinned || this.#memory.unwrittenPins.has(id)) this.#due.add(id)
  }

  onFilesChanged(): void {
    this.#haveFilesChanged = true
  }

  /** A snapshot has replaced the state. */
  onReplaced(): void {
    this.#isReplaced = true
  }

  /** Resolves to true if another round has to follow, even if nothing changes here. */
  async run(): Promise<boolean> {
    const { machine, documents, index, slices, isClosed, writeBlocker } = this.#ports
    const memory = this.#memory
    if (writeBlocker() !== null) return writeBlocker()?.kind === 'stopped'
    const since = this.#index ?? machine.index - recheckedEntries
    if (this.#isReplaced) {
      for (const note of machine.state.notes.values())
        if (note.index > since) this.onChanged(note.id, true)
      for (const { noteId } of documents.withPending()) this.#due.add(noteId)
    }
    // Only what is committed by now is certain to be among the names that this round sees.
    const committed = this.#changes.committed()
    const made = [...this.#changes.unchecked].filter((each) => !this.#changes.underWay.has(each))
    const news = {
      notes: this.#changed,
      filesAfter: this.#haveFilesChanged || this.#isReplaced ? since : null,
      changes: [...new Set([...made, ...committed])],
    }
    const due = this.#due
    this.#changed = new Map()
    this.#due = new Set()
    this.#index = machine.index
    this.#haveFilesChanged = this.#isReplaced = false
    for (const change of made) this.#changes.unchecked.delete(change)

    await index.waitForNames()
    for (const id of await findSuspects(this.#ports, memory, news)) due.add(id)
    if (news.changes.length > 0 || since < 0 || memory.changes.size === 0)
      for (const id of memory.unwrittenPins.keys()) due.add(id)
    const ports = {
      ...this.#ports,
      exempt: (document: Document) => this.#repaired.add(document),
      writesAllPins: memory.unwrittenPins.size <= pinnedNotesMax,
    }
    // A start may know less of the log to be committed than the run before it did.
    const trashed = maybeTrashedBy(ports.unapplied(), ports.selfId)
    const slice = slices()
    let isComplete = true
    for (const id of due) {
      await index.waitForNames()
      if (isClosed()) return false
      if (trashed.has(id) || !(await checkNote(ports, memory, id))) {
        this.#due.add(id)
        isComplete = false
      }
      await slice()
    }
    for (const change of isComplete ? committed : [])
      if (change.index !== null) memory.remove(change)
    await memory.save()
    return !isComplete
  }
}
