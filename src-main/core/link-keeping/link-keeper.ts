/** [E39] Sees to it that a link opens what it opened. It pins the links that this device writes, and starts the rounds; see README.md. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { commonStart } from '../../../src-shared/merging/common-ends.ts'
import { type Document, dataKindOfDocument, shownNoteOf } from '../../logic/edits/document.ts'
import { QuietTimer } from '../../logic/scheduling/quiet-timer.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { readDocument } from '../link-index/note-reader.ts'
import type { NoteObserver } from '../notes/note-observer.ts'
import type { NoteChange } from '../notes/writes/recorder.ts'
import { linkedText, mayChangeLinks, type Site } from './anchors.ts'
import { handOver } from './handover.ts'
import { readSites } from './inference.ts'
import type { NamedNote } from './meanings-file.ts'
import { Memory } from './memory.ts'
import { indexedNames, isNameChange, losesName, mayRedirect, namedNoteOf } from './name-changes.ts'
import { NameView } from './name-view.ts'
import { type TextWrite, withNewPins } from './pinning.ts'
import { hasPins, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { repairedDocuments } from './repairs.ts'
import { ReturningLinks, type Surroundings } from './returning-links.ts'
import { runRound } from './rounds.ts'
import { pinUndoneRewrites, targetsBeforeUndo } from './undone-rewrites.ts'

/** A round begins after this long without a change, or after `waitMsMax` if they do not stop. */
const roundTimes = { quietMs: 300, waitMsMax: 5_000 }
/** The links that are typed into a longer note get their pins at the next pause, so that no key waits for a parse. */
export const pinnedAtOnceLengthMax = 20_000

export class LinkKeeper implements NoteObserver {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #timer: QuietTimer
  /** The first write of each note whose links get their pins in the next round. */
  readonly #unpinned = new Map<NoteId, TextWrite>()
  #batches = 0
  #isPaused = false
  /** The notes that they have created, with the names that their links were written for. */
  readonly #created = new Map<NoteId, NamedNote | null>()
  #isStarted = false
  /** Until a round has run, the link index may lack any note. */
  #hasRun = false
  #nextRound: Promise<void> | null = null

  constructor(ports: KeepingPorts) {
    this.#ports = ports
    this.#memory = new Memory(ports)
    this.#timer = new QuietTimer(ports.clock, roundTimes, () => this.#runRound())
  }

  /** Call when the pending edits are resumed. */
  open(): Promise<void> {
    return this.#memory.open()
  }

  /** In place of `open`: reads only what `takeOver` needs of a former keeper. */
  read(): Promise<void> {
    return this.#memory.read()
  }

  /** Repairs begin once the membership is the device's own. */
  start(): void {
    this.#isStarted = true
    this.#timer.start()
  }

