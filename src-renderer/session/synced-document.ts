/** The editor's state, and the main process's text that its unconfirmed steps are based on. step-sync.ts does the communication. */
import { ChangeSet, EditorState, type Extension, Text, type Transaction } from '@codemirror/state'
import type { StepBatch } from '../../src-shared/ipc/contract.ts'
import type { Changes } from '../../src-shared/notes/replicated/splice.ts'
import { createStore } from '../ui/store.ts'
import { confirmSteps, getSyncedVersion, receiveUpdates, sendableUpdates } from './collab.ts'
import { fromCrLineEnds, toCrLineEnds } from './difference.ts'
import { pushStepsMax, resynchronize } from './resynchronize.ts'
import { withRewritesAsTyped } from './rewritten-links.ts'
import type { ViewLike } from './session-ports.ts'
import { historyOwner, takeOver } from './shared-history.ts'
import { decodeSteps, encodeSteps } from './step-codec.ts'

export class SyncedDocument {
  /** Counts text changes. */
  readonly edits = createStore(0)
  state: EditorState
  view: ViewLike | null = null
  /** The main process's text has CR line ends, so steps are converted in both directions. */
  hasCrLineEnds = false
  /** Identifies the run of the main process that the version numbers belong to. */
  epoch: string | null = null
  /** The main process's text at our version: the screen without our unconfirmed steps. */
  #base = Text.empty
  /** The main process's version minus the collab extension's version, which cannot be set. */
  #offset = 0
  readonly #extensions: Extension
  readonly #onReceived: () => void

  /** `onReceived` is called after steps were confirmed, or remote ones applied. */
  constructor(extensions: Extension, onReceived: () => void) {
    this.#extensions = extensions
    this.#onReceived = onReceived
    this.state = this.stateOf(Text.empty)
  }

  get version(): number {
    return this.#offset + getSyncedVersion(this.state)
  }

  set version(version: number) {
    this.#offset = version - getSyncedVersion(this.state)
  }

  get unconfirmed(): readonly ChangeSet[] {
    return sendableUpdates(this.state).map(({ changes }) => changes)
  }

  stateOf(doc: Text): EditorState {
    return EditorState.create({ doc, extensions: this.#extensions })
  }

  /** Starts over from a state that has no unconfirmed steps. */
  reset(state: EditorState): void {
    this.#base = state.doc
    this.state = state
  }

  /** The text and its unconfirmed steps, as they are stored across a reload. */
  encode(): ReturnType<typeof encodeSteps> {
    return encodeSteps(this.#base, this.unconfirmed)
  }

  decode(text: string, steps: readonly Changes[]): void {
    const { base, edits } = decodeSteps(text, steps)
    this.reset(this.stateOf(base))
    for (const changes of edits) this.state = this.state.update({ changes }).state
  }

  /** The unconfirmed steps that fit into one push, in the main process's form. */
  stepsToPush(): StepBatch['steps'] {
    return sendableUpdates(this.state)
      .slice(0, pushStepsMax)
      .map(({ author, changes }) => {
        const json = changes.toJSON() as Changes
        return { author, changes: this.hasCrLineEnds ? toCrLineEnds(json) : json }
      })
  }

  /** What the device records with the next push: the first conflict that arose when its steps were rebased, and a restoration. */
  recordsToPush(): Pick<StepBatch, 'conflict' | 'isRestoration'> {
    const steps = sendableUpdates(this.state).slice(0, pushStepsMax)
    const conflict = steps.find((step) => step.conflict !== undefined)?.conflict
    const isRestoration = steps.some((step) => step.isRestoration)
    return { ...(conflict && { conflict }), ...(isRestoration && { isRestoration }) }
  }

  /** Applies steps that follow our version. False, with nothing changed, if they do not fit our base text. */
  receive(steps: StepBatch['steps'], isUndoable = false): boolean {
    const received = []
    let doc = this.#base
    for (const step of steps) {
      const changes = ChangeSet.fromJSON(
        this.hasCrLineEnds ? fromCrLineEnds(step.changes) : step.changes,
      )
      if (changes.length !== doc.length) return false
      doc = changes.apply(doc)
      received.push({ author: step.author, changes })
    }
    const base = this.#base
    this.#base = doc
    if (confirmSteps(this.state, received)) this.#onReceived()
    else if (isUndoable) this.#dispatch(receiveUpdates(this.state, received, base, true))
    else this.#dispatchRemote(receiveUpdates(this.state, received, base))
    return true
  }

  /**
   * Without a common version, the diff from our base to `text` becomes one remote step. `counts`: how many of our steps may be in
   * `text` already.
   */
  resyncByDiff(version: number, text: Text, counts: readonly number[]): void {
    const steps = sendableUpdates(this.state)
    const { arrived, changes } = resynchronize(this.#base, this.unconfirmed, counts, text)
    const received = [
      ...steps.slice(0, arrived),
      ...(changes.empty ? [] : [{ changes, author: '' }]),
    ]
    if (received.length > 0) this.#dispatchRemote(receiveUpdates(this.state, received, this.#base))
    this.#base = text
    this.version = version
  }

  #dispatchRemote(transaction: Transaction): void {
    const typed = historyOwner(this.state) === null ? withRewritesAsTyped(transaction) : null
    this.#dispatch(transaction)
    if (typed !== null) this.#dispatch(this.state.update({ effects: takeOver(this.state, typed) }))
  }

  #dispatch(transaction: Transaction): void {
    if (this.view === null) {
      this.state = transaction.state
      this.edits.set(this.edits.get() + 1)
    } else this.view.dispatch(transaction)
    this.#onReceived()
  }
}
