import { collab, getSyncedVersion, receiveUpdates, sendableUpdates } from '@codemirror/collab'
import { ChangeSet, EditorState } from '@codemirror/state'
import type { Document, TextStep } from '../../../src-shared/notes/editing/document.ts'
import { missedSince, push } from '../../../src-shared/notes/editing/window-steps.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'

/** An editor as the real window has it: CodeMirror with its collaboration client, its texts exact ("\n" is the only line end). */
export class Window {
  readonly noteId: string
  #state: EditorState

  constructor(id: string, document: Document) {
    this.noteId = document.noteId
    this.#state = EditorState.create({
      doc: document.text,
      extensions: [
        EditorState.lineSeparator.of('\n'),
        collab({ startVersion: document.version, clientID: id }),
      ],
    })
  }

  get text(): string {
    return this.#state.sliceDoc()
  }

  get hasUnsent(): boolean {
    return sendableUpdates(this.#state).length > 0
  }

  type(from: number, to: number, insert: string): void {
    this.#state = this.#state.update({ changes: { from, to, insert } }).state
  }

  /** Pushes what it has; with `isAnswerLost` it never learns what became of it. Answers the document afterwards. */
  push(document: Document, at: string, isAnswerLost: boolean): Document {
    const steps = sendableUpdates(this.#state).map(({ clientID, changes }) => ({
      client: clientID,
      changes: changes.toJSON() as unknown,
    }))
    if (steps.length === 0) return document
    const pushed = push(document, getSyncedVersion(this.#state), steps, at)
    if (pushed.ok) {
      if (!isAnswerLost) this.pull(pushed.value)
      return pushed.value
    }
    if (pushed.error.kind === 'refused') throw new Error(`refused: ${pushed.error.reason}`)
    if (pushed.error.kind === 'too-large') throw new Error('nobody types so much here')
    if (pushed.error.kind === 'reopen') throw new Error('a window of this process must not be lost')
    if (!isAnswerLost) this.#receive(pushed.error.missed)
    return document
  }

  /** Takes in everything the document has beyond it. */
  pull(document: Document): void {
    const missed = missedSince(document, getSyncedVersion(this.#state))
    if (missed === null) throw new Error('a window of this process must not be lost')
    this.#receive(missed)
  }

  #receive(steps: readonly TextStep[]): void {
    if (steps.length === 0) return
    const received = steps.map(({ client, changes }) => ({
      clientID: client,
      changes: ChangeSet.fromJSON(changes as Changes),
    }))
    this.#state = receiveUpdates(this.#state, received).state
  }
}
