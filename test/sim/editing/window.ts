import { ChangeSet, EditorState, type Text } from '@codemirror/state'
import type { Document } from '../../../src-main/logic/edits/document.ts'
import { push, stepsSince } from '../../../src-main/logic/edits/window-steps.ts'
import {
  collab,
  getSyncedVersion,
  receiveUpdates,
  sendableUpdates,
} from '../../../src-renderer/session/collab.ts'
import type { TextStep } from '../../../src-shared/ipc/steps.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'

/** An editor as the real window has it: CodeMirror with its collaboration client, its texts exact ("\n" is the only line end). */
export class Window {
  readonly noteId: string
  readonly #startVersion: number
  #state: EditorState
  /** The text without the unconfirmed steps. */
  #base: Text

  constructor(id: string, document: Document) {
    this.noteId = document.noteId
    this.#startVersion = document.version
    this.#state = EditorState.create({
      doc: document.text,
      extensions: [EditorState.lineSeparator.of('\n'), collab(id)],
    })
    this.#base = this.#state.doc
  }

  get text(): string {
    return this.#state.sliceDoc()
  }

  get #version(): number {
    return this.#startVersion + getSyncedVersion(this.#state)
  }

  get hasUnsent(): boolean {
    return sendableUpdates(this.#state).length > 0
  }

  type(from: number, to: number, insert: string): void {
    this.#state = this.#state.update({ changes: { from, to, insert } }).state
  }

  /** Pushes what it has; with `isResponseLost` it never learns what became of it. Answers the document afterwards. */
  push(document: Document, at: string, isResponseLost: boolean): Document {
    const steps = sendableUpdates(this.#state).map(({ author, changes }) => ({
      author,
      changes: changes.toJSON() as unknown,
    }))
    if (steps.length === 0) return document
    const pushed = push(document, this.#version, steps, at)
    if (pushed.ok) {
      if (!isResponseLost) this.pull(pushed.value)
      return pushed.value
    }
    if (pushed.error.kind === 'refused') throw new Error(`refused: ${pushed.error.reason}`)
    if (pushed.error.kind === 'too-large') throw new Error('nobody types so much here')
    if (pushed.error.kind === 'reopen') throw new Error('a window of this process must not be lost')
    if (!isResponseLost) this.#receive(pushed.error.missed)
    return document
  }

  /** Takes in everything the document has beyond it. */
  pull(document: Document): void {
    const missed = stepsSince(document, this.#version)
    if (missed === null) throw new Error('a window of this process must not be lost')
    this.#receive(missed)
  }

  #receive(steps: readonly TextStep[]): void {
    if (steps.length === 0) return
    const received = steps.map(({ author, changes }) => ({
      author,
      changes: ChangeSet.fromJSON(changes as Changes),
    }))
    this.#state = receiveUpdates(this.#state, received, this.#base).state
    for (const { changes } of received) this.#base = changes.apply(this.#base)
  }
}
