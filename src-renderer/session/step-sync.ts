/**
 * One session's exchange of steps (text changes) with the main process: it opens the note, pushes local steps, receives remote ones,
 * and catches up after a gap. A local step counts as confirmed only when the main process has made it durable.
 */
import type { EditorState, Text } from '@codemirror/state'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { hasCrLineEnds } from '../../src-shared/basics/line-break.ts'
import { type CallError, errorText } from '../../src-shared/i18n/fields.ts'
import type { OpenedNote, StepBatch } from '../../src-shared/ipc/contract.ts'
import { unlessLost } from '../bridge/bridge.ts'
import type { Store } from '../ui/store.ts'
import { textOf } from './difference.ts'
import { firstState } from './first-state.ts'
import { pushEnds } from './resynchronize.ts'
import { isDeleted, type SessionPorts, type SessionStatus } from './session-ports.ts'
import { historyOwner } from './shared-history.ts'
import type { SyncedDocument } from './synced-document.ts'

/** Minimum interval between updates of `status.remoteEdit` for the same author, in ms. */
const remoteEditGapMs = 1_000
/** How long a rejected push waits before it is tried again, in ms. */
const rejectedRetryMs = 3_000

interface SyncedSession {
  readonly id: NoteId | null
  readonly status: Store<SessionStatus>
  readonly summary: Store<OpenedNote['summary'] | undefined>
  resume(): Promise<void>
}

export class StepSync {
  /** How many of the first unconfirmed steps were sent with an unknown outcome. */
  inDoubtCount = 0
  /** Restored after a reload: the previous page or a duplicate tab may already have sent all the steps. */
  isRestored = false
  /** Time of the first edit after the current push began (ms), or null. */
  typedSincePush: number | null = null
  readonly #ports: SessionPorts
  readonly #session: SyncedSession
  readonly #status: Store<SessionStatus>
  readonly #document: SyncedDocument
  /** What `openEarly` showed, until the note is open. Mostly the text is then the same, and need not be split and compared. */
  #early: { readonly text: string; readonly doc: Text } | null = null
  /** Received batches that cannot be applied yet; see `#mustHold`. */
  #held: StepBatch[] = []
  #isPushing = false
  #isPurgedDuringPush = false
  #isResuming = false
  /** Counts calls of `resume`. One that comes while a long text is being opened may mean a new connection. */
  #resumes = 0
  #cancelRetry: (() => void) | null = null

  constructor(ports: SessionPorts, session: SyncedSession, document: SyncedDocument) {
    this.#ports = ports
    this.#session = session
    this.#status = session.status
    this.#document = document
  }

