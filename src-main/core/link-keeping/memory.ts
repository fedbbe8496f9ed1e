/** What this device remembers for its links, and the file that holds it. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { StoredList } from '../notes/stored-list.ts'
import { Baseline } from './baseline.ts'
import { meaningsFile, type NameChange, type NamedNote, type StoredItem } from './meanings-file.ts'
import { hasPins, NotePins, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { mirroredAt, type Target } from './targets.ts'

/** A start checks the pins of the notes that this many of the last entries have changed. The run before may not have got to them. */
export const recheckedEntries = 200

export class Memory {
  /** Oldest first. A round begins a new one, and so does the end of a batch. */
  readonly baselines: Baseline[] = []
  /** Pins that are not in their notes: those of a note in Trash, which no round writes, and those that a join or the mirror has given. */
  readonly unwrittenPins = new Map<NoteId, readonly Pin[]>()
  /** The targets that Activity has said are missed, by the note with the link. */
  readonly reported = new Map<NoteId, readonly Target[]>()
  /** The notes whose pins are still to be compared with their links. */
  readonly due = new Set<NoteId>()
  /** The notes with a link that may have got its target in the last round. They get pins if their text is still unsent in the next. */
  readonly unsent = new Set<NoteId>()
  /** The note in whose properties the last key was typed. It keeps its baseline, because half of an alias is no name. */
  typing: NoteId | null = null
  /** The repairs are recorded for this connection, so that its undo takes them back. */
  repairsFor: AssistantConnection | undefined
  readonly ports: KeepingPorts
  readonly file: StoredList<StoredItem>
  /** The save that has not begun yet. */
  #nextSave: Promise<boolean> | null = null

  constructor(ports: KeepingPorts) {
    this.ports = ports
    this.file = new StoredList(ports, meaningsFile)
  }

  /** Reads the pins and the reports, but starts no repair. */
  async read(): Promise<void> {
    await this.file.open()
    for (const item of this.file.items) {
      if (item.kind === 'pins') this.unwrittenPins.set(item.id, item.pins)
      if (item.kind === 'reported') this.reported.set(item.id, item.targets)
    }
  }

  async open(): Promise<void> {
    await this.read()
    this.begin(this.file.items.filter((item) => item.kind === 'note' || item.kind === 'file'))
    this.begin()
    const { index, state } = this.ports.machine
    for (const note of state.notes.values())
      if (note.index > index - recheckedEntries && hasPins(note.fields)) this.due.add(note.id)
  }

  begin(changes?: readonly NameChange[]): void {
    this.baselines.push(new Baseline(this.ports, changes))
  }

  /** Call before a note changes. Only the first call after a baseline counts. Null: the note is new. Undefined: its names are not known. */
  remember(id: NoteId, before: NamedNote | null | undefined): void {
    for (const { view } of this.baselines)
      if (before !== undefined && !view.notes.has(id)) view.set(id, before)
  }

  get hasOwnChanges(): boolean {
    return this.baselines.some(({ ownChanges }) => ownChanges.size > 0)
  }

  /** Stores the note's names at the baseline. Its change gets into the outbox only after them, so that no kill loses the baseline. */
  addNote(id: NoteId, before: NamedNote | null): void {
    this.remember(id, before)
    const baseline = this.baselines.at(-1)
    if (baseline === undefined || baseline.ownChanges.has(id)) return
    const names = deepCopy(baseline.view.notes.get(id) ?? null)
    baseline.ownChanges.set(id, {
      kind: 'note',
      id,
      before: names,
      seen: this.ports.machine.index,
    })
    this.ports.outbox.putAfter(this.save())
  }

  /** The same for a content that gets another's name. Resolves when that is stored. */
  addFile(hash: string): Promise<unknown> {
    const seen = this.ports.machine.index
    this.baselines.at(-1)?.ownChanges.set(hash, { kind: 'file', hash, seen })
    return this.save()
  }

  addPins(id: NoteId, pins: readonly Pin[]): void {
    this.unwrittenPins.set(id, [...pins, ...(this.unwrittenPins.get(id) ?? [])])
  }

  dropPins(id: NoteId, pins: readonly Pin[]): void {
    const left = this.unwrittenPins.get(id)?.filter((pin) => !pins.includes(pin)) ?? []
    if (left.length > 0) this.unwrittenPins.set(id, left)
    else this.unwrittenPins.delete(id)
  }

  /** Gives the pins that wait for a file of the mirror the note that it has become. */
  resolveAwaited(): void {
    const resolved = ({ awaited, ...pin }: Pin): Pin => {
      const target = awaited && mirroredAt(this.ports, awaited)
      return target ? { ...pin, target } : { ...pin, awaited }
    }
    for (const [id, pins] of this.unwrittenPins)
      if (pins.some(({ awaited }) => awaited)) this.unwrittenPins.set(id, pins.map(resolved))
  }

  pinsOf(id: NoteId, fields = this.ports.notes.note(id)?.fields ?? {}): NotePins {
    return new NotePins(fields, this.ports.selfId, this.unwrittenPins.get(id))
  }

  /** Resolves when all so far is durable. False: the disk refuses. */
  async save(): Promise<boolean> {
    if (this.#nextSave === null) await this.file.settled()
    if (this.#nextSave === null && isSameValue(this.#items(), this.file.items)) return true
    this.#nextSave ??= this.file.update(() => {
      this.#nextSave = null
      return this.#items()
    })
    return this.#nextSave
  }

  #items(): readonly StoredItem[] {
    return [
      ...this.baselines.flatMap(({ ownChanges }) => [...ownChanges.values()]),
      ...Array.from(this.unwrittenPins, ([id, pins]) => ({ kind: 'pins', id, pins }) as const),
      ...Array.from(this.reported, ([id, targets]) => ({ kind: 'reported', id, targets }) as const),
    ]
  }
}
