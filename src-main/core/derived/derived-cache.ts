import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { Backlog } from './backlog.ts'
import { type DerivedText, deriveText, type TextFacts } from './derive-text.ts'
import { FreshTexts } from './fresh-texts.ts'
import { type KeyedText, NoteTexts, type NoteTextsPorts, readAheadMax } from './note-texts.ts'
import { buildSegment, type DerivedNote, type Segment, segmentNotesMax } from './segment.ts'
import { SegmentFiles } from './segment-files.ts'
import { SegmentSet, slotAt } from './segment-set.ts'

/** Changed notes are read when none has changed for this long, so that it delays neither a start nor typing. In ms. */
export const deriveQuietMs = 1_500
/** If the changes do not stop, it waits this long at most. */
export const deriveWaitMsMax = 20_000
/** A purged note leaves the files after this long, whatever else goes on. Purges within it share one rewrite. */
export const eraseMs = 1_000
/** After a disk failure the files are written again after this long. */
export const retryMs = 30_000
/** Short, because a search that arrives meanwhile waits for the slice. */
const sliceMs = 4
/** A parse takes about 0.5 ms for 1,000 units, far more than other work on a text, so it goes to a thread that much sooner. */
export const parseWeight = 8
/** Steps of building a segment are short: reading the clock costs as much as one. */
const stepsPerClockCheck = 16

export interface DerivedCachePorts extends NoteTextsPorts {
  readonly disk: Disk
  readonly dir: string
  readonly clock: Clock
  readonly offload: Offload
  /** The backlog's `roughSize` has changed. */
  progressed(): void
  /** Nothing is lost by it. */
  failed(error: unknown): void
}

export interface DerivedListener {
  /** These notes have another place now, or none. */
  moved(ids: readonly NoteId[]): void
  /** The background has nothing left to do. */
  idle(): void
}

/** Caches the data derived from each note's text. It is loaded from disk once, updated in idle time, and stored. See README.md. */
export class DerivedCache {
  readonly texts: NoteTexts
  readonly segments: SegmentSet
  readonly backlog: Backlog
  readonly #ports: DerivedCachePorts
  readonly #files: SegmentFiles
  readonly #timer: QuietTimer
  #listener: DerivedListener | null = null
  readonly #fresh: FreshTexts
  /** Long texts that a thread is working on, by key. */
  readonly #running = new Map<string, Promise<DerivedText>>()
  /** False: any note may have changed. */
  #isBacklogKnown = false
  /** Changes since the segments were last looked through; infinite if one may hold something that must go. */
  #unchecked = Number.POSITIVE_INFINITY
  /** Of the notes that have forgotten old versions, as last seen. */
  readonly #historyStarts = new Map<NoteId, number>()
  #loading: Promise<void> | null = null
  #isLoaded = false
  readonly #lock = new Lock()
  #storeTimer: { readonly ms: number; cancel(): void } | null = null
  #isFailing = false
  #isStarted = false
  #isClosed = false

  constructor(ports: DerivedCachePorts) {
    this.#ports = ports
    this.texts = new NoteTexts(ports)
    this.segments = new SegmentSet(ports.notes)
    this.backlog = new Backlog(ports.progressed)
    this.#fresh = new FreshTexts(ports)
    this.#files = new SegmentFiles(ports.disk, ports.dir)
    const times = { quietMs: deriveQuietMs, waitMsMax: deriveWaitMsMax }
    this.#timer = new QuietTimer(ports.clock, times, () => this.update().catch(ports.failed))
  }

  subscribe(listener: DerivedListener): void {
    this.#listener = listener
  }

  /** Call once the log is replayed. Until then nothing is written, and nothing is done unasked. */
  start(): void {
    this.#isStarted = true
    this.#timer.start()
    this.#storeAfter(deriveQuietMs)
  }