  get #isOpening(): boolean {
    return this.#status.get().phase === 'opening'
  }

  get #isDeleted(): boolean {
    return isDeleted(this.#status.get())
  }

  /** Opens the note, catches up and pushes. False if another call is doing that, or the note was deleted. */
  async resume(id: NoteId): Promise<boolean> {
    this.#resumes++
    if (this.#isResuming || this.#isDeleted) return false
    this.#isResuming = true
    try {
      await this.#open(id)
    } catch (error) {
      unlessLost(error) // the next connection resumes again
    } finally {
      this.#isResuming = false
    }
    this.applyHeld()
    await this.push()
    return true
  }

  /** Shows the stored text, read-only, while the device is still starting. */
  async openEarly(id: NoteId): Promise<void> {
    if (!this.#isOpening) return
    const text = await this.#ports.call('notes/first-text', { id }).catch(() => null) // `resume` reports errors
    if (text === null) return
    const state = await this.#firstState(text)
    if (!this.#isOpening) return
    this.#early = { text, doc: state.doc }
    this.#load(text, state)
    this.#status.merge({ phase: 'open', isEarly: true, problem: null })
  }

  receive(batch: StepBatch): void {
    if (batch.id !== this.#session.id || this.#isDeleted) return
    if (this.#mustHold(batch)) {
      this.#held.push(batch)
      return
    }
    const known = this.#document.version - batch.version
    if (known < 0)
      void this.#session.resume() // an event was missed
    else this.#apply(batch.steps.slice(known))
  }

  /** Applies the batches that were held back, unless they must still wait. */
  applyHeld(): void {
    if (this.#isResuming) return
    const held = this.#held
    this.#held = []
    for (const batch of held) this.receive(batch)
  }

  /** One push at a time; edits made meanwhile go into the next push. */
  async push(): Promise<void> {
    const { id } = this.#session
    if (id === null || this.#isPushing || this.#isResuming || this.#held.length > 0) return
    if (this.#status.get().phase !== 'open' || this.#cancelRetry !== null) return
    const steps = this.#document.stepsToPush()
    if (steps.length === 0) return
    const push: StepBatch = {
      id,
      version: this.#document.version,
      steps,
      ...this.#document.recordsToPush(),
    }
    this.#isPushing = true
    this.inDoubtCount = steps.length
    this.typedSincePush = null
    try {
      const response = await this.#ports.call('notes/push', push)
      this.inDoubtCount = 0
      if (response.ok) this.#status.merge({ since: this.typedSincePush })
      this.applyHeld()
      if (response.ok) {
        this.#status.merge({ problem: null })
        this.receive(push) // unless the event came first
      } else if ('missed' in response.error) {
        this.receive(response.error.missed)
      } else {
        this.onRejected(response.error)
      }
    } catch (error) {
      return unlessLost(error) // the steps are kept; the next connection resumes
    } finally {
      this.#isPushing = false
      if (this.#isPurgedDuringPush) this.onPurged()
    }
    await this.push()
  }

  onRejected(error: CallError): void {
    if (error.kind === 'not-found') return this.onPurged()
    this.#status.merge({ problem: errorText(error) })
    this.#cancelRetry ??= this.#ports.after(rejectedRetryMs, () => {
      this.#cancelRetry = null
      void this.#session.resume()
    })
  }

  /**
   * Marks the note as permanently deleted. If a push is in flight, this waits for its response: the device rescues the steps that it
   * has accepted, and the window must not rescue them a second time.
   */
  onPurged(): void {
    this.#isPurgedDuringPush = this.#isPushing
    if (this.#isPushing) return
    this.#cancelRetry?.()
    this.#status.merge({ phase: this.#isOpening ? 'missing' : 'gone' })
  }

  async #open(id: NoteId): Promise<void> {
    this.#held = []
    const opened = await this.#ports.call('notes/open', { id })
    if (!opened.ok) return this.onRejected(opened.error)
    this.#session.summary.set(opened.value.summary)
    if (!this.#isOpening) return this.#catchUp(opened.value)
    const { text, version, epoch } = opened.value
    const resumes = this.#resumes
    const state = await this.#firstState(text)
    if (this.#isDeleted) return
    if (resumes !== this.#resumes) return this.#open(id)
    if (!this.#isOpening) return this.#catchUp(opened.value)
    this.#load(text, state)
    this.#document.version = version
    this.#document.epoch = epoch
    this.#status.merge({ phase: 'open', isEarly: false, problem: null })
  }

  #firstState(text: string): Promise<EditorState> {
    const pause = () => new Promise<void>((resume) => this.#ports.after(0, resume))
    return firstState(text, (doc) => this.#document.stateOf(doc), pause)
  }

  #load(text: string, state: EditorState): void {
    this.#document.hasCrLineEnds = hasCrLineEnds(text)
    this.#document.reset(state)
  }

  /** Brings a text that is shown already up to date: by the missed steps if the main process still has them, else by a diff. */
  async #catchUp(opened: OpenedNote): Promise<void> {
    const document = this.#document
    document.hasCrLineEnds = hasCrLineEnds(opened.text)
    const { id } = opened.summary
    const missed =
      opened.epoch === document.epoch
        ? await this.#ports.call('notes/pull', { id, version: document.version })
        : null
    if (this.inDoubtCount > 0 || this.isRestored) {
      // The text may include steps of ours that are not durable yet, so wait until they are.
      const saved = await this.#ports.call('notes/kept', { id })
      if (!saved.ok) return this.onRejected(saved.error)
    }
    document.epoch = opened.epoch
    const known = this.#early?.text === opened.text ? this.#early.doc : null
    this.#early = null
    if (missed === null) {
      const counts = this.isRestored
        ? pushEnds(this.inDoubtCount, document.unconfirmed.length)
        : [this.inDoubtCount]
      document.resyncByDiff(opened.version, known ?? textOf(opened.text), counts)
    } else this.#apply(missed.steps)
    this.inDoubtCount = 0
    this.#status.merge({ isEarly: false, problem: null })
  }

  /** Applies steps. A step that the main process made at this window's request is added to the undo history. */
  #apply(steps: StepBatch['steps']): void {
    const requested = steps.findIndex((step) => step.author === this.#ports.window())
    if (requested < 0) return this.#applyAll(steps)
    this.#applyAll(steps.slice(0, requested))
    // Every session of the note gets the step, and the one that has their history records it.
    this.#applyAll(
      steps.slice(requested, requested + 1),
      historyOwner(this.#document.state) === null,
    )
    this.#apply(steps.slice(requested + 1))
  }

  #applyAll(steps: StepBatch['steps'], isUndoable = false): void {
    if (steps.length === 0) return
    if (!this.#document.receive(steps, isUndoable)) return void this.#session.resume() // our base text is out of sync
    const remote = steps.findLast((step) => step.author !== this.#ports.author)
    if (remote !== undefined) this.#recordRemoteEdit(remote.author, Date.now())
  }

  #recordRemoteEdit(author: string, at: number): void {
    const last = this.#status.get().remoteEdit
    const isNew = last?.author !== author || at - last.at >= remoteEditGapMs
    if (isNew) this.#status.merge({ remoteEdit: { author, at } })
  }

  /**
   * A remote step waits during IME composition, which it would interrupt. Our own step waits for the reply to its push, because
   * the main process broadcasts steps before they are durable.
   */
  #mustHold(batch: StepBatch): boolean {
    if (this.#isResuming || this.#held.length > 0 || this.#isOpening) return true
    const isRemote = batch.steps.some((step) => step.author !== this.#ports.author)
    return isRemote ? this.#document.view?.composing === true : this.inDoubtCount > 0
  }
}
