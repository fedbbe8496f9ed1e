/**
 * Raft creates a message for each proposal and an acknowledgement for each append. Messages sent together to one member are
 * combined here: the receiver reaches the same state with far fewer messages to decode and answer.
 */
import { payloadSize } from '../raft/log/entry-size.ts'
import { type Message, newMessage } from '../raft/message.ts'

/** Limits on the entries in a combined message. */
export const batchBytesMax = 64 * 1024
export const batchEntriesMax = 256

interface Batch {
  readonly first: Message
  last: Message
  readonly entries: Message['entries'][number][]
  bytes: number
}

/** Keeps the order of the messages for each member. */
export function batchMessages(messages: readonly Message[]): readonly Message[] {
  if (messages.length < 2) return messages
  const batches: Batch[] = []
  for (const message of messages) {
    const { to, entries } = message
    const bytes = payloadSize(entries)
    const batch = batches.findLast(({ first }) => first.to === to)
    const isJoined =
      batch !== undefined &&
      continues(batch.last, message) &&
      batch.bytes + bytes <= batchBytesMax &&
      batch.entries.length + entries.length <= batchEntriesMax
    if (isJoined) {
      batch.last = message
      batch.entries.push(...entries)
      batch.bytes += bytes
    } else batches.push({ first: message, last: message, entries: [...entries], bytes })
  }
  return batches.map(({ first, last, entries }) => {
    if (first === last || last.type === 'MsgAppResp') return last
    return newMessage(first.type, { ...first, entries, commit: last.commit })
  })
}

function continues(before: Message, next: Message): boolean {
  if (before.type !== next.type || before.term !== next.term || before.from !== next.from)
    return false
  switch (next.type) {
    case 'MsgProp':
      return true
    case 'MsgApp':
      return next.index === before.index + before.entries.length
    case 'MsgAppResp':
      return !before.reject && !next.reject && next.index >= before.index
    default:
      return false
  }
}

/**
 * Detects duplicate acknowledgements. After each commit the leader sends an empty append, and raft acknowledges the same entry
 * again: a quarter of all messages while one user types. Dropping them is safe, because raft tolerates message loss.
 */
export class DuplicateAcks {
  #last: Message | null = null

  /** Whether the same acknowledgement was just sent. */
  isDuplicate(message: Message): boolean {
    const last = this.#last
    this.#last = message
    if (last === null || message.type !== 'MsgAppResp') return false
    return continues(last, message) && last.to === message.to && last.index === message.index
  }

  /** Lets the next acknowledgement through: the first may have been lost, and the leader retries after a heartbeat. */
  forget(): void {
    this.#last = null
  }
}
