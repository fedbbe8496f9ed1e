/**
 * A linearizability checker: the search of Wing and Gong with the memoization of Lowe (Testing for linearizability, 2017):
 * operations are put in order one by one, each between its call and its answer, and what was tried once, the same operations with
 * the same content, is not tried again.
 *
 * One history is about one object, which holds tokens: a note's letters, or its title as a single one. Objects are
 * judged one by one, which is as good as all at once (Herlihy and Wing 1990, locality).
 */
import { type Prepared, Search, type Step, type Verdict } from './linearizable-search.ts'

/** write: these tokens and nothing else. append: one more; where it stands among the others does not count. */
type Action =
  | { readonly kind: 'write'; readonly tokens: readonly string[] }
  | { readonly kind: 'append'; readonly token: string }
  | { readonly kind: 'read' }

export interface Operation {
  readonly action: Action
  /** On any clock that all operations share. An answer and a call of the same moment overlap. */
  readonly called: number
  /** Infinity: nobody knows whether it happened, or will happen yet. */
  readonly returned: number
  /** What a read that was answered found, in any order. */
  readonly found?: readonly string[]
  /** For whoever reads of it. */
  readonly name?: string
}

const stepsMaxDefault = 2_000_000

/** Judges one object, which held `initial` before the first call. */
export function judge(
  operations: readonly Operation[],
  options: { readonly initial?: readonly string[]; readonly stepsMax?: number } = {},
): Verdict {
  const { initial = [], stepsMax = stepsMaxDefault } = options
  const prepared = prepare(operations, initial)
  if (typeof prepared === 'string') return { kind: 'violated', steps: 0, reason: prepared }
  return new Search(prepared).run(stepsMax)
}

/** Gives every token a bit, and narrows each operation's interval by its tokens. A string result explains a violation. */
function prepare(operations: readonly Operation[], initial: readonly string[]): Prepared | string {
  const bits = new Map<string, bigint>()
  let unique = 0n
  for (const token of [...initial, ...operations.flatMap(({ action }) => made(action))]) {
    const known = bits.get(token)
    const bit = known ?? 1n << BigInt(bits.size)
    bits.set(token, bit)
    unique = known === undefined ? unique | bit : unique & ~bit
  }
  const bitsOf = (tokens: readonly string[]): bigint =>
    tokens.reduce((sum, token) => sum | (bits.get(token) ?? 0n), 0n)
  const steps: Step[] = []
  for (const operation of operations) {
    const { action, called, returned, found = [] } = operation
    const { kind } = action
    if (kind === 'read') {
      if (returned === Number.POSITIVE_INFINITY) continue
      const strange = found.find((token) => !bits.has(token))
      if (strange !== undefined) return `${nameOf(operation)}: nobody wrote ${strange}`
      if (new Set(found).size < found.length)
        return `${nameOf(operation)}: something is there twice`
    }
    const tokens = bitsOf(kind === 'read' ? found : made(action))
    steps.push({ name: nameOf(operation), kind, tokens, called, returned, lastReader: null })
  }
  narrow(steps, unique)
  const reason = obviousViolation(steps, unique)
  if (reason !== null) return reason
  const traced = steps.filter((step) => !isWithoutTrace(step, unique))
  return { steps: traced, initial: bitsOf(initial), unique }
}

function made(action: Action): readonly string[] {
  if (action.kind === 'write') return action.tokens
  return action.kind === 'append' ? [action.token] : []
}

/**
 * A token that only one operation wrote was written before any response showed it. And if nothing is ever removed, a token that a
 * response lacks was written after that call. So few operations stay open forever, which is what makes a search slow.
 */
function narrow(steps: readonly Step[], unique: bigint): void {
  const reads = steps.filter(({ kind }) => kind === 'read')
  const isGrowing = steps.every(({ kind }) => kind !== 'write')
  for (const step of steps) {
    const uniqueTokens = step.tokens & unique
    if (step.kind === 'read' || uniqueTokens === 0n) continue
    for (const read of reads) {
      if ((read.tokens & uniqueTokens) !== 0n) {
        step.returned = Math.min(step.returned, read.returned)
        if (read.called > (step.lastReader?.called ?? -1)) step.lastReader = read
      } else if (isGrowing) step.called = Math.max(step.called, read.called)
    }
  }
}

/** Finds violations that need no search: a token is read before its write began, or after it was removed or seen to be missing. */
function obviousViolation(steps: readonly Step[], unique: bigint): string | null {
  for (const step of steps) {
    const { lastReader, name } = step
    if (step.returned < step.called) return `${name} is seen too early or too late`
    if (lastReader === null) continue
    const uniqueTokens = step.tokens & unique
    const between = steps.find((other) => {
      const isLasting =
        other.kind === 'append' || (other.kind === 'read' && (other.tokens & uniqueTokens) !== 0n)
      return !isLasting && step.returned < other.called && other.returned < lastReader.called
    })
    if (between !== undefined) {
      return `${lastReader.name} finds ${name}, in spite of ${between.name}`
    }
  }
  return null
}

/** Whether the operation's outcome is unknown and no read saw it. It then makes no difference to linearizability. */
function isWithoutTrace({ kind, tokens, returned }: Step, unique: bigint): boolean {
  return kind !== 'read' && returned === Number.POSITIVE_INFINITY && (tokens & unique) !== 0n
}

function nameOf({ name, action, called, returned }: Operation): string {
  return `${name ?? action.kind} [${called}, ${returned}]`
}
