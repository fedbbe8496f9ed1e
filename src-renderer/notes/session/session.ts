/**
 * An open note: a collaboration client of the main process, which owns the text. Local edits show at once, are sent as steps, and
 * are rebased over remote steps. The session outlives its editor, so switching notes loses neither keystrokes nor the undo
 * history. It also survives a lost connection or a killed main process: it keeps its steps until they are durable, and rebases
 * them onto the current text if version numbers restart.
 */

import { ChangeSet, EditorState, Text, type Transaction } from '@codemirror/state'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import type { CallError, OpenedNote, StepBatch } from '../../../src-shared/ipc/contract.ts'
import type { Renamed } from '../../../src-shared/ipc/links.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { LostConnection } from '../../bridge.ts'
import { createStore } from '../../ui/store.ts'
import { recordUndoGroup } from '../editor/undo-groups.ts'
import { collab, getSyncedVersion, receiveUpdates, sendableUpdates } from './collab.ts'
import { fromOldEnds, hasOldEnds, textOf, toOldEnds } from './difference.ts'
import { firstState } from './first-state.ts'
import { sessionNote } from './note-of.ts'
import { PendingTitle } from './pending-title.ts'
import { pushEnds, pushStepsMax, resynchronise } from './resynchronise.ts'
import type { SessionPorts, SessionStatus, UnsentEdits, ViewLike } from './session-ports.ts'
import { decodeSteps, encodeSteps } from './step-codec.ts'

/** The draft could not become a note. The message is meant for the user. */
export class NotCreated extends Error {
  override readonly name = 'NotCreated'
}

/** Minimum interval between updates of `status.foreign` for the same author, in ms. */
export const foreignGapMs = 1_000
/** How long a refused push waits before it is tried again, in ms. */
export const rejectedRetryMs = 3_000

export class NoteSession {
  readonly status = createStore<SessionStatus>({
    phase: 'opening',
    isEarly: false,
    unsent: 0,
    since: null,
    problem: null,
    foreign: null,
  })
  /** Counts text changes, for components that show the text outside the editor. */
  readonly edits = createStore(0)
  /** A typed title that the main process has not confirmed yet. */
  readonly title = createStore<string | null>(null)
  readonly #title: PendingTitle
  readonly #ports: SessionPorts
  #id: NoteId | null
  #state: EditorState
  /** The main process's text at our version: the screen without our unsent steps. */
  #base = Text.empty
  /** The main process's text has CR line ends, so steps are converted in both directions. */
  #hasOldEnds = false
  /** The main process's version minus the collab extension's version, which cannot be set. */
  #offset = 0
  /** Identifies the run of the main process that the version numbers belong to. */
  #epoch: string | null = null
  /** What `openEarly` showed, until the note is open. Mostly the text is then the same, and need not be split and compared. */
  #early: { readonly text: string; readonly doc: Text } | null = null
  #view: ViewLike | null = null
  #held: StepBatch[] = []
  #pushing = false
  /** How many of the first unconfirmed steps were sent with an unknown outcome. */
  #inDoubtCount = 0
  /** Time of the first edit after the current push began (ms), or null. */
  #typedSincePush: number | null = null
  /** Restored after a reload: the previous page or a duplicate tab may already have sent all the steps. */
  #isRestored = false
  #resuming = false
  /** Counts calls of `resume`. One that comes while a long text is being opened may mean a new connection. */
  #resumes = 0
  #creating: Promise<NoteId> | null = null
  #cancelRetry: (() => void) | null = null

