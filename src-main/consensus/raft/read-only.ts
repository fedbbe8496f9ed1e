import type { NodeId } from './entry.ts'
import type { MessageOf } from './message.ts'
import { committedByJoint, type JointMajority } from './quorum/joint.ts'

/** Limit on reads that wait for a quorum. Further reads are dropped, and their callers retry. */
export const pendingReadsMax = 4_096

export type ReadRequest = MessageOf<'MsgReadIndex'>

/** The result of a read request: the state at `index` includes every write acknowledged before the request. */
export interface ReadState {
  readonly index: number
  /** The bytes that the request came with. */
  readonly requestContext: Uint8Array
}

export interface PendingRead {
  readonly request: ReadRequest
  /** The commit index at the time of the request. */
  readonly index: number
}

/**
 * Queues reads until a quorum confirms the leadership (thesis §6.4). Each heartbeat carries the sequence number of the newest
 * read, and a response confirms all reads up to that number. A leader never reuses a number within its term, so a late response
 * cannot confirm a newer read.
 */
export class ReadOnly {
  readonly #self: NodeId
  readonly #acked = new Map<NodeId, number>()
  #waiting: PendingRead[] = []
  /** Sequence number of the newest read, counted from 1. */
  #issued = 0
  #released = 0

  constructor(self: NodeId) {
    this.#self = self
  }

  get waiting(): number {
    return this.#waiting.length
  }

  /** False if the queue is full. */
  add(read: PendingRead): boolean {
    if (this.#waiting.length >= pendingReadsMax) return false
    this.#waiting.push(read)
    this.#issued++
    return true
  }

  /** The context for heartbeats; null if no read waits. */
  context(): Uint8Array | null {
    return this.#waiting.length === 0 ? null : contextOf(this.#issued)
  }

  /** Records a heartbeat response. A context that we did not issue is ignored. */
  acknowledge(id: NodeId, context: Uint8Array): void {
    const position = positionIn(context)
    if (position === null || position > this.#issued) return
    if (position > (this.#acked.get(id) ?? 0)) this.#acked.set(id, position)
  }

  /** Dequeues the reads that a quorum has confirmed, in order. The leader counts as confirming all of them. */
  release(voters: JointMajority): readonly PendingRead[] {
    const confirmed = committedByJoint(voters, (id) =>
      id === this.#self ? this.#issued : this.#acked.get(id),
    )
    const released = this.#waiting.splice(0, confirmed - this.#released)
    this.#released += released.length
    return released
  }
}

const contextLength = 8

function contextOf(position: number): Uint8Array {
  const context = new Uint8Array(contextLength)
  new DataView(context.buffer).setBigUint64(0, BigInt(position), true)
  return context
}

function positionIn(context: Uint8Array): number | null {
  if (context.length !== contextLength) return null
  const view = new DataView(context.buffer, context.byteOffset, contextLength)
  return Number(view.getBigUint64(0, true))
}
