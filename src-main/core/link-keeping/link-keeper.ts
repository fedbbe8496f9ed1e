/** [E39] Sees to it that a link opens what it opened. It takes in this device's writes, and works through them in rounds; see README.md. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { Entry } from '../../consensus/raft/entry.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import type { NoteObserver } from '../notes/note-observer.ts'
import type { NoteChange } from '../notes/writes/recorder.ts'
import { mayChangeLinks } from './anchors.ts'
import { type Handover, handOver, type Renamed, takeOver } from './handover.ts'
import { hasOthersCommand } from './log-commands.ts'
import { Memory } from './memory.ts'
import { type Author, OwnChanges } from './own-changes.ts'
import { type DeclaredLink, OwnLinks } from './own-links.ts'
import type { KeepingPorts } from './ports.ts'
import { resumePending } from './resume.ts'
import { Rounds } from './rounds.ts'

/** A round begins after this long without a change, or after `waitMsMax` if they do not stop. */
const roundTimes = { quietMs: 300, waitMsMax: 5_000 }
/** A round that waits for a busy device or for room on the disk is repeated after twice the last pause, up to this. */
const retryMsMax = 60_000

interface Batch {
  readonly step: number
  /** As they were when it began. */
  readonly files: FileNames
}

export class LinkKeeper implements NoteObserver {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #changes: OwnChanges
  readonly #links: OwnLinks
  readonly #rounds: Rounds
  readonly #timer: QuietTimer
  readonly #batches = new Set<Batch>()
  /** The keys that a window has typed into one note since anything else happened. `seen` is the log index before the first of them. */
  #typed: (NoteChange & { readonly seen: number }) | null = null
  #job: { readonly id: string; readonly step: number } | null = null
  #state: 'new' | 'open' | 'started' = 'new'
  #nextRound: Promise<void> | null = null
  #retryMs = roundTimes.quietMs
  #cancelRetry: () => void = () => undefined

  constructor(ports: KeepingPorts) {
    this.#ports = ports
    this.#memory = new Memory(ports)
    this.#changes = new OwnChanges(ports, this.#memory)
    this.#links = new OwnLinks(ports, this.#memory, () => this.#takeTyped())
    this.#rounds = new Rounds(ports, this.#memory, this.#changes, this.#links)
    this.#timer = new QuietTimer(ports.clock, roundTimes, () => this.#runRound())
  }

