import type { NodeId } from '../../consensus/raft/entry.ts'
import type { Message } from '../../consensus/raft/message.ts'

/**
 * After each commit, the leader tells every member with an append that has no entries. Such a notice waits for the end of this turn
 * of the event loop, so that the edit's author is answered first. A later append of that turn replaces it, because it has the commit
 * index too. To raft that is a lost message, whose successor has arrived.
 */
export class CommitNotices {
  readonly #send: (message: Message) => void
  readonly #atEndOfTurn: (call: () => void) => void
  readonly #held = new Map<NodeId, Message>()
  #isScheduled = false

  constructor(send: (message: Message) => void, atEndOfTurn: (call: () => void) => void) {
    this.#send = send
    this.#atEndOfTurn = atEndOfTurn
  }

  /** Takes every message, and sends the others at once. */
  send(message: Message): void {
    if (message.type !== 'MsgApp') return this.#send(message)
    if (message.entries.length > 0) {
      this.#held.delete(message.to)
      return this.#send(message)
    }
    this.#held.set(message.to, message)
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.#atEndOfTurn(() => this.#flush())
  }

  #flush(): void {
    const notices = [...this.#held.values()]
    this.#held.clear()
    this.#isScheduled = false
    for (const notice of notices) this.#send(notice)
  }
}
