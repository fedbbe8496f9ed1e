/**
 * An open note: a collaboration client of the main process, which owns the text. Local edits show at once, are sent as steps, and
 * are rebased over remote steps. The session outlives its editor, so switching notes loses neither keystrokes nor the undo
 * history. It also survives a lost connection or a killed main process: it keeps its steps until they are durable, and rebases
 * them onto the current text if version numbers restart.
 */

import type { EditorState, Transaction } from '@codemirror/state'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { type CallError, errorText } from '../../src-shared/i18n/fields.ts'
import type { NoteSummary, StepBatch } from '../../src-shared/ipc/contract.ts'
import type { Renamed } from '../../src-shared/ipc/links.ts'
import { unlessLost } from '../bridge/bridge.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { collab, sendableUpdates } from './collab.ts'
import { sessionDataKind, sessionNote } from './note-of.ts'
import {
  isDeleted,
  type SessionPorts,
  type SessionStatus,
  type UnsentEdits,
  type ViewLike,
} from './session-ports.ts'
import { StepSync } from './step-sync.ts'
import { SyncedDocument } from './synced-document.ts'

/** The tentative note could not be created. The message is meant for the user. */
class NotCreated extends Error {
  override readonly name = 'NotCreated'
}

export class NoteSession {
  readonly status = createStore<SessionStatus>({
    phase: 'opening',
    isEarly: false,
    unsent: 0,
    since: null,
    problem: null,
    remoteEdit: null,
  })
  /** Counts text changes, for components that show the text outside the editor. */
  readonly edits: Readable<number>
  /** A typed title that the main process has not confirmed yet. */
  readonly title = createStore<string | null>(null)
  /** The note as it was opened, with the title given since. It stands in until the list has loaded. */
  readonly summary = createStore<NoteSummary | undefined>(undefined)
  readonly #ports: SessionPorts
  readonly #document: SyncedDocument
  readonly #sync: StepSync
  #id: NoteId | null
  #creating: Promise<NoteId> | null = null
  #isPrefilling = false
  /** The explicit title that `title` was typed over; null: there was none. */
  #titleBefore: string | null | undefined
  /** Sending `title` has failed, so the device may never have had it. */
  #isTitleWaiting = false

  /** A tentative note has no id. It is created at the first keystroke, so an untouched one leaves no empty note. */
  constructor(ports: SessionPorts, id: NoteId | null) {
    this.#ports = ports
    this.#id = id
    const extensions = [
      collab(ports.author),
      sessionNote.of(() => this.#id),
      sessionDataKind.of(() => this.summary.get()?.dataKind ?? null),
      ports.extensions,
    ]
    this.#document = new SyncedDocument(extensions, () => this.#countUnsent())
    this.#sync = new StepSync(ports, this, this.#document)
    this.edits = this.#document.edits
    if (id === null) this.status.merge({ phase: 'open' })
  }

  /** Rebuilds a session after a reload. `ports` must have the original author id. */
  static restore(ports: SessionPorts, edits: UnsentEdits): NoteSession {
    const session = new NoteSession(ports, edits.isDraft ? null : edits.note)
    session.#restore(edits)
    return session
  }

  #restore({ text, version, epoch, steps, sent, title, hasNotArrived }: UnsentEdits): void {
    this.#sync.isRestored = !hasNotArrived
    this.title.set(title)
    if (steps.length > 0) {
      this.#document.decode(text, steps)
      this.#document.version = version
      this.#document.epoch = epoch
      this.#sync.inDoubtCount = sent
      this.status.merge({ phase: 'open' })
    }
    this.#countUnsent()
  }

  get author(): string {
    return this.#ports.author
  }

  /** Call after the unsent edits of a deleted note were saved as a new note. */
  discardUnsent(): void {
    this.title.set(null)
    this.status.merge({ unsent: 0, since: null })
  }

  /** The edits that would be lost if the window closed now, or null. */
  get unsentEdits(): UnsentEdits | null {
    const { author, tentativeId } = this.#ports
    const title = this.title.get()
    const { text, steps } = this.#document.encode()
    const isUntouched = this.#id === null && this.status.get().unsent === 0
    if (isUntouched || (steps.length === 0 && title === null)) return null
    return {
      author,
      note: this.#id ?? tentativeId,
      isDraft: this.#id === null,
      epoch: this.#document.epoch,
      version: this.version,
      text,
      steps,
      sent: this.#sync.inDoubtCount,
      title,
    }
  }

  get id(): NoteId | null {
    return this.#id
  }

  /** The id that the note has, or gets when it is created. */
  get futureId(): NoteId {
    return this.#id ?? this.#ports.tentativeId
  }

  get state(): EditorState {
    return this.#document.state
  }

  /** The text with its original line ends. */
  get text(): string {
    const text = this.#document.state.doc.toString()
    return this.#document.hasCrLineEnds ? text.replaceAll('\n', '\r') : text
  }

