/**
 * Raft makes a message for each proposal and an acknowledgement for each append. Those that leave together for one member
 * are joined here: its receiver ends in the same state, with one message to decode and answer instead of a hundred.
 */
import { payloadSize } from '../raft/log/entry-size.ts'
import { type Message, newMessage } from '../raft/message.ts'

/** Of the entries in a joined message. */
export const batchBytesMax = 64 * 1024
export const batchEntriesMax = 256

interface Batch {
  readonly first: Message
  last: Message
  readonly entries: Message['entries'][number][]
  bytes: number
}

/** The same news in fewer messages. The order of those for one member is kept. */
export function batched(messages: readonly Message[]): readonly Message[] {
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
 * After each commit the leader sends an empty append with the new commit index, and raft acknowledges the same entry again:
 * a quarter of all messages while one person types. To leave that out is to lose a message, which raft bears.
 */
export class Repetitions {
  #last: Message | null = null

  /** True: the same acknowledgement has just left. */
  isOne(message: Message): boolean {
    const last = this.#last
    this.#last = message
    if (last === null || message.type !== 'MsgAppResp') return false
    return continues(last, message) && last.to === message.to && last.index === message.index
  }

  /** The first one may have been lost. A leader asks again after a heartbeat, and must then be answered. */
  forget(): void {
    this.#last = null
  }
}
