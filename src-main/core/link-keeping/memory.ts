/** What this device remembers for its links, and the file that holds it. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { StoredList } from '../notes/stored-list.ts'
import {
  meaningsFile,
  type NameChange,
  type NoteNameChange,
  type StoredItem,
  type UnwrittenPin,
} from './meanings-file.ts'
import type { KeepingPorts } from './ports.ts'
import type { Target } from './targets.ts'
import { Timeline } from './timeline.ts'

export class Memory {
  /** This device's changes of names, oldest first, until they are committed and the links that they concern are seen to. */
  readonly changes = new Set<NameChange>()
  /** Pins that are not in their notes: those of a note in Trash, which is never written, and those that a join or the mirror has given. */
  readonly unwrittenPins = new Map<NoteId, readonly UnwrittenPin[]>()
  /** The targets that Activity has said are missed, by the note with the link. */
  readonly reported = new Map<NoteId, readonly Target[]>()
  readonly #ports: KeepingPorts
  readonly #list: StoredList<StoredItem>
  readonly #byNote = new Map<NoteId, readonly NoteNameChange[]>()
  /** The changes that may redirect a link. Without one of them, none is stored. */
  readonly #affecting = new Set<NameChange>()
  #step = 0
  #timeline: {
    readonly namesVersion: number
    readonly files: unknown
    readonly value: Timeline
  } | null = null
  /** The save that has not begun yet. */
  #nextSave: Promise<boolean> | null = null

  constructor(ports: KeepingPorts) {
    this.#ports = ports
    this.#list = new StoredList(ports, meaningsFile)
  }

  async open(): Promise<void> {
    await this.#list.open()
    for (const item of this.#list.items) {
      if (item.kind === 'pins') this.unwrittenPins.set(item.id, item.pins)
      else if (item.kind === 'reported') this.reported.set(item.id, item.targets)
      else this.add({ ...item }, true)
    }
  }

  nextStep(): number {
    return ++this.#step
  }

  add(change: NameChange, mayAffect: boolean): void {
    this.changes.add(change)
    if (mayAffect) this.#affecting.add(change)
    if (change.kind === 'note' && !this.changesOf(change.id).includes(change))
      this.#byNote.set(change.id, [...this.changesOf(change.id), change])
    this.#step = Math.max(this.#step, change.step)
    this.#timeline = null
  }

  remove(change: NameChange): void {
    this.changes.delete(change)
    this.#affecting.delete(change)
    this.#timeline = null
    if (change.kind === 'file') return
    const left = this.changesOf(change.id).filter((each) => each !== change)
    if (left.length > 0) this.#byNote.set(change.id, left)
    else this.#byNote.delete(change.id)
  }

  changesOf(id: NoteId): readonly NoteNameChange[] {
    return this.#byNote.get(id) ?? []
  }

  /** The step at which this device has created the note, while that is remembered. */
  creationOf(id: NoteId): number | undefined {
    const [first] = this.changesOf(id)
    return first?.before === null ? first.step : undefined
  }

  /** Of the present names and the remembered changes. */
  get timeline(): Timeline {
    const { namesVersion } = this.#ports.index
    const files = this.#ports.attachments.names
    if (this.#timeline?.namesVersion !== namesVersion || this.#timeline.files !== files)
      this.#timeline = { namesVersion, files, value: new Timeline(this.#ports, [...this.changes]) }
    return this.#timeline.value
  }

  /** Resolves when all so far is durable. False: the disk refuses. The outbox then still has what a start needs most. */
  async save(): Promise<boolean> {
    if (this.#nextSave !== null) return this.#nextSave
    await this.#list.settled()
    if (isSameValue(this.#items(), this.#list.items)) return true
    this.#nextSave ??= this.#list.update(() => {
      this.#nextSave = null
      return this.#items()
    })
    return this.#nextSave
  }

  #items(): readonly StoredItem[] {
    return [
      ...(this.#affecting.size > 0 ? Array.from(this.changes, (change) => ({ ...change })) : []),
      ...Array.from(this.unwrittenPins, ([id, pins]) => ({ kind: 'pins', id, pins }) as const),
      ...Array.from(this.reported, ([id, targets]) => ({ kind: 'reported', id, targets }) as const),
    ]
  }

  /** Resolves when no file holds what is forgotten. False: the disk refuses. */
  async eraseForgotten(): Promise<boolean> {
    await this.#list.removeUnfinished()
    return this.save()
  }

  /** Resolves when no write is under way. */
  settled(): Promise<void> {
    return this.#list.settled()
  }
}