  get version(): number {
    return this.#document.version
  }

  get isAttached(): boolean {
    return this.#document.view !== null
  }

  attach(view: ViewLike): void {
    this.#document.view = view
  }

  detach(): void {
    this.#document.view = null
    this.onCompositionEnd()
  }

  /** Called after the view has applied the transactions; `state` is the result. */
  applyTransactions(state: EditorState, transactions: readonly Transaction[]): void {
    this.#document.state = state
    if (!transactions.some((transaction) => transaction.docChanged)) return
    this.#document.edits.set(this.edits.get() + 1)
    if (this.#isPrefilling) return
    this.#sync.typedSincePush ??= performance.now()
    this.#countUnsent()
    if (this.#id === null) void this.#becomeNote()
    else void this.#sync.push()
  }

  /** Applies a local edit, with or without an attached editor. */
  change(make: (state: EditorState) => Transaction): void {
    const transaction = make(this.#document.state)
    if (this.#document.view === null) this.applyTransactions(transaction.state, [transaction])
    else this.#document.view.dispatch(transaction)
  }

  /** Gives a tentative note a text to start from. It is still created only at the first keystroke. */
  prefill(text: string, anchor: number): void {
    this.#isPrefilling = this.#id === null
    this.change((state) =>
      state.update({ changes: { from: 0, insert: text }, selection: { anchor } }),
    )
    this.#isPrefilling = false
  }

  /** Accepts steps from the main process. They may come in any order, be repeated, or be this session's own. */
  receive(batch: StepBatch): void {
    this.#sync.receive(batch)
  }

  /** Applies the steps that were held back during IME composition. */
  onCompositionEnd(): void {
    this.#sync.applyHeld()
    void this.#sync.push()
  }

  /**
   * Renames the note; '' makes the title follow the first line again. Without a connection, the title is sent on reconnect. Returns the
   * error, if any. Rejects with NotCreated. `before` is the explicit title that the user saw: another one is listed as a conflict.
   */
  async retitle(
    title: string,
    before?: string | null,
    done?: (renamed: Renamed) => void,
  ): Promise<CallError | null> {
    if (!this.#isTitleWaiting) this.#titleBefore = before
    this.#setTitle(title)
    const error = await this.#sendTitle(done)
    if (error !== null) this.#setTitle(null)
    return error
  }

  async #sendTitle(done?: (renamed: Renamed) => void): Promise<CallError | null> {
    const title = this.title.get()
    if (title === null || isDeleted(this.status.get())) return null
    const seen = this.#titleBefore === undefined ? {} : { before: this.#titleBefore }
    this.#isTitleWaiting = false
    try {
      const id = await this.ensureNote()
      const response = await this.#ports.call('links/rename', { id, name: title || null, ...seen })
      if (!response.ok) return response.error
      const summary = this.summary.get()
      if (summary !== undefined) this.summary.set({ ...summary, title, titleDerived: title === '' })
      if (this.title.get() === title) this.#setTitle(null)
      done?.(response.value)
    } catch (error) {
      this.#isTitleWaiting = true
      unlessLost(error) // the next connection sends it again
    }
    return null
  }

  #setTitle(title: string | null): void {
    this.title.set(title)
    this.#countUnsent()
  }

  #countUnsent(): void {
    const titles = this.title.get() === null ? 0 : 1
    const unsent = sendableUpdates(this.#document.state).length + titles
    const { since } = this.status.get()
    this.status.merge({ unsent, since: unsent === 0 ? null : (since ?? performance.now()) })
  }

  /** The note of this session, created if it was tentative. Rejects with LostConnection or NotCreated. */
  ensureNote(): Promise<NoteId> {
    return this.#id === null ? this.#create() : Promise.resolve(this.#id)
  }

  /** Opens the note, or opens it again after anything may have been missed. */
  async resume(): Promise<void> {
    const id = this.#id
    if (id === null) {
      if (this.status.get().unsent > 0) await this.#becomeNote()
      if (this.#id !== null) await this.#sendTitle()
      return
    }
    const hasResumed = await this.#sync.resume(id)
    if (hasResumed && this.#creating === null) await this.#sendTitle()
  }

  /** Shows the text while the device is still starting. */
  async openEarly(): Promise<void> {
    if (this.#id !== null) await this.#sync.openEarly(this.#id)
  }

  onPurged(): void {
    this.#sync.onPurged()
  }

  async #becomeNote(): Promise<void> {
    try {
      await this.#create()
    } catch (error) {
      // The keystrokes stay; the next connection, or the retry, tries again.
      if (!(error instanceof NotCreated)) unlessLost(error)
    }
  }

  #create(): Promise<NoteId> {
    this.#creating ??= this.#ports
      .call('notes/create', { id: this.#ports.tentativeId })
      .then(async (created) => {
        if (!created.ok) {
          this.#sync.onRejected(created.error)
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
}
