/** [E39] Sees to it that a link opens what it opened. It pins the links that this device writes, and starts the rounds; see README.md. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { Document } from '../../logic/edits/document.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import type { NoteObserver } from '../notes/note-observer.ts'
import type { NoteChange } from '../notes/writes/recorder.ts'
import { mayChangeLinks, type Site, sitesIn } from './anchors.ts'
import { type Handover, handOver, type Renamed, takeOver } from './handover.ts'
import type { Meaning } from './meanings.ts'
import { Memory } from './memory.ts'
import { isNameChange, namedNoteOf } from './name-changes.ts'
import { type Author, OwnChanges } from './own-changes.ts'
import { type TextWrite, withNewPins } from './pinning.ts'
import { NotePins } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { Rounds } from './rounds.ts'
import { targetOf } from './targets.ts'

/** A round begins after this long without a change, or after `waitMsMax` if they do not stop. */
const roundTimes = { quietMs: 300, waitMsMax: 5_000 }
/** A round that could not finish is repeated after twice the last pause, up to this. */
const retryMsMax = 60_000
/** The links that are typed into a longer note get their pins at the next pause, so that no key waits for a parse. */
export const pinnedAtOnceLengthMax = 20_000

export interface DeclaredLink extends Site {
  readonly meaning?: Meaning
  /** In place of a meaning: the path of a file in the mirror that is about to become a note. */
  readonly awaited?: string
}

interface Batch {
  readonly step: number
  /** As they were when it began. */
  readonly files: FileNames
}

export class LinkKeeper implements NoteObserver {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #changes: OwnChanges
  readonly #rounds: Rounds
  readonly #timer: QuietTimer
  readonly #batches = new Set<Batch>()
  /** The first write of each note whose links get their pins in the next round. */
  readonly #unpinned = new Map<NoteId, TextWrite>()
  /** The keys that a window has typed into one note since anything else happened. */
  #typed: NoteChange | null = null
  #job: { readonly id: string; readonly step: number } | null = null
  #state: 'new' | 'open' | 'started' = 'new'
  #nextRound: Promise<void> | null = null
  #retryMs = roundTimes.quietMs
  #cancelRetry: () => void = () => undefined

  constructor(ports: KeepingPorts) {
    this.#ports = ports
    this.#memory = new Memory(ports)
    this.#changes = new OwnChanges(ports, this.#memory)
    this.#rounds = new Rounds(ports, this.#memory, this.#changes)
    this.#timer = new QuietTimer(ports.clock, roundTimes, () => this.#runRound())
  }

  /** Call when the pending edits are resumed. */
  async open(): Promise<void> {
    await this.#memory.open()
    this.#state = 'open'
    this.#changes.resume()
  }

  /** Repairs begin once the membership is the device's own. */
  start(): void {
    this.#state = 'started'
    this.#timer.start()
  }

