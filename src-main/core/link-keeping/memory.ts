/** What this device remembers for its links, and the file that holds it: its own changes of names, and the targets that it keeps. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { StoredList } from '../notes/stored-list.ts'
import { KeptLinks } from './kept-links.ts'
import {
  meaningsFile,
  type NameChange,
  type NoteNameChange,
  type StoredItem,
} from './meanings-file.ts'
import type { KeepingPorts } from './ports.ts'

/** How far a change has been looked into. It is not stored: a start looks again. */
export interface Progress {
  /** The links that this device had when it made the change may be concerned. */
  mayAffect: boolean
  /** Something came from another device before the change was committed. */
  hasMetOthers: boolean
  /** The links that this device had were compared. */
  isCompared: boolean
  /** The change is yet to be made, or is being typed. */
  isUnderWay: boolean
}

export class Memory {
  readonly links: KeptLinks
  /** Oldest first. */
  readonly changes = new Map<NameChange, Progress>()
  readonly #list: StoredList<StoredItem>
  readonly #byNote = new Map<NoteId, NoteNameChange[]>()
  /** Those of `changes` that may affect links. A large rename asks for them at each write. */
  readonly #affecting = new Set<NameChange>()
  #step = 0
  /** The save that has not begun yet. */
  #nextSave: Promise<boolean> | null = null
  #lastSave: Promise<boolean> = Promise.resolve(true)
  #storedChanges = 0
  /** The disk has refused the last save, so the file may hold anything. */
  #isStale = false
  /** What differs from the file. */
  readonly unsaved = { links: false, changes: false }

  constructor(ports: KeepingPorts) {
    this.#list = new StoredList(ports, meaningsFile)
    this.links = new KeptLinks(ports.notes, ports.selfId, () => {
      this.unsaved.links = true
    })
  }

  async open(): Promise<void> {
    await this.#list.open()
    for (const item of this.#list.items) {
      if (item.kind === 'links') this.links.load(item.id, item.links)
      else this.add({ ...item }, { mayAffect: true, hasMetOthers: true })
      const steps = item.kind === 'links' ? item.links.map(({ kept }) => kept?.step) : [item.step]
      for (const step of steps) this.#step = Math.max(this.#step, step ?? 0)
    }
    this.#storedChanges = this.changes.size
    Object.assign(this.unsaved, { links: false, changes: false })
  }

  get isEmpty(): boolean {
    return this.changes.size + this.links.size === 0 && !this.#isStale
  }

  /** Whether a change that may redirect a link is not committed yet. */
  get isAnyWaiting(): boolean {
    for (const { index } of this.#affecting) if (index === null) return true
    return false
  }

  nextStep(): number {
    return ++this.#step
  }

  add(change: NameChange, known: Partial<Progress>): Progress {
    const unknown = { mayAffect: false, hasMetOthers: false, isCompared: false, isUnderWay: false }
    const progress = { ...unknown, ...known }
    this.changes.set(change, progress)
    if (progress.mayAffect) this.#affecting.add(change)
    if (change.kind === 'note') this.#byNote.set(change.id, [...this.changesOf(change.id), change])
    this.unsaved.changes = true
    return progress
  }

  markAffecting(change: NameChange, progress: Progress): void {
    progress.mayAffect = true
    this.#affecting.add(change)
  }

  remove(change: NameChange): void {
    this.changes.delete(change)
    this.#affecting.delete(change)
    this.unsaved.changes = this.#storedChanges + this.changes.size > 0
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

  /** Resolves when all so far is durable, or the disk has refused it. The outbox then still has what a start needs most. */
  async save(): Promise<void> {
    if (this.#nextSave === null && (this.unsaved.links || this.unsaved.changes || this.#isStale)) {
      this.#nextSave = this.#list.update(() => {
        this.#nextSave = null
        this.#storedChanges = this.changes.size
        Object.assign(this.unsaved, { links: false, changes: false })
        return [...this.changes.keys(), ...this.links.items]
      })
      this.#lastSave = this.#nextSave
    }
    this.#isStale = !(await this.#lastSave)
  }

  /** Resolves when no file holds what is forgotten. False: the disk refuses. */
  async eraseForgotten(): Promise<boolean> {
    await this.#list.removeUnfinished()
    if (this.#storedChanges > 0 || this.#isStale) await this.save()
    return !this.#isStale
  }

  /** Resolves when no write is under way. */
  settled(): Promise<void> {
    return this.#list.settled()
  }
}