  /** A draft has no id. It becomes a note at the first keystroke, so an untouched draft creates no empty note. */
  constructor(ports: SessionPorts, id: NoteId | null) {
    this.#ports = ports
    this.#id = id
    this.#title = new PendingTitle(this.title, ports, {
      isOver: () => this.#isOver,
      ensureNote: () => this.ensureNote(),
      changed: () => this.#countUnsent(),
    })
    this.#state = this.#stateOf(Text.empty)
    if (id === null) this.status.merge({ phase: 'open' })
  }

  /** Rebuilds a session after a reload. `ports` must have the original author id. */
  static restored(ports: SessionPorts, edits: UnsentEdits): NoteSession {
    const session = new NoteSession(ports, edits.isDraft ? null : edits.note)
    session.#restore(edits)
    return session
  }

  #restore({ text, version, epoch, steps, sent, title }: UnsentEdits): void {
    this.#isRestored = true
    this.title.set(title)
    if (steps.length > 0) {
      const { base, edits } = decodeSteps(text, steps)
      this.#base = base
      this.#state = this.#stateOf(base)
      for (const changes of edits) this.#state = this.#state.update({ changes }).state
      this.#offset = version
      this.#epoch = epoch
      this.#inDoubtCount = sent
      this.status.merge({ phase: 'open' })
    }
    this.#countUnsent()
  }

  get author(): string {
    return this.#ports.author
  }

  /** Call after the unsent edits of a deleted note were saved as a new note. */
  letGo(): void {
    this.title.set(null)
    this.status.merge({ unsent: 0, since: null })
  }

  /** The edits that would be lost if the window closed now, or null. */
  get unsentEdits(): UnsentEdits | null {
    const { author, draftId } = this.#ports
    const title = this.title.get()
    const edits = sendableUpdates(this.#state).map(({ changes }) => changes)
    const { text, steps } = encodeSteps(this.#base, edits)
    if (steps.length === 0 && title === null) return null
    return {
      author,
      note: this.#id ?? draftId,
      isDraft: this.#id === null,
      epoch: this.#epoch,
      version: this.version,
      text,
      steps,
      sent: this.#inDoubtCount,
      title,
    }
  }

  get id(): NoteId | null {
    return this.#id
  }

  get state(): EditorState {
    return this.#state
  }

  /** The text with its original line ends. */
  get text(): string {
    const text = this.#state.doc.toString()
    return this.#hasOldEnds ? text.replaceAll('\n', '\r') : text
  }

  get version(): number {
    return this.#offset + getSyncedVersion(this.#state)
  }

  get isAttached(): boolean {
    return this.#view !== null
  }

  get #isOpening(): boolean {
    return this.status.get().phase === 'opening'
  }

  get #isOver(): boolean {
    const { phase } = this.status.get()
    return phase === 'gone' || phase === 'missing'
  }

  attach(view: ViewLike): void {
    this.#view = view
  }

  detach(): void {
    this.#view = null
    this.compositionEnded()
  }

  /** Called after the view has applied the transactions; `state` is the result. */
  took(state: EditorState, transactions: readonly Transaction[]): void {
    this.#state = state
    if (!transactions.some((transaction) => transaction.docChanged)) return
    this.edits.set(this.edits.get() + 1)
    this.#typedSincePush ??= performance.now()
    this.#countUnsent()
    if (this.#id === null) void this.#becomeNote()
    else void this.#push()
  }

  /** Applies a local edit, with or without an attached editor. */
  change(make: (state: EditorState) => Transaction): void {
    const transaction = make(this.#state)
    if (this.#view === null) this.took(transaction.state, [transaction])
    else this.#view.dispatch(transaction)
  }

  /** Steps from the main process, in any order, known ones and own ones included. */
  receive(batch: StepBatch): void {
    if (batch.id !== this.#id || this.#isOver) return
    if (this.#mustHold(batch)) {
      this.#held.push(batch)
      return
    }
    const known = this.version - batch.version
    if (known < 0)
      void this.resume() // an event was missed
    else this.#apply(batch.steps.slice(known))
  }

  /** Applies the steps that were held back during IME composition. */
  compositionEnded(): void {
    this.#release()
    void this.#push()
  }

  /**
   * Renames the note; '' makes the title follow the first line again. Without a connection, the title is sent on reconnect. Returns the
   * refusal, if any. Rejects with NotCreated.
   */
  retitle(title: string, done?: (renamed: Renamed) => void): Promise<CallError | null> {
    return this.#title.rename(title, done)
  }

  #countUnsent(): void {
    const titles = this.title.get() === null ? 0 : 1
    const unsent = sendableUpdates(this.#state).length + titles
    const { since } = this.status.get()
    this.status.merge({ unsent, since: unsent === 0 ? null : (since ?? performance.now()) })
  }

  /** The note of this session, created if it was a draft. Rejects with LostConnection or NotCreated. */
  ensureNote(): Promise<NoteId> {
    return this.#id === null ? this.#create() : Promise.resolve(this.#id)
  }

  /** Opens the note, or opens it again after anything may have been missed. */
  async resume(): Promise<void> {
    const id = this.#id
    if (id === null) {
      if (this.status.get().unsent > 0) await this.#becomeNote()
      if (this.#id !== null) await this.#title.send()
      return
    }
    this.#resumes++
    if (this.#resuming || this.#isOver) return
    this.#resuming = true
    try {
      await this.#open(id)
    } catch (error) {
      if (!(error instanceof LostConnection)) throw error // the next connection resumes again
    } finally {
      this.#resuming = false
    }
    this.#release()
    await this.#push()
    if (this.#creating === null) await this.#title.send()
  }

  /** Shows the text while the device is still starting. */
  async openEarly(): Promise<void> {
    if (this.#id === null || !this.#isOpening) return
    const text = await this.#ports.call('notes/first-text', { id: this.#id }).catch(() => null) // `resume` reports errors
    if (text === null) return
    const state = await this.#firstState(text)
    if (!this.#isOpening) return
    this.#early = { text, doc: state.doc }
    this.#beginWith(text, state, true)
  }

  purged(): void {
    this.#cancelRetry?.()
    this.status.merge({ phase: this.#isOpening ? 'missing' : 'gone' })
  }

  // ---- the main process's text -----------------------------------------------------------------------------------

  async #open(id: NoteId): Promise<void> {
    this.#held = []
    const opened = await this.#ports.call('notes/open', { id })
    if (!opened.ok) return this.#onRejected(opened.error)
    if (!this.#isOpening) return this.#stand(opened.value)
    const { text, version, epoch } = opened.value
    const resumes = this.#resumes
    const state = await this.#firstState(text)
    if (this.#isOver) return
    if (resumes !== this.#resumes) return this.#open(id)
    if (!this.#isOpening) return this.#stand(opened.value)
    this.#offset = version
    this.#epoch = epoch
    this.#beginWith(text, state, false)
  }

  #firstState(text: string): Promise<EditorState> {
    const pause = () => new Promise<void>((resume) => this.#ports.after(0, resume))
    return firstState(text, (doc) => this.#stateOf(doc), pause)
  }

  #beginWith(text: string, state: EditorState, isEarly: boolean): void {
    this.#hasOldEnds = hasOldEnds(text)
    this.#base = state.doc
    this.#state = state
    this.status.merge({ phase: 'open', isEarly, problem: null })
  }

  async #stand(opened: OpenedNote): Promise<void> {
    this.#hasOldEnds = hasOldEnds(opened.text)
    const { id } = opened.summary
    const missed = opened.epoch === this.#epoch ? await this.#missed(id) : null
    if (this.#inDoubtCount > 0 || this.#isRestored) {
      // The text may include steps of ours that are not durable yet, so wait until they are.
      const saved = await this.#ports.call('notes/kept', { id })
      if (!saved.ok) return this.#onRejected(saved.error)
    }
    this.#epoch = opened.epoch
    const known = this.#early?.text === opened.text ? this.#early.doc : null
    this.#early = null
    if (missed === null) this.#resyncByDiff(opened.version, known ?? textOf(opened.text))
    else {
      this.#apply(missed.steps)
      this.#inDoubtCount = 0
    }
    this.status.merge({ isEarly: false, problem: null })
  }

  /** The steps since our version; null if the main process no longer has them all. */
  #missed(id: NoteId): Promise<StepBatch | null> {
    return this.#ports.call('notes/pull', { id, version: this.version })
  }

  /** Without a common version, the diff from our base to `text` becomes one remote step. */
  #resyncByDiff(version: number, text: Text): void {
    const steps = sendableUpdates(this.#state)
    const maybeThere = this.#isRestored
      ? pushEnds(this.#inDoubtCount, steps.length)
      : [this.#inDoubtCount]
    const edits = steps.map(({ changes }) => changes)
    const { arrived, changes } = resynchronise(this.#base, edits, maybeThere, text)
    if (arrived > 0) this.#dispatch(receiveUpdates(this.#state, steps.slice(0, arrived)))
    this.#receiveForeign(changes)
    this.#base = text
    this.#inDoubtCount = 0
    this.#offset = version - getSyncedVersion(this.#state)
  }

  #receiveForeign(changes: ChangeSet): void {
    if (changes.empty) return
    this.#dispatch(receiveUpdates(this.#state, [{ changes, author: '' }]))
  }

  /** Applies steps. A step that the main process made at this window's request is added to the undo history. */
  #apply(steps: StepBatch['steps']): void {
    const own = steps.findIndex((step) => step.author === this.#ports.window())
    if (own < 0) return this.#applyAll(steps)
    this.#applyAll(steps.slice(0, own))
    const before = this.#state.doc
    this.#applyAll(steps.slice(own, own + 1))
    this.change((state) => recordUndoGroup(state, { before, after: state.doc }))
    this.#apply(steps.slice(own + 1))
  }

  #applyAll(steps: StepBatch['steps']): void {
    if (steps.length === 0) return
    const received = []
    let doc = this.#base
    for (const step of steps) {
      const changes = ChangeSet.fromJSON(
        this.#hasOldEnds ? fromOldEnds(step.changes) : step.changes,
      )
      if (changes.length !== doc.length) return void this.resume() // our base text is out of sync
      doc = changes.apply(doc)
      received.push({ author: step.author, changes })
    }
    this.#base = doc
    this.#dispatch(receiveUpdates(this.#state, received))
    const foreign = steps.findLast((step) => step.author !== this.#ports.author)
    if (foreign !== undefined) this.#recordRemoteEdit(foreign.author, Date.now())
  }

  #recordRemoteEdit(author: string, at: number): void {
    const { foreign } = this.status.get()
    const isNews = foreign?.author !== author || at - foreign.at >= foreignGapMs
    if (isNews) this.status.merge({ foreign: { author, at } })
  }

  /**
   * A remote step waits during IME composition, which it would interrupt. Our own step waits for the reply to its push, because
   * the main process broadcasts steps before they are durable.
   */
  #mustHold(batch: StepBatch): boolean {
    if (this.#resuming || this.#held.length > 0 || this.#isOpening) return true
    const isForeign = batch.steps.some((step) => step.author !== this.#ports.author)
    return isForeign ? this.#view?.composing === true : this.#inDoubtCount > 0
  }

  #release(): void {
    if (this.#resuming) return
    const held = this.#held
    this.#held = []
    for (const steps of held) this.receive(steps)
  }

  #dispatch(transaction: Transaction): void {
    if (this.#view === null) {
      this.#state = transaction.state
      this.edits.set(this.edits.get() + 1)
    } else this.#view.dispatch(transaction)
    this.#countUnsent()
  }

  // ---- our own steps ---------------------------------------------------------------------------------------------

  /** One push at a time; edits made meanwhile go into the next push. */
  async #push(): Promise<void> {
    const id = this.#id
    if (id === null || this.#pushing || this.#resuming || this.#held.length > 0) return
    if (this.status.get().phase !== 'open' || this.#cancelRetry !== null) return
    const unsent = sendableUpdates(this.#state).slice(0, pushStepsMax)
    if (unsent.length === 0) return
    const steps = unsent.map(({ author, changes }) => {
      const made = changes.toJSON() as Changes
      return { author, changes: this.#hasOldEnds ? toOldEnds(made) : made }
    })
    const push: StepBatch = { id, version: this.version, steps }
    this.#pushing = true
    this.#inDoubtCount = steps.length
    this.#typedSincePush = null
    try {
      const response = await this.#ports.call('notes/push', push)
      this.#inDoubtCount = 0
      if (response.ok) this.status.merge({ since: this.#typedSincePush })
      this.#release()
      if (response.ok) {
        this.status.merge({ problem: null })
        this.receive(push) // unless the event came first
      } else if ('missed' in response.error) {
        this.receive(response.error.missed)
      } else {
        this.#onRejected(response.error)
      }
    } catch (error) {
      if (!(error instanceof LostConnection)) throw error // kept; the next connection resumes
      return
    } finally {
      this.#pushing = false
    }
    await this.#push()
  }

  #onRejected(error: CallError): void {
    if (error.kind === 'not-found') return this.purged()
    this.status.merge({ problem: errorText(error) })
    this.#cancelRetry ??= this.#ports.after(rejectedRetryMs, () => {
      this.#cancelRetry = null
      void this.resume()
    })
  }

  // ---- a draft ---------------------------------------------------------------------------------------------------

  async #becomeNote(): Promise<void> {
    try {
      await this.#create()
    } catch (error) {
      // The keystrokes stay; the next connection, or the retry, tries again.
      if (!(error instanceof LostConnection || error instanceof NotCreated)) throw error
    }
  }

  #create(): Promise<NoteId> {
    this.#creating ??= this.#ports
      .call('notes/create', { id: this.#ports.draftId })
      .then(async (created) => {
        if (!created.ok) {
          this.#onRejected(created.error)
          throw new NotCreated(errorText(created.error))
        }
        this.#id = created.value.id
        this.#ports.created(created.value.id)
        await this.resume()
        return created.value.id
      })
      .finally(() => {
        this.#creating = null
      })
    return this.#creating
  }

  #stateOf(doc: Text): EditorState {
    return EditorState.create({
      doc,
      extensions: [
        collab(this.#ports.author),
        sessionNote.of(() => this.#id),
        this.#ports.extensions,
      ],
    })
  }
}
