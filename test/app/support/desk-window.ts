import { EditorSelection, type Transaction, type TransactionSpec } from '@codemirror/state'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { NoteSession } from '../../../src-renderer/session/session.ts'
import {
  redoWithGroups,
  undoGroupHistory,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'
import type { Bridge } from '../../../src-shared/ipc/calls.ts'

let windows = 0

/** A headless window on a real device, with its own session and editor state. */
export class DeskWindow {
  readonly session: NoteSession
  readonly #name: string
  readonly #device: Device
  readonly #unsubscribe: () => void
  composing = false

  private constructor(device: Device, id: string) {
    windows += 1
    this.#name = `desk-${windows}`
    this.#device = device
    const handling = handlers(device)
    const call = ((name: keyof typeof handling, request: unknown) =>
      handling[name](request, this.#name)) as Bridge['call']
    this.session = new NoteSession(
      {
        call,
        author: `${this.#name}-keys`,
        tentativeId: id,
        window: () => this.#name,
        extensions: undoGroupHistory(),
        after: later,
        created: () => undefined,
      },
      id,
    )
    this.session.attach(this)
    this.#unsubscribe = device.subscribe((event) => {
      if (event.name === 'note' && event.windows.includes(this.#name)) {
        this.session.receive(event.event)
      }
    })
  }

  static async open(device: Device, id: string): Promise<DeskWindow> {
    const window = new DeskWindow(device, id)
    await window.session.resume()
    return window
  }

  /** As the device calls it. */
  get name(): string {
    return this.#name
  }

  get text(): string {
    return this.session.state.doc.toString()
  }

  get cursor(): number {
    return this.session.state.selection.main.head
  }

  /** Puts the cursor behind the first place where the words stand; null: to the very end. */
  goBehind(text: string | null): this {
    const at = text === null ? this.text.length : this.text.indexOf(text) + text.length
    if (text !== null && !this.text.includes(text)) throw new Error(`there is no “${text}”`)
    this.#dispatch({ selection: EditorSelection.cursor(at) })
    return this
  }

  /** At the cursor, which then stands behind it, as with a keyboard. */
  type(text: string): this {
    this.#dispatch(this.session.state.replaceSelection(text))
    return this
  }

  undo(): boolean {
    return undoWithGroups(this.#target)
  }

  redo(): boolean {
    return redoWithGroups(this.#target)
  }

  /** The session's view: what comes from elsewhere. */
  dispatch(transaction: Transaction): void {
    this.session.applyTransactions(transaction.state, [transaction])
  }

  close(): void {
    this.#unsubscribe()
    this.session.detach()
    this.#device.windowClosed(this.#name)
  }

  get #target() {
    const dispatch = (all: readonly Transaction[]): void => {
      for (const each of all) this.dispatch(each)
    }
    return { state: this.session.state, dispatch }
  }

  #dispatch(spec: TransactionSpec): void {
    this.dispatch(this.session.state.update(spec))
  }
}

function later(ms: number, call: () => void): () => void {
  const timer = setTimeout(call, ms)
  return () => clearTimeout(timer)
}