  /** Repairs what this device has redirected. Call before the membership counts as closed. */
  async close(): Promise<void> {
    if (this.#memory.hasOwnChanges) await this.#runRound()
    this.#timer.stop()
    this.#isStarted = false
  }

  settled(): Promise<void> {
    return this.#memory.file.settled()
  }

  /** A change holds a note's former names. This forgets them without waiting for a pause. False: the disk refuses. */
  async eraseDeleted(): Promise<boolean> {
    if (this.#memory.hasOwnChanges) await this.#runRound()
    await this.#memory.file.removeUnfinished()
    return this.#memory.save()
  }

  /** Call before each write of this device is saved. Returns its document with the pins of its new links. */
  onWrite(change: NoteChange, isInBatch: boolean): Document {
    const { before, after } = change
    if (!isInBatch) this.#keepNewNames(change)
    this.#storeClash(change, isInBatch)
    if (this.#memory.hasOwnChanges) queueMicrotask(() => void this.#runRound())
    // A batch may create a whole collection. Its links get pins only when they are in danger.
    if ((isInBatch && before === null) || repairedDocuments.has(after)) return after
    const kind = this.#ports.runner.running === null ? 'edit' : 'rewrite'
    return this.#pin(after, { before: before?.text ?? '', kind }, isInBatch)
  }

  /** The same for a window's keys. */
  onTyped(before: Document, after: Document): Document {
    const isInProperties =
      commonStart(before.text, after.text) < (frontMatterOf(after.text)?.end ?? 0)
    this.#memory.typing = isInProperties ? after.noteId : null
    if (isInProperties || readDocument(before)?.title !== readDocument(after)?.title)
      this.#storeClash({ before, after }, false)
    const isLong = after.text.length > pinnedAtOnceLengthMax
    return this.#pin(after, { before: before.text, kind: 'keys' }, isLong)
  }

  /** The baseline lacks a note that was created since, so a name that such a note loses needs a newer baseline. */
  #keepNewNames({ before, after }: NoteChange): void {
    const isNew = this.#memory.baselines.at(-1)?.view.notes.get(after.noteId) === null
    if (isNew && before !== null && losesName(namedNoteOf(before), namedNoteOf(after)))
      this.#memory.begin()
  }

  #storeClash({ before, after }: NoteChange, isInBatch: boolean): void {
    const { index, runner } = this.#ports
    const { noteId: id } = after
    const was = before && (index.heldNames.has(id) ? indexedNames(index, id) : namedNoteOf(before))
    const now = namedNoteOf(after)
    if (!isNameChange(was, now)) return
    // The links that have just arrived are older than this change.
    if (!isInBatch && this.#memory.baselines.at(-1)?.arrived.size) this.#memory.begin()
    this.#memory.remember(id, was)
    if (isInBatch && was === null) this.#created.set(id, now)
    // Namesakes within an import redirect no link, and a rename's job repairs the links to what it renames.
    const mayClash = this.#created.has(id)
      ? this.#memory.baselines.at(-1)?.view.hasNamesakeOf(now)
      : mayRedirect(index, runner.running === null ? was : null, now)
    if (mayClash) this.#memory.addNote(id, was)
  }

  #pin(after: Document, write: Required<TextWrite>, isLater: boolean): Document {
    const { index, clock } = this.#ports
    const kind = dataKindOfDocument(after)
    const before = linkedText(kind, write.before)
    if (this.#unpinned.has(after.noteId) || !mayChangeLinks(before, linkedText(kind, after.text)))
      return after
    if (isLater || !index.hasNames()) {
      this.#unpinned.set(after.noteId, write)
      return after
    }
    const view = new NameView(this.#ports)
    if (write.kind !== 'keys') view.set(after.noteId, namedNoteOf(after))
    return withNewPins(this.#memory, view, after, write, clock.wall())
  }

  /** Resolves when the links that were written so far have their pins. */
  async #pinAll(): Promise<void> {
    for (const [id, write] of this.#unpinned) {
      await this.#ports.index.waitForNames()
      await this.#ports.write(id, (document, at) => {
        if (shownNoteOf(document)?.trashed) return ok(document)
        return ok(withNewPins(this.#memory, new NameView(this.#ports), document, write, at))
      })
      this.#unpinned.delete(id)
    }
  }

  /** Call before these files get their names. */
  async beforeNaming(files: readonly NamedFile[]): Promise<void> {
    const names = this.#memory.baselines.at(-1)?.view.files
    const clashing = files.filter(({ path, hash }) => names?.isNameOfOther(fileNameOf(path), hash))
    await Promise.all(clashing.map(({ hash }) => this.#memory.addFile(hash)))
  }

  /** The links that `work` writes mean what they mean when it has ended. */
  async inBatch<T>(work: () => Promise<T>): Promise<T> {
    this.#batches++
    try {
      await this.#ports.index.waitForNames()
      return await work()
    } finally {
      if (--this.#batches === 0) this.#endBatches()
    }
  }

  /** Repairs the links that `work` redirects when it has ended, as edits of this connection. One at a time. */
  async repairingFor<T>(connection: AssistantConnection, work: () => Promise<T>): Promise<T> {
    // What earlier changes have redirected is not the connection's.
    await this.#runRound()
    this.#isPaused = true
    try {
      return await work()
    } finally {
      this.#isPaused = false
      this.#memory.repairsFor = connection
      if (this.#memory.hasOwnChanges) await this.#runRound()
      this.#memory.repairsFor = undefined
      this.wake()
    }
  }

  /** `work` takes back edits of these notes. A link that it spells as before a rewrite keeps its target. */
  async undoing(ids: readonly NoteId[], work: () => Promise<void>): Promise<void> {
    const targets = await targetsBeforeUndo(this.#memory, ids)
    await work()
    await pinUndoneRewrites(this.#memory, targets)
    if (targets.size > 0) await this.#runRound()
  }

  #endBatches(): void {
    this.#memory.begin()
    for (const [id, named] of this.#created) this.#memory.remember(id, named)
    this.#created.clear()
    void this.#runRound()
  }

  /** Call in a batch that brings back this note's text with the names of its time. */
  onRestored(id: NoteId): void {
    if (this.#unpinned.has(id) || hasPins(this.#ports.notes.note(id)?.fields ?? {}))
      this.#unpinned.set(id, { ...this.#unpinned.get(id), kind: 'restoration' })
  }

  /** Call before text comes back from this version, without the names of its time. */
  async returningFrom(
    history: NoteHistory,
    rev: number,
    surroundings: Surroundings = {},
  ): Promise<ReturningLinks> {
    await this.#ports.index.waitForNames()
    const declare = async (links: readonly Omit<Pin, 'rank'>[]): Promise<void> => {
      await this.declare(history.note.id, links)
      this.wake()
    }
    return new ReturningLinks(this.#ports, history, rev, declare, surroundings)
  }

  /** Says what the note's new links were written for, where that need not be what they open. Resolves when that is durable. */
  async declare(id: NoteId, links: readonly Omit<Pin, 'rank'>[]): Promise<void> {
    const rank = this.#memory.pinsOf(id).nextRank
    const pins = links.map((link) => ({ ...link, rank }))
    this.#memory.addPins(id, pins)
    this.#unpinned.delete(id)
    await this.#memory.save()
  }

  /** The link index has not read the change yet, so it still has the names before. */
  changed(id: NoteId, layer: 'applied' | 'pending'): void {
    const { index, machine, documents, selfId, isGuest } = this.#ports
    const note = layer === 'applied' ? machine.state.notes.get(id) : undefined
    this.#memory.remember(id, indexedNames(index, id) ?? (this.#hasRun ? null : undefined))
    if (note !== undefined && note.seqs[selfId]?.index !== note.index)
      for (const baseline of this.#memory.baselines) baseline.onArrived(id)
    // A phone leaves to its host the links that it has not seen.
    const parcels = layer === 'pending' && !isGuest ? documents.pending(id) : null
    if (parcels?.pending.carried !== undefined) {
      const was = indexedNames(index, id)
      const now = namedNoteOf(parcels)
      const isShared = this.#memory.baselines.at(-1)?.view.hasNamesakeOf(now)
      if (isShared && this.#hasRun && isNameChange(was, now)) this.#memory.addNote(id, was)
    }
    this.wake()
  }

  purged(id: NoteId): void {
    this.changed(id, 'applied')
  }

  reset(): void {
    const seen = this.#memory.baselines.at(-1)?.seen ?? Number.POSITIVE_INFINITY
    for (const { id, index } of this.#ports.machine.state.notes.values())
      if (index > seen) this.changed(id, 'applied')
  }

  /** Names may have changed. */
  wake(): void {
    this.#timer.onChanged()
  }

  /** The path of a reported link, as the first of these notes that still has it spells it now. */
  async linkIn(ids: readonly NoteId[], mark: string): Promise<string | undefined> {
    for (const id of ids) {
      const { sites } = await readSites(this.#ports, id)
      const pins = this.#memory.pinsOf(id)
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

  /** Call before these notes are brought over from a former membership. `idOf`: their ids here. Resolves when it is durable. */
  takeOver(former: LinkKeeper, ids: Iterable<NoteId>, idOf = (id: NoteId) => id): Promise<void> {
    return handOver(former.#memory, this.#memory, [...ids], idOf)
  }

  /** Rounds take their turn with the renames, and wait for the end of a batch. */
  #runRound(): Promise<void> {
    const { runner, warn } = this.#ports
    const isDue = () => this.#isStarted && this.#batches === 0 && !this.#isPaused
    if (!isDue()) return Promise.resolve()
    this.#nextRound ??= runner
      .inTurn(async () => {
        this.#nextRound = null
        if (!isDue()) return
        await this.#pinAll()
        await this.#ports.index.waitForNames()
        this.#hasRun = true
        await runRound(this.#memory)
        if (this.#memory.due.size + this.#memory.unsent.size > 0) this.wake()
      })
      .catch(warn)
    return this.#nextRound
  }
}
