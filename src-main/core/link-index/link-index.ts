/**
 * What this device knows about names, links, inline tags and open tasks. It keeps no text, and is filled from `DerivedCache`. A change
 * only marks its note as dirty. Dirty notes are read in idle time, or before a query is answered.
 */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import type { LinksChanged } from '../../../src-shared/ipc/links.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { keysOf, linkKey, NameTable } from '../../../src-shared/links/name-table.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { type NoteNames, namesOf } from '../../../src-shared/links/note-names.ts'
import { noTextNames, type TextNames } from '../../../src-shared/links/text-names.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import type { TextFacts } from '../derived/derive-text.ts'
import type { NoteObserver } from '../notes/note-observer.ts'
import { Groupings } from '../notes/reading/groupings.ts'
import type { HostPorts } from '../ports/host-ports.ts'
import { AgendaDays } from './agenda-days.ts'
import { hasSameTags, type IndexedText, infoIn } from './compact-info.ts'
import { DataLinks, type DataLinksPorts } from './data-links.ts'
import { Linkers } from './linkers.ts'
import { factsToIndex, type NoteReader, type ReadNote } from './note-reader.ts'
import { type TaskOutline, taskOutlineOf } from './task-outline.ts'
import { UnreadLinks, unreadScannedMax } from './unread-links.ts'
import { sliceMs, WorkQueue } from './work-queue.ts'

/** The first reading waits this long, so that the list is drawn before. In ms. */
const startDelayMs = 1_500
/** Changes are read after this long without another, or after `busyMsMax` if they do not stop. */
const quietMs = 300
const busyMsMax = 5_000

export interface LinkIndexPorts extends DataLinksPorts, HostPorts<'clock' | 'offload'> {
  readonly notes: NoteReader
  /** The tags in the note's text, or its `cut`, have become known, or have changed. */
  retagged(id: NoteId): void
  failed(error: unknown): void
}

export interface IndexedNote {
  /** Its place in `all`. */
  readonly ordinal: number
  names: NoteNames
  /** Title, name and aliases in search form. */
  searchNames: readonly string[]
  tags: readonly string[]
  trashed: boolean
  updatedAt: string
  /** Null: not read yet. */
  text: IndexedText | null
  /** Null: it has no open task. */
  tasks: TaskOutline | null
  /** Of the texts that the aliases and `text` come from. */
  aliasStamp: number | null
  textStamp: number | null
}

const none: readonly never[] = []

