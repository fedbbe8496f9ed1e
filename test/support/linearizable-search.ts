/** The search for an order, over operations that `judge` has prepared. */

export type Verdict =
  | { readonly kind: 'linearizable'; readonly steps: number }
  | { readonly kind: 'violated'; readonly steps: number; readonly reason: string }
  /** It took more steps than allowed: this counts as failed, never as passed. */
  | { readonly kind: 'undecided'; readonly steps: number }

/** An operation whose tokens are bits. */
export interface Step {
  readonly name: string
  readonly kind: 'write' | 'append' | 'read'
  readonly tokens: bigint
  called: number
  returned: number
  /** Who was the last to ask that found what only this makes: until then nothing may take it away. */
  lastReader: Step | null
}

export interface Prepared {
  readonly steps: readonly Step[]
  readonly initial: bigint
  /** The tokens that only one operation makes, and that were not there before. */
  readonly unique: bigint
}

/** The calls and answers that are left, by time, as a linked list; the head is at 0. */
class Timeline {
  readonly step: Int32Array
  readonly isReturn: Uint8Array
  readonly next: Int32Array
  readonly #last: Int32Array
  readonly #returnOf: Int32Array

  constructor(steps: readonly Step[]) {
    const events = steps
      .flatMap(({ called, returned }, step) => [
        { step, at: called, isReturn: 0 },
        { step, at: returned, isReturn: 1 },
      ])
      .sort((a, b) => (a.at === b.at ? a.isReturn - b.isReturn : a.at - b.at))
    this.step = Int32Array.from([-1, ...events.map(({ step }) => step)])
    this.isReturn = Uint8Array.from([0, ...events.map(({ isReturn }) => isReturn)])
    this.next = Int32Array.from(this.step, (_, at) => (at < events.length ? at + 1 : 0))
    this.#last = Int32Array.from(this.step, (_, at) => (at === 0 ? events.length : at - 1))
    this.#returnOf = new Int32Array(steps.length)
    events.forEach(({ step, isReturn }, at) => {
      if (isReturn === 1) this.#returnOf[step] = at + 1
    })
  }

  /** Takes out the call at this place, and its answer. */
  remove(call: number): void {
    this.#unlink(call)
    this.#unlink(this.#returnAt(call))
  }

  putBack(call: number): void {
    this.#link(this.#returnAt(call))
    this.#link(call)
  }

  #returnAt(call: number): number {
    return this.#returnOf[this.step[call] as number] as number
  }

  #unlink(at: number): void {
    this.next[this.#last[at] as number] = this.next[at] as number
    this.#last[this.next[at] as number] = this.#last[at] as number
  }

  #link(at: number): void {
    this.next[this.#last[at] as number] = at
    this.#last[this.next[at] as number] = at
  }
}

/** A call that was linearized, with the state before it. */
interface LinearizedCall {
  readonly call: number
  readonly content: bigint
  readonly done: bigint
  /** A read that fits takes its place at once: it takes none from the others. */
  readonly isFree: boolean
}

export class Search {
  readonly #steps: readonly Step[]
  readonly #timeline: Timeline
  readonly #unique: bigint
  /** By bit: the reads that found it. */
  readonly #readers: readonly bigint[]
  readonly #tried = new Set<string>()
  readonly #placed: LinearizedCall[] = []
  #content: bigint
  #done = 0n
  #count = 0
  #deepest = -1
  #reason = ''
  #missed: Step | undefined

  constructor({ steps, initial, unique }: Prepared) {
    this.#steps = steps
    this.#timeline = new Timeline(steps)
    this.#content = initial
    this.#unique = unique
    this.#readers = readersOf(steps)
  }

  run(stepsMax: number): Verdict {
    const { next } = this.#timeline
    this.#placeReads()
    let at = next[0] as number
    while (this.#count < stepsMax) {
      this.#count++
      const step = this.#stepAt(at)
      if (step === null) return { kind: 'linearizable', steps: this.#count }
      if (this.#timeline.isReturn[at] === 1) {
        const call = this.#backtrack(step)
        if (call === null) return { kind: 'violated', steps: this.#count, reason: this.#reason }
        at = next[call] as number
      } else if (this.#choose(at, step)) {
        this.#placeReads()
        at = next[0] as number
      } else at = next[at] as number
    }
    return { kind: 'undecided', steps: this.#count }
  }

  /** Null: the list has ended, or nothing is left but what nobody knows of. */
  #stepAt(at: number): Step | null {
    const step = this.#steps[this.#timeline.step[at] as number]
    const isOpen = this.#timeline.isReturn[at] === 1 && step?.returned === Number.POSITIVE_INFINITY
    return isOpen ? null : (step ?? null)
  }

  /** Places this change next, unless it leads nowhere. */
  #choose(call: number, step: Step): boolean {
    if (step.kind === 'read') return false
    const after = step.kind === 'append' ? this.#content | step.tokens : step.tokens
    const done = this.#done | this.#bitOf(call)
    if (this.#isMissed(this.#content & ~after & this.#unique)) return false
    const key = `${done.toString(32)} ${after.toString(32)}`
    if (this.#tried.has(key)) return false
    this.#tried.add(key)
    this.#place(call, { content: after, isFree: false })
    return true
  }

  /** What is taken away here never comes again, and a read that has no place yet found it. */
  #isMissed(removed: bigint): boolean {
    if (removed === 0n) return false
    const digits = removed.toString(2)
    for (let n = 0; n < digits.length; n++) {
      if (digits[n] === '0') continue
      const waiting = (this.#readers[digits.length - 1 - n] ?? 0n) & ~this.#done
      if (waiting === 0n) continue
      this.#missed = this.#steps[waiting.toString(2).length - 1]
      return true
    }
    return false
  }

  /** Every read that may come now and finds what is there. */
  #placeReads(): void {
    const { next, isReturn } = this.#timeline
    for (let at = next[0] as number; at !== 0 && isReturn[at] === 0; at = next[at] as number) {
      this.#count++
      const step = this.#stepAt(at)
      if (step?.kind !== 'read' || step.tokens !== this.#content) continue
      this.#place(at, { content: this.#content, isFree: true })
      at = 0
    }
  }

  #place(call: number, { content, isFree }: { content: bigint; isFree: boolean }): void {
    this.#placed.push({ call, content: this.#content, done: this.#done, isFree })
    this.#timeline.remove(call)
    this.#content = content
    this.#done |= this.#bitOf(call)
  }

  /** This answer's operation finds no place: takes back the last that was chosen, and answers where it stood. */
  #backtrack(stuck: Step): number | null {
    if (this.#placed.length > this.#deepest) {
      this.#deepest = this.#placed.length
      const missed = this.#missed === undefined ? '' : `, nor ${this.#missed.name}`
      this.#reason = `${stuck.name} has no place after ${this.#deepest} others${missed}`
    }
    for (;;) {
      const last = this.#placed.pop()
      if (last === undefined) return null
      this.#timeline.putBack(last.call)
      this.#content = last.content
      this.#done = last.done
      if (!last.isFree) return last.call
    }
  }

  #bitOf(call: number): bigint {
    return 1n << BigInt(this.#timeline.step[call] as number)
  }
}

function readersOf(steps: readonly Step[]): readonly bigint[] {
  const readers: bigint[] = []
  steps.forEach(({ kind, tokens }, number) => {
    if (kind !== 'read') return
    const digits = tokens.toString(2)
    for (let n = 0; n < digits.length; n++) {
      const bit = digits.length - 1 - n
      if (digits[n] === '1') readers[bit] = (readers[bit] ?? 0n) | (1n << BigInt(number))
    }
  })
  return readers
}