  /** Resolves when what is known is stored. Call before the membership counts as closed. */
  async close(): Promise<void> {
    this.#timer.stop()
    this.#cancelRetry()
    if (this.#state === 'new') return
    this.#state = 'open'
    this.#takeTyped()
    await this.#memory.save()
  }

  settled(): Promise<void> {
    return this.#memory.settled()
  }

  /** A change holds a note's former names. This forgets the committed ones without waiting for a pause. False: the disk refuses. */
  async eraseDeleted(): Promise<boolean> {
    if (this.#memory.changes.size > 0) await this.#runRound()
    return this.#memory.eraseForgotten()
  }

  /** Call for each write of this device, before it is saved. Returns the document to save. `step`: that of the write's batch. */
  onWrite(change: NoteChange, { step, by }: Partial<Author>): Document {
    this.#takeTyped()
    const isInBatch = step !== undefined
    const author = { step: step ?? this.#nextStep(), by, isInBatch }
    // A batch may create a whole collection. Its links get pins only when they are in danger.
    const needsPins = !this.#rounds.isRepair(change.after) && !(isInBatch && change.before === null)
    const isRewrite = this.#ports.runner.running !== null
    const after = needsPins
      ? this.#pin(change, { step: author.step, isRewrite }, isInBatch)
      : change.after
    if (this.#changes.addNote(change, author)) queueMicrotask(() => void this.#runRound())
    return after
  }

  /** The same for a window's keys. */
  onTyped(before: Document, after: Document): Document {
    if (this.#typed?.after.noteId !== after.noteId) this.#takeTyped()
    this.#typed = { before: this.#typed?.before ?? before, after }
    const isLong = after.text.length > pinnedAtOnceLengthMax
    return this.#pin(
      { before, after },
      { step: this.#memory.nextStep(), isRewrite: false, isTyped: true },
      isLong,
    )
  }

  #pin({ before, after }: NoteChange, how: Omit<TextWrite, 'before'>, isLater: boolean): Document {
    const { index, clock } = this.#ports
    const write = { before: before?.text ?? '', ...how }
    if (this.#unpinned.has(after.noteId) || !mayChangeLinks(write.before, after.text)) return after
    if (!isLater && index.hasNames()) {
      const named = write.isTyped ? null : namedNoteOf(after)
      const isKnown = named === null || !isNameChange(index.get(after.noteId) ?? null, named)
      return withNewPins(
        this.#memory,
        after,
        { ...write, named: isKnown ? null : named },
        clock.wall(),
      )
    }
    this.#unpinned.set(after.noteId, write)
    return after
  }

  /** Resolves when the links that were written so far have their pins. */
  async pinAll(): Promise<void> {
    const { index, write } = this.#ports
    for (const [id, first] of this.#unpinned) {
      await index.waitForNames()
      await write(id, (document, at) => {
        this.#unpinned.delete(id)
        return ok(withNewPins(this.#memory, document, first, at))
      })
    }
  }

  /** `work` gives these files their names, or takes them away. */
  async changingFiles<T>(files: readonly NamedFile[], work: () => Promise<T>): Promise<T> {
    this.#takeTyped()
    const { underWay } = this.#changes
    const batch = [...this.#batches].at(-1)
    const names = batch?.files ?? this.#ports.attachments.names
    const added = this.#changes.addFiles(files, names, batch?.step ?? this.#nextStep())
    for (const change of added) underWay.add(change)
    try {
      if (added.some(({ before }) => before.length > 0)) await this.#memory.save()
      return await work()
    } finally {
      for (const change of added) underWay.delete(change)
      this.#timer.onChanged()
    }
  }

  /** The links that `work` writes at the given step mean what they mean when it has ended. */
  async inBatch<T>(work: (step: number) => Promise<T>): Promise<T> {
    this.#takeTyped()
    const batch = { step: this.#memory.nextStep(), files: this.#ports.attachments.names }
    this.#batches.add(batch)
    try {
      await this.#ports.index.waitForNames()
      return await work(batch.step)
    } finally {
      this.#batches.delete(batch)
      void this.#runRound()
    }
  }

  /** Says what the note's new links were written for, where that need not be what they open. Resolves when that is durable. */
  async declare(id: NoteId, links: readonly DeclaredLink[]): Promise<void> {
    const { unwrittenPins } = this.#memory
    const rank = this.#pinsOf(id).nextRank
    const pins = links.map(({ mark, around, meaning, awaited }) => {
      return { mark, around, rank, target: targetOf(meaning), ...(awaited && { awaited }) }
    })
    unwrittenPins.set(id, [...pins, ...(unwrittenPins.get(id) ?? [])])
    this.#unpinned.delete(id)
    await this.#memory.save()
  }

  #pinsOf(id: NoteId): NotePins {
    const { notes, selfId } = this.#ports
    return new NotePins(notes.note(id)?.fields ?? {}, selfId, this.#memory.unwrittenPins.get(id))
  }

  changed(id: NoteId, layer: 'applied' | 'pending'): void {
    const { machine, selfId } = this.#ports
    const note = layer === 'applied' ? machine.state.notes.get(id) : undefined
    if (note !== undefined) this.#changes.follow(id)
    this.#rounds.onChanged(id, note !== undefined && note.seqs[selfId]?.index !== note.index)
    this.#timer.onChanged()
  }

  purged(id: NoteId): void {
    this.changed(id, 'applied')
  }

  reset(): void {
    this.#rounds.onReplaced()
    this.#timer.onChanged()
  }

  onFilesChanged(): void {
    this.#rounds.onFilesChanged()
    this.#timer.onChanged()
  }

  /** The path of a reported link, as the first of these notes that still has it spells it now. */
  async linkIn(ids: readonly NoteId[], mark: string): Promise<string | undefined> {
    for (const id of ids) {
      const sites = sitesIn((await this.#ports.notes.markdown(id)) ?? '')
      const pins = this.#pinsOf(id)
      const found = pins.find(sites)
      const alike = sites.filter((each) => each.mark === mark || pins.isRewrite(mark, each.mark))
      // Two links of one spelling may have been rewritten differently since.
      const isMissing = (each: Site) =>
        this.#memory.reported.get(id)?.includes(found.get(each)?.target ?? '')
      const site = alike.find((each) => each.mark === mark) ?? alike.find(isMissing) ?? alike[0]
      if (site !== undefined) return deepCopy(site.link.path)
    }
    return undefined
  }

  /** What the links of these notes mean, for the membership that follows this one. */
  handOver(ids: Iterable<NoteId>): Promise<Handover> {
    this.#takeTyped()
    return handOver(this.#ports, this.#memory, ids)
  }

  /** Call before the notes are brought over. Resolves when it is durable. */
  async takeOver(handover: Handover, renamed?: Renamed): Promise<void> {
    await takeOver(this.#ports, this.#memory, this.#changes, handover, renamed)
    await this.#memory.save()
  }

  /** A rename's writes share a step, because no link was written for the names in between. */
  #nextStep(): number {
    const { running } = this.#ports.runner
    if (running === null) return this.#memory.nextStep()
    if (this.#job?.id !== running) this.#job = { id: running, step: this.#memory.nextStep() }
    return this.#job.step
  }

  #takeTyped(): void {
    const typed = this.#typed
    this.#typed = null
    if (typed !== null)
      this.#changes.addNote(typed, { step: this.#memory.nextStep(), isTyped: true })
  }

  /** Rounds take their turn with the renames, and wait for the end of a batch. */
  #runRound(): Promise<void> {
    const { runner, warn } = this.#ports
    const isDue = () => this.#state === 'started' && this.#batches.size === 0
    if (!isDue()) return Promise.resolve()
    this.#nextRound ??= runner
      .inTurn(async () => {
        this.#nextRound = null
        if (!isDue()) return
        this.#takeTyped()
        await this.pinAll()
        this.#planRetry(await this.#rounds.run())
      })
      .catch(warn)
    return this.#nextRound
  }

  #planRetry(isWaiting: boolean): void {
    const ms = this.#retryMs
    this.#cancelRetry()
    this.#retryMs = isWaiting ? Math.min(2 * ms, retryMsMax) : roundTimes.quietMs
    if (isWaiting && this.#state === 'started')
      this.#cancelRetry = this.#ports.clock.after(ms, () => void this.#runRound())
  }
}