  /** Stores what has been derived, and derives no more. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#timer.stop()
    this.#storeTimer?.cancel()
    if (this.#loading !== null || this.#storeTimer?.ms === eraseMs) await this.#store()
  }

  changed(id: NoteId): void {
    // What a start replays is mostly in the files.
    if (this.#isStarted || this.#isBacklogKnown) this.backlog.set(id, true)
    this.#unchecked++
    this.#timer.onChanged()
    const start = this.#ports.notes().get(id)?.historyStart?.rev
    if (start === undefined || start === this.#historyStarts.get(id)) return
    this.#historyStarts.set(id, start)
    this.#eraseSoon()
  }

  purged(id: NoteId): void {
    this.backlog.set(id, false)
    this.#fresh.delete(id)
    this.#eraseSoon()
  }

  /** The whole state was replaced. */
  reset(): void {
    this.#isBacklogKnown = false
    this.#timer.onChanged()
    this.#eraseSoon()
  }

  /** [Z3] without the wait. False: the disk has failed. */
  async eraseDeleted(): Promise<boolean> {
    this.#unchecked = Number.POSITIVE_INFINITY
    await this.#store()
    return !this.#isFailing
  }

  /** Reads the files, once. Null: that is done. */
  load(): Promise<void> | null {
    this.#loading ??= this.#load()
    return this.#isLoaded ? null : this.#loading
  }

  /** Of the note's present text. Null: they are not derived yet, or not loaded. */
  peekFacts(id: NoteId): TextFacts | null {
    const key = this.texts.keyOf(id)
    const found = slotAt(this.segments.lanes, this.segments.docNumberOf(id, key))
    return found?.segment.facts(found.slot) ?? this.#fresh.at(id, key)?.facts ?? null
  }

