/** Speaks to a phone's worker as its page does, through any kind of port. */
import type { CallName, Calls } from '../../src-shared/ipc/calls.ts'
import type { AddedFile } from '../../src-shared/ipc/files.ts'
import { value } from '../app/support/devices.ts'

interface Posted {
  readonly id?: number
  readonly answer?: unknown
  readonly problem?: { readonly message: string }
  readonly hear?: string
  readonly event?: unknown
}

export class WorkerPage {
  /** All that the worker has posted. */
  readonly posted: Posted[] = []
  readonly #send: (text: string) => void
  readonly #waiting = new Map<number, (frame: Posted) => void>()
  #lastId = 0

  constructor(send: (text: string) => void) {
    this.#send = send
  }

  receive(frame: Posted): void {
    this.posted.push(frame)
    this.#waiting.get(frame.id ?? 0)?.(frame)
  }

  async call<N extends CallName>(name: N, ask: Calls[N]['params']): Promise<Calls[N]['result']> {
    const id = ++this.#lastId
    const { answer, problem } = await new Promise<Posted>((resolve) => {
      this.#waiting.set(id, resolve)
      this.#send(JSON.stringify({ id, call: name, ask }))
    })
    if (problem !== undefined) throw new Error(problem.message)
    return answer as Calls[N]['result']
  }

  /** Types at the end of a note, and resolves when that is saved. */
  async append(id: string, typed: string): Promise<void> {
    const { version, text } = value(await this.call('notes/open', { id }))
    const steps = [{ author: 'test', changes: [text.length, [0, ...typed.split('\n')]] }]
    value(await this.call('notes/push', { id, version, steps }))
  }

  async attach(note: string, name: string, content: Buffer): Promise<AddedFile> {
    const chunkBytes = 1024 * 1024
    for (let from = 0; ; from += chunkBytes) {
      const bytes = content.toString('base64', from, from + chunkBytes)
      const isLast = from + chunkBytes >= content.length
      const added = value(
        await this.call('files/add', { run: 'a', note, name, from, bytes, isLast }),
      )
      if (added !== null) return added
    }
  }

  /** The latest event of this name. */
  heard(name: string): unknown {
    return this.posted.findLast(({ hear }) => hear === name)?.event
  }
}
