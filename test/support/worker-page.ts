/** Speaks to a phone's worker as its page does, through any kind of port. */
import type { CallName, Calls } from '../../src-shared/ipc/calls.ts'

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

  /** The latest event of this name. */
  heard(name: string): unknown {
    return this.posted.findLast(({ hear }) => hear === name)?.event
  }
}