export class LinkIndex implements NoteObserver {
  /** The notes outside the trash. Current after `waitForNames`. */
  readonly names = new NameTable()
  /** Those in the trash. No link finds them. */
  readonly trashedNames = new NameTable()
  readonly dataLinks: DataLinks
  /** Of what the index has read. */
  readonly groupings = new Groupings(() => this.#notes.keys())
  readonly #ports: LinkIndexPorts
  readonly #notes = new Map<NoteId, IndexedNote>()
  readonly #linkers = new Linkers()
  readonly #viewLinkers = new Linkers()
  readonly #agendaDays = new AgendaDays()
  readonly #unnamed = new WorkQueue((id) => this.#name(id))
  readonly #unread = new WorkQueue((id) => this.#read(id))
  readonly #unreadLinks: UnreadLinks
  /** Those that are being read while nobody waits. */
  readonly #slow = new Set<NoteId>()
  /** Names that stay while the first line that they come from is being typed. */
  readonly #held = new Map<NoteId, string>()
  /** Changes whenever `names` does. */
  namesVersion = 0
  readonly #listeners: ((id: NoteId | null) => void)[] = []
  #isFilled = false
  #resets = 0
  #emit: ((event: LinksChanged) => void) | null = null
  #event = { names: false, days: false, notes: new Set<NoteId>() }
  readonly #timer: QuietTimer
  #isClosed = false

  constructor(ports: LinkIndexPorts) {
    this.#ports = ports
    this.dataLinks = new DataLinks(ports)
    this.#unreadLinks = new UnreadLinks(this.#unread, ports.notes)
    this.#timer = new QuietTimer(ports.clock, { quietMs, waitMsMax: busyMsMax }, () => this.#work())
  }

  /** Starts the background work. Without it, the index works only when it is asked. */
  start(emit: (event: LinksChanged) => void): void {
    this.#emit = emit
    this.#timer.start(startDelayMs)
  }

  close(): void {
    this.#isClosed = true
    this.#timer.stop()
  }

  /** `listener` learns of each note that changes; null: any may have. */
  subscribe(listener: (id: NoteId | null) => void): void {
    this.#listeners.push(listener)
  }

  changed(id: NoteId): void {
    for (const listener of this.#listeners) listener(id)
    if (this.#emit !== null) this.#event.notes.add(id)
    if (this.#isFilled) this.#mark(id)
    this.#timer.onChanged()
  }

  purged(id: NoteId): void {
    this.#held.delete(id)
    this.changed(id)
  }

  reset(): void {
    for (const listener of this.#listeners) listener(null)
    this.#resets++
    this.#isFilled = false
    for (const [id, note] of this.#notes) {
      note.aliasStamp = note.textStamp = null
      this.#event.notes.add(id)
    }
    this.#timer.onChanged()
  }

  /** Resolves when names and aliases are current. */
  waitForNames(): Promise<void> {
    return this.#drain([this.#unnamed], () => this.#ports.offload.pause())
  }

  /** Resolves when everything is current; with `ids`, everything about these notes. */
  read(ids?: readonly NoteId[]): Promise<void> {
    return this.#drain([this.#unnamed, this.#unread], () => this.#ports.offload.pause(), { ids })
  }

  /**
   * Like `read`, but waits for no slow note unless the answer must be `complete`. Returns those that are still being read, of which
   * the index has an older text or none. Nothing may be written on the strength of it [E20].
   */
  async readAvailable(request: {
    readonly complete?: boolean | null | undefined
  }): Promise<readonly NoteId[]> {
    if (request.complete) return this.read().then(() => [])
    return this.#readQuick(() => this.#ports.offload.pause())
  }

  get(id: NoteId): Readonly<IndexedNote> | undefined {
    return this.#notes.get(id)
  }

  all(): Iterable<Readonly<IndexedNote>> {
    return this.#notes.values()
  }

  /** The notes outside the trash with a link that may mean one of these. */
  linkersOf(targets: readonly NoteNames[]): ReadonlySet<NoteId> {
    return new Set([...this.allLinkersOf(targets)].filter((id) => this.get(id)?.trashed === false))
  }

  /** The same, with those in the trash. */
  allLinkersOf(targets: readonly NoteNames[]): ReadonlySet<NoteId> {
    return this.linkersWith(this.#keysOf(targets))
  }

  #keysOf(targets: readonly NoteNames[]): ReadonlySet<string> {
    const keys = new Set(targets.flatMap((note) => [...keysOf(note)]))
    for (const { id, dataKind } of targets) {
      if (dataKind !== undefined) keys.add(linkKey(this.dataLinks.pathOf(id)))
    }
    return keys
  }

  /** The notes, in the trash or not, with a link that has one of these keys. */
  linkersWith(keys: ReadonlySet<string>): ReadonlySet<NoteId> {
    return this.#linkers.ofAny(keys)
  }

  /** The same, and those with such a name in a view spec or a query. */
  namersWith(keys: ReadonlySet<string>): ReadonlySet<NoteId> {
    return this.linkersWith(keys).union(this.#viewLinkers.ofAny(keys))
  }

  /** Whether a link or a view, also in the trash, may mean one of these. Answers at once, and errs towards true. */
  mayBeLinked(targets: readonly NoteNames[]): boolean {
    this.#fill()
    if (this.#unreadLinks.mayExist()) return true
    if (this.#linkers.isEmpty && this.#viewLinkers.isEmpty) return false
    const keys = [...this.#keysOf(targets)]
    return keys.some((key) => this.#linkers.has(key) || this.#viewLinkers.has(key))
  }

  /** Makes the names current, if that is quick. False: it takes `waitForNames`. */
  hasNames(): boolean {
    this.#fill()
    if (this.#unnamed.size > unreadScannedMax) return false
    for (const id of this.#unnamed.ids()) {
      const naming = this.#unnamed.finish(id)
      naming?.catch(this.#ports.failed)
      if (naming !== null) return false
    }
    return true
  }

  /** Whether another note, also in the trash, may have one of these names. Answers at once, and errs towards true. */
  mayShareName(note: NoteNames): boolean {
    if (!this.hasNames()) return true
    return this.names.hasNamesakeOf(note) || this.trashedNames.hasNamesakeOf(note)
  }

  /** The names that notes keep while their first line is being typed. */
  get heldNames(): ReadonlyMap<NoteId, string> {
    return this.#held
  }

  /** Keeps the note under this name until it is released with null. */
  hold(id: NoteId, name: string | null): void {
    if (name === null) this.#held.delete(id)
    else this.#held.set(id, deepCopy(name))
    this.changed(id)
  }

  #mark(id: NoteId): void {
    this.#unnamed.add(id)
    this.#unread.add(id)
    this.#unreadLinks.forget(id)
  }

  #fill(): void {
    if (this.#isFilled) return
    this.#isFilled = true
    for (const id of this.#notes.keys()) this.#mark(id)
    for (const id of this.#ports.notes.ids()) this.#mark(id)
  }

  async #readQuick(pause: () => Promise<void>): Promise<readonly NoteId[]> {
    const { notes } = this.#ports
    await notes.load()
    await this.#drain([this.#unnamed, this.#unread], pause, { skipsSlow: true })
    return [...new Set(this.#unread.ids())].filter((id) => notes.isSlow(id))
  }

  /** Starts the note's reading, which ends with an event. */
  #readAside(id: NoteId): null {
    const reading = this.#slow.has(id) ? null : this.#unread.finish(id)
    if (reading === null) return null
    this.#slow.add(id)
    void reading.catch(this.#ports.failed).then(() => {
      this.#slow.delete(id)
      this.#event.notes.add(id)
      this.#event.days = true
      this.#timer.onChanged()
    })
    return null
  }

  /** A second round takes what changed during a long first one. More would never end while somebody types. */
  async #drain(
    queues: readonly WorkQueue[],
    pause: () => Promise<void>,
    { ids, skipsSlow }: { ids?: readonly NoteId[] | undefined; skipsSlow?: boolean } = {},
  ) {
    const slice = timeSlices(this.#ports.clock, sliceMs, pause)
    for (let round = 0, resets = this.#resets; round < 2 || resets !== this.#resets; round++) {
      resets = this.#resets
      if (ids === undefined) this.#fill()
      else if (!this.#isFilled) for (const id of ids) this.#mark(id)
      for (const queue of queues) {
        for (const id of ids ?? queue.ids()) {
          const isAside = skipsSlow && queue === this.#unread && this.#ports.notes.isSlow(id)
          const waiting = (isAside ? this.#readAside(id) : queue.finish(id)) ?? slice()
          if (waiting !== null) await waiting
          if (this.#isClosed && ids === undefined) return
        }
      }
    }
  }

  /** Takes at most half of the processor's time. */
  async #work(): Promise<void> {
    const pause = () => sleep(this.#ports.clock, sliceMs).then(() => this.#timer.floodEnded())
    const { notes } = this.#event
    this.#event.notes = new Set()
    await this.#readQuick(pause).catch(this.#ports.failed)
    const { names } = this.#event
    const days = this.#agendaDays.takeChange() || this.#event.days
    this.#event.names = this.#event.days = false
    if (names || days || notes.size > 0) this.#emit?.({ names, days, notes: [...notes] })
  }

  #name(id: NoteId): Promise<void> | null {
    const note = this.#ports.notes.note(id)
    if (note === null) return this.#remove(id)
    const known = this.#notes.get(id)
    if (known?.aliasStamp === note.stamp) return this.#setNames(note, known.names)
    const inText = this.#ports.notes.textNames(id)
    if (!(inText instanceof Promise)) return this.#setNames(note, inText)
    return inText.then((loaded) => void this.#setNames(note, loaded))
  }

  #setNames(note: ReadNote, { aliases, shortNames }: TextNames): null {
    const { id, tags, trashed, updatedAt, stamp } = note
    this.groupings.changed(id)
    const title = note.text === null ? note.title : deepCopy(note.title)
    const hasNames = aliases.length + shortNames.length > 0
    const derived = namesOf(
      { ...note, title },
      hasNames ? deepCopy({ aliases, shortNames }) : noTextNames,
    )
    const name = this.#held.get(id)
    // The time goes with the name, or the note could pass its namesakes meanwhile.
    const names =
      name === undefined
        ? derived
        : { ...derived, name, since: namesOf({ ...note, title: name }).since }
    const known = this.#notes.get(id)
    if (known?.trashed === trashed && JSON.stringify(known.names) === JSON.stringify(names)) {
      Object.assign(known, { tags, updatedAt, aliasStamp: stamp })
      return null
    }
    const titleForm = searchForm(title)
    const others = [names.name, ...names.aliases]
    const searchNames = [titleForm].concat(
      others.map((each) => (each === title ? titleForm : searchForm(each))),
    )
    const text = known?.text ?? null
    this.#notes.set(id, {
      ordinal: known?.ordinal ?? this.namesVersion,
      names,
      searchNames,
      tags,
      trashed,
      updatedAt,
      text,
      tasks: known?.tasks ?? null,
      aliasStamp: stamp,
      textStamp: known?.textStamp ?? null,
    })
    const [table, other] = trashed
      ? [this.trashedNames, this.names]
      : [this.names, this.trashedNames]
    other.delete(id)
    table.set(names)
    this.namesVersion++
    this.#event.names = true
    return null
  }

  #read(id: NoteId): Promise<void> | null {
    const { notes } = this.#ports
    this.#unreadLinks.forget(id)
    const naming = this.#unnamed.finish(id)
    if (naming !== null) return naming.then(() => this.#read(id) ?? undefined)
    const stamp = notes.note(id)?.stamp
    if (stamp === undefined || this.#notes.get(id)?.textStamp === stamp) return null
    const facts = factsToIndex(notes, id)
    if (!(facts instanceof Promise)) return this.#setText(id, facts, stamp)
    const resets = this.#resets
    return facts.then(
      (read) => void this.#setText(id, read, resets === this.#resets ? stamp : null),
    )
  }

  #setText(id: NoteId, facts: TextFacts | null, stamp: number | null): null {
    const note = this.#notes.get(id)
    if (note === undefined) return null
    this.groupings.changed(id)
    const info = infoIn(facts)
    this.#agendaDays.update(id, facts)
    this.#linkers.update(id, note.text?.links ?? none, info.links)
    this.#viewLinkers.update(id, note.text?.viewLinks ?? none, info.viewLinks)
    const isRetagged = !hasSameTags(note.text, info)
    note.text = info
    note.tasks = facts?.hasOpenTasks ? taskOutlineOf(facts.tasks) : null
    note.textStamp = stamp
    if (isRetagged) this.#ports.retagged(id)
    return null
  }

  #remove(id: NoteId): null {
    this.#setText(id, null, null)
    if (!this.#notes.delete(id)) return null
    this.namesVersion++
    this.#event.names = true
    this.names.delete(id)
    this.trashedNames.delete(id)
    return null
  }
}