  /** Like `peekFacts`, but derives them if necessary. A promise only if that takes a disk or a thread. Null: no such note. */
  facts(id: NoteId): TextFacts | null | Promise<TextFacts | null> {
    const loading = this.load()
    if (loading !== null) return loading.then(() => this.facts(id))
    const known = this.peekFacts(id)
    if (known !== null) return known
    const text = this.texts.inMemory(id)
    if (text !== null) return this.#derive(text)
    return this.texts.read(id).then((read) => read && (this.peekFacts(id) ?? this.#derive(read)))
  }

  /** For a `TextMemo`. */
  markupOf({ id, key }: KeyedText): string | undefined {
    const found = slotAt(this.segments.lanes, this.segments.docNumberOf(id, key))
    return found?.segment.markup(found.slot) ?? this.#fresh.at(id, key)?.signed?.markup
  }

  /** Derives what is missing, in time slices, and stores it. */
  async update(): Promise<void> {
    await this.load()
    const ids = await this.#missing()
    const slice = this.#slices()
    for (let at = 0; at < ids.length && !this.#isClosed; at += readAheadMax) {
      const missing = ids.slice(at, at + readAheadMax).filter((id) => !this.#has(id))
      for await (const text of missing.length === 0 ? [] : this.texts.each(missing)) {
        if (this.#isClosed) return
        if (!this.#has(text.id)) await this.#derive(text)
        await slice()
      }
      await slice()
      await this.#timer.floodEnded()
    }
    if (this.#isClosed) return
    await this.#store()
    if (!this.#isClosed) this.#listener?.idle()
  }

  /** The changed notes that are not derived. The others leave the backlog. */
  async #missing(): Promise<readonly NoteId[]> {
    const ids = [...this.backlog.ids, ...(this.#isBacklogKnown ? [] : this.#ports.notes().keys())]
    this.#isBacklogKnown = true
    const slice = this.#slices()
    for (const id of ids) {
      this.backlog.set(id, this.texts.keyOf(id) !== null && !this.#has(id))
      await slice()
    }
    return [...this.backlog.ids]
  }

  async #load(): Promise<void> {
    for await (const segment of this.#files.read()) this.#replace([], segment)
    this.#isLoaded = true
  }

  #has(id: NoteId): boolean {
    const key = this.texts.keyOf(id)
    return this.segments.docNumberOf(id, key) >= 0 || this.#fresh.at(id, key) !== null
  }

  #derive(keyed: KeyedText): TextFacts | Promise<TextFacts> {
    const { id, key, dataKind } = keyed
    const { offload } = this.#ports
    const earlier = this.#fresh.ofPending(id, keyed.text)
    if (earlier !== null) return this.#keep(keyed, earlier)
    const text = asMarkdown(dataKind, keyed.text)
    if (text.length * parseWeight < offload.lengthMin) return this.#keep(keyed, deriveText(text))
    const job = `${id} ${key}`
    const running =
      this.#running.get(job) ??
      offload.run(deriveText, text).finally(() => this.#running.delete(job))
    this.#running.set(job, running)
    return running.then((derived) => this.#keep(keyed, derived))
  }

  #keep({ id, key, text }: KeyedText, derived: DerivedText): TextFacts {
    if (this.texts.keyOf(id) !== key) return derived.facts
    this.backlog.set(id, false)
    const isFull = this.#fresh.add({ id, key, text }, derived)
    if (isFull && !this.#isClosed) void this.#store()
    return derived.facts
  }

  #eraseSoon(): void {
    this.#unchecked = Number.POSITIVE_INFINITY
    this.#storeAfter(eraseMs)
  }

  #storeAfter(ms: number): void {
    if (
      !this.#isStarted ||
      this.#isClosed ||
      (this.#storeTimer !== null && this.#storeTimer.ms <= ms)
    )
      return
    this.#storeTimer?.cancel()
    const cancel = this.#ports.clock.after(ms, () => {
      this.#storeTimer = null
      void this.#store()
    })
    this.#storeTimer = { ms, cancel }
  }

  /** One at a time. Never rejects. */
  #store(): Promise<void> {
    return this.#lock.run(async () => {
      try {
        await this.load()
        await this.#pack()
        if (this.#isStarted) await this.#files.keepOnly(this.segments.all())
        this.#isFailing = false
      } catch (error) {
        if (!this.#isFailing) this.#ports.failed(error)
        this.#isFailing = true
        this.#storeAfter(retryMs)
      }
    })
  }

  /** Rewrites the stale segments, and puts the fresh notes into one. */
  async #pack(): Promise<void> {
    if (this.#unchecked >= segmentNotesMax) {
      this.#unchecked = 0
      const slice = this.#slices()
      for (const segment of this.segments.all()) {
        await (this.segments.isStale(segment) ? this.#merge([segment], []) : slice())
      }
    }
    const { notes, bytes, isFull } = this.#fresh.collectCommitted((id) => this.#has(id))
    if (notes.length === 0) return
    await this.#merge(this.segments.mergeable(notes.length, bytes), notes)
    for (const { id, chain } of notes)
      if (this.#fresh.at(id, chain) !== null) this.#fresh.delete(id)
    if (isFull) await this.#pack()
  }

  async #merge(old: readonly Segment[], notes: readonly DerivedNote[]): Promise<void> {
    const building = buildSegment(
      old.map((segment) => this.segments.liveSlotsOf(segment)),
      notes,
    )
    const slice = this.#slices()
    for (let steps = 1; ; steps++) {
      const { done, value } = building.next()
      if (done) return this.#replace(old, value.parts.ids.length === 0 ? null : value)
      const waiting = steps % stepsPerClockCheck === 0 ? slice() : null
      if (waiting !== null) await waiting
    }
  }

  #replace(old: readonly Segment[], segment: Segment | null): void {
    const moved = this.segments.replace(old, segment)
    this.#listener?.moved(moved)
  }

  #slices(): Slice {
    const { clock } = this.#ports
    return timeSlices(clock, sliceMs, async () => (this.#isClosed ? undefined : sleep(clock)))
  }
}
