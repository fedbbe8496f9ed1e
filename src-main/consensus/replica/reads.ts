import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'

export type ReadError = { readonly kind: 'no-majority' } | { readonly kind: 'stopped' }

interface Reader {
  settle(outcome: Outcome<number, ReadError>): void
  ticksLeft: number
}

/** Readers that one ReadIndex answers together. */
interface Round {
  readonly context: string
  readonly readers: readonly Reader[]
  age: number
}

/** Ticks until a round is retried. The retry has a new context, because a response to the old one may be from another term. */
export const readRetryTicks = 5

/**
 * Linearizable reads (thesis §6.4). A read that arrives during a round joins the next round, because a round covers only writes
 * from before its start. A read completes once the state machine has applied up to the round's index.
 */
export class Reads {
  readonly #requestReadIndex: (context: Uint8Array) => void
  /** Keeps late responses to an earlier run of this member from matching our requests (etcd#20418). */
  readonly #nonce: Uint8Array
  readonly #open = new Set<Reader>()
  /** The open readers that any answer satisfies. */
  readonly #probes = new Set<Reader>()
  #requested = 0
  #round: Round | null = null
  #waiting: Reader[] = []
  #confirmed: { readonly index: number; readonly readers: readonly Reader[] }[] = []
  #applied: number

  constructor(nonce: Uint8Array, applied: number, requestReadIndex: (context: Uint8Array) => void) {
    this.#nonce = nonce
    this.#applied = applied
    this.#requestReadIndex = requestReadIndex
  }

  /** Resolves with an applied index that includes every write acknowledged before the call. Fails after `ticksMax` ticks. */
  read(ticksMax: number): Promise<Outcome<number, ReadError>> {
    return new Promise((resolve) => this.#add({ settle: resolve, ticksLeft: ticksMax }))
  }

  /**
   * Resolves to true at the next answer, which shows that a majority is in reach. It confirms no read, so an answer to any round will
   * do, also on a link that is slower than `readRetryTicks`.
   */
  probe(ticksMax: number): Promise<boolean> {
    return new Promise((resolve) => {
      const reader: Reader = { settle: (outcome) => resolve(outcome.ok), ticksLeft: ticksMax }
      this.#probes.add(reader)
      this.#add(reader)
    })
  }

  get isWaiting(): boolean {
    return this.#open.size > 0
  }

  /** Raft's answer to the round with this context; answers to rounds that were given up are dropped. */
  confirm(context: Uint8Array, index: number): void {
    for (const probe of this.#probes) this.#settle(probe, ok(index))
    const round = this.#round
    if (round === null || round.context !== context.join()) return
    this.#round = null
    this.#confirmed.push({ index, readers: round.readers })
    this.onApplied(this.#applied)
    this.#waiting = this.#waiting.filter((reader) => this.#open.has(reader))
    if (this.#waiting.length > 0) this.#begin()
  }

  onApplied(index: number): void {
    this.#applied = index
    if (this.#confirmed.length === 0) return
    const due = this.#confirmed.filter((read) => read.index <= index)
    this.#confirmed = this.#confirmed.filter((read) => read.index > index)
    for (const { readers } of due) for (const reader of readers) this.#settle(reader, ok(index))
  }

  tick(): void {
    for (const reader of this.#open) {
      reader.ticksLeft--
      if (reader.ticksLeft <= 0) this.#settle(reader, fail({ kind: 'no-majority' }))
    }
    const round = this.#round
    if (round === null || ++round.age < readRetryTicks) return
    this.#round = null
    this.#waiting = [...round.readers, ...this.#waiting].filter((reader) => this.#open.has(reader))
    if (this.#waiting.length > 0) this.#begin()
  }

  stop(): void {
    for (const reader of this.#open) this.#settle(reader, fail({ kind: 'stopped' }))
    this.#waiting = []
    this.#round = null
  }

  #add(reader: Reader): void {
    this.#open.add(reader)
    this.#waiting.push(reader)
    if (this.#round === null) this.#begin()
  }

  #settle(reader: Reader, outcome: Outcome<number, ReadError>): void {
    this.#probes.delete(reader)
    if (this.#open.delete(reader)) reader.settle(outcome)
  }

  #begin(): void {
    const context = new Uint8Array(this.#nonce.length + 8)
    context.set(this.#nonce)
    new DataView(context.buffer).setBigUint64(this.#nonce.length, BigInt(++this.#requested), true)
    this.#round = { context: context.join(), readers: this.#waiting, age: 0 }
    this.#waiting = []
    this.#requestReadIndex(context)
  }
}