  /** Call when the pending edits are resumed, and before anything can arrive. */
  async open(): Promise<void> {
    await this.#memory.open()
    this.#state = 'open'
    resumePending(this.#ports, this.#memory, this.#changes, this.#links)
    for (const { noteId } of [...this.#ports.documents.withPending()]) this.#ports.released(noteId)
  }

  /** Repairs begin once the membership is the device's own. */
  start(): void {
    this.#state = 'started'
    this.#timer.start()
    void this.#runRound()
  }

  /** Resolves when what is known is stored. Call before the membership counts as closed. */
  async close(): Promise<void> {
    this.#timer.stop()
    this.#cancelRetry()
    if (this.#state === 'new') return
    this.#state = 'open'
    this.#takeTyped()
    this.#rounds.forgetHarmless()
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

  /** Call for each write of this device, when the note has it. */
  onWrite(change: NoteChange, author: Partial<Author>): void {
    this.#takeTyped()
    if (this.#add(change, { ...author, step: author.step ?? this.#nextStep() }))
      void this.#runRound()
    this.#holdNewLinks(change)
    this.#timer.onChanged()
  }

  /** The same for a window's keys. */
  onTyped(before: Document, after: Document): void {
    if (this.#typed?.after.noteId !== after.noteId) this.#takeTyped()
    const first = this.#typed ?? { before, seen: this.#ports.machine.index }
    this.#typed = { ...first, after }
    this.#holdNewLinks({ before, after })
    this.#timer.onChanged()
  }

  /** `work` gives these files their names, or takes them away. */
  async changingFiles<T>(files: readonly NamedFile[], work: () => Promise<T>): Promise<T> {
    this.#takeTyped()
    const batch = [...this.#batches].at(-1)
    const step = batch?.step ?? this.#nextStep()
    const added = this.#changes.addFiles(files, batch?.files ?? this.#ports.attachments.names, step)
    const mayAffect = added.some((progress) => progress.mayAffect)
    this.#links.onNamesChanged(step)
    try {
      if (mayAffect) await this.#memory.save()
      return await work()
    } finally {
      for (const progress of added) progress.isUnderWay = false
      if (mayAffect) void this.#runRound()
      this.#timer.onChanged()
    }
  }

  /** The links that `work` writes at the given step mean what they mean when it has ended. */
  async inBatch<T>(work: (step: number) => Promise<T>): Promise<T> {
    this.#takeTyped()
    const batch = { step: this.#memory.nextStep(), files: this.#ports.attachments.names }
    this.#batches.add(batch)
    this.#links.openSteps.add(batch.step)
    this.#changes.undisturbedStep = batch.step
    try {
      await this.#ports.index.waitForNames()
      return await work(batch.step)
    } finally {
      this.#batches.delete(batch)
      this.#links.openSteps.delete(batch.step)
      void this.#runRound()
    }
  }

  /** Resolves when the links that were written so far have their targets. */
  record(): Promise<void> {
    return this.#links.record()
  }

  /** Says what the note's new links were written for, where that need not be what they open. */
  async declare(id: NoteId, links: readonly DeclaredLink[]): Promise<void> {
    if (await this.#links.declare(id, links, this.#memory.nextStep())) await this.#memory.save()
  }

  /** Whether the note's commands must wait, because its change of names is being stored, or may yet be found in the outbox. */
  isHeld(id: NoteId): boolean {
    return this.#state === 'new' || this.#changes.isHeld(id)
  }

  /**
   * Call before these entries, or else a snapshot or parcels, take effect. Resolves when this device's waiting links are stored with what they mean
   * now; null: there is nothing to wait for.
   */
  beforeArrival(entries?: readonly Entry[]): Promise<void> | null {
    const { machine, selfId, warn } = this.#ports
    const { changes, unsaved } = this.#memory
    const hasNews =
      this.#batches.size > 0 ||
      changes.size > 0 ||
      this.#typed !== null ||
      !this.#links.isEmpty ||
      unsaved.links
    if (this.#state === 'new' || !hasNews) return null
    if (entries !== undefined && !hasOthersCommand(entries, machine.state, selfId)) return null
    this.#changes.undisturbedStep = null
    this.#takeTyped()
    for (const [{ index }, progress] of changes) progress.hasMetOthers ||= index === null
    this.#rounds.forgetHarmless()
    if (!this.#links.prune() && !unsaved.links) return null
    const storing = this.#links
      .record()
      .then(() => (unsaved.links ? this.#memory.save() : undefined))
    return storing.catch(warn)
  }

  onApplied(applied: Applied, index: number): void {
    if (this.#state === 'new') return
    if (applied.kind === 'note') this.#changes.onApplied(applied, index)
  }

  changed(): void {
    this.wake()
  }

  purged(): void {
    this.wake()
  }

  reset(): void {
    this.wake()
  }

  /** Names, or the connections to other devices, may have changed. */
  wake(): void {
    if (this.#memory.isEmpty) return
    this.#rounds.onNews()
    this.#timer.onChanged()
  }

  /** The path of a reported link, as the first of these notes that still has it spells it now. */
  async linkIn(ids: readonly NoteId[], mark: string): Promise<string | undefined> {
    const { links } = this.#memory
    for (const id of ids) {
      const sites = links.recognize(id, await links.sitesOf(id))
      const isRewrite = links.rewritesOf(id)
      const related = sites.filter((each) => isRewrite(mark, each.mark))
      const alike = [
        ...sites.filter((each) => each.mark === mark),
        ...related.filter((each) => !isRewrite(each.mark, mark)),
      ]
      // Two links of one spelling may have been rewritten differently since.
      const site = alike.find(({ kept }) => kept?.isReported) ?? alike[0] ?? related[0]
      if (site !== undefined) return deepCopy(site.link.path)
    }
    return undefined
  }

  /** What the links of these notes mean, and all that is kept, for the membership that follows this one. */
  async handOver(ids: Iterable<NoteId>): Promise<Handover> {
    await this.#links.record()
    return handOver(this.#ports, this.#memory, ids)
  }

  /** Call before the notes are brought over. Resolves when it is durable. */
  async takeOver(handover: Handover, renamed?: Renamed): Promise<void> {
    await takeOver(this.#ports, this.#memory, handover, renamed)
    await this.#memory.save()
  }

  /** Returns whether the write may redirect a link that this device has. */
  #add(change: NoteChange, author: Author, isTyped = false): boolean {
    const { before, after } = change
    if (author.step !== this.#changes.undisturbedStep) this.#changes.undisturbedStep = null
    const progress = this.#changes.addNote(change, author, isTyped)
    if (progress !== null) this.#links.onNamesChanged(author.step)
    const kind = isTyped || this.#ports.runner.running === null ? 'edit' : 'rename'
    // A repair writes no new link, but one in a first line changes the note's name.
    if (before?.text !== after.text && !this.#rounds.isRepair(after))
      this.#links.add(after.noteId, before?.text ?? '', author.step, kind)
    return progress?.mayAffect === true
  }

  /** A link that is written or renamed after a change may be committed before it. After a kill, it would then pass for the older one. */
  #holdNewLinks({ before, after }: NoteChange): void {
    if (this.#batches.size > 0 || before === null || this.#rounds.isRepair(after)) return
    if (!this.#memory.isAnyWaiting || !mayChangeLinks(before.text, after.text)) return
    const storing = this.#links.record().then(() => this.#memory.save())
    this.#changes.holdUntil(after.noteId, storing.catch(this.#ports.warn))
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
    if (typed !== null) this.#add(typed, { step: this.#memory.nextStep(), seen: typed.seen }, true)
  }

  /** Rounds take their turn with the renames, and wait for the end of a batch. */
  #runRound(): Promise<void> {
    const { runner, warn } = this.#ports
    const isDue = () => this.#state === 'started' && this.#batches.size === 0
    const isIdle = this.#typed === null && this.#links.isEmpty && this.#memory.isEmpty
    if (!isDue() || isIdle) return Promise.resolve()
    this.#nextRound ??= runner
      .inTurn(async () => {
        this.#nextRound = null
        this.#takeTyped()
        if (isDue()) this.#planRetry(await this.#rounds.run())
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
