/** A window without a page: it opens notes and pushes steps over the window's socket. */
import { once } from 'node:events'
import { WebSocket } from 'ws'
import type { OpenedNote, StepBatch } from '../../../src-shared/ipc/contract.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import type { HeadlessDevice } from '../../support/headless-device.ts'

type Answer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: { readonly kind: string; readonly missed?: StepBatch } }

export interface Editor {
  readonly id: string
  text: string
  version: number
}

export class SocketWindow {
  /** A call that is under way then gets no answer. */
  readonly closed: Promise<void>
  readonly #socket: WebSocket
  readonly #waiting = new Map<number, (frame: { answer?: unknown; problem?: unknown }) => void>()
  #calls = 0

  private constructor(socket: WebSocket) {
    this.#socket = socket
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()))
    socket.on('message', (data) => {
      const frame = JSON.parse(String(data))
      this.#waiting.get(frame.id)?.(frame)
      this.#waiting.delete(frame.id)
    })
    // The device may be killed before the window closes.
    socket.on('error', () => undefined)
  }

  static async connect(device: HeadlessDevice): Promise<SocketWindow> {
    const { api, token } = device.apiFile()
    const protocols = ['quire.window.v1', `quire.token.${token}`]
    const socket = new WebSocket(`${api.replace('http', 'ws')}/v1/window`, protocols)
    await once(socket, 'open')
    return new SocketWindow(socket)
  }

  async open(id: string): Promise<Editor> {
    const opened = await this.call<OpenedNote>('notes/open', { id })
    if (!opened.ok) throw new Error(`a note did not open: ${opened.error.kind}`)
    return { id, text: opened.value.text, version: opened.value.version }
  }

  /** Resolves when the edit is saved. If the text has changed meanwhile, the edit is made anew. */
  async edit(editor: Editor, changesOf: (text: string) => Changes): Promise<void> {
    for (;;) {
      const { id, version } = editor
      const changes = changesOf(editor.text)
      const steps = [{ author: 'bench', changes }]
      const pushed = await this.call<{ version: number }>('notes/push', { id, version, steps })
      if (pushed.ok) {
        editor.text = splice(editor.text, changes)
        editor.version = pushed.value.version
        return
      }
      const { missed } = pushed.error
      if (missed === undefined) {
        const reopened = await this.open(id)
        if (reopened.version === version) throw new Error(`refused: ${JSON.stringify(pushed)}`)
        Object.assign(editor, reopened)
        continue
      }
      for (const step of missed.steps) editor.text = splice(editor.text, step.changes)
      editor.version += missed.steps.length
    }
  }

  get isOpen(): boolean {
    return this.#socket.readyState === WebSocket.OPEN
  }

  close(): void {
    this.#socket.close()
  }

  call<T>(call: string, ask: unknown): Promise<Answer<T>> {
    const id = ++this.#calls
    this.#socket.send(JSON.stringify({ id, call, ask }))
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, ({ answer, problem }) =>
        problem === undefined
          ? resolve(answer as Answer<T>)
          : reject(new Error(JSON.stringify(problem))),
      )
    })
  }
}
