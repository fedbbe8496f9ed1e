import { expect, test } from 'vitest'
import type { Random } from '../../src-shared/basics/random.ts'
import { judge, type Operation } from './linearizable.ts'
import { seededRandom } from './seeded-random.ts'
import { firstSeed, runCount, scaledList } from './volume.ts'

const unknown = Number.POSITIVE_INFINITY

function write(called: number, returned: number, ...tokens: string[]): Operation {
  return { action: { kind: 'write', tokens }, called, returned }
}
function append(called: number, returned: number, token: string): Operation {
  return { action: { kind: 'append', token }, called, returned }
}
function read(called: number, returned: number, ...found: string[]): Operation {
  return { action: { kind: 'read' }, called, returned, found }
}

test('an empty history and a sequential one are linearizable', () => {
  expect(judge([]).kind).toBe('linearizable')
  expect(
    judge([write(0, 1, 'a'), read(2, 3, 'a'), append(4, 5, 'b'), read(6, 7, 'b', 'a')]),
  ).toMatchObject({
    kind: 'linearizable',
  })
  expect(judge([read(0, 1, 'x')], { initial: ['x'] }).kind).toBe('linearizable')
})

test.each([
  ['a read that lacks an acknowledged write', [append(0, 1, 'a'), read(2, 3)]],
  ['a read of a replaced value', [write(0, 1, 'a'), write(2, 3, 'b'), read(4, 5, 'a')]],
  ['a read from before the write', [read(0, 1, 'a'), write(2, 3, 'a')]],
  ['a read of a value never written', [write(0, 1, 'a'), read(2, 3, 'z')]],
  ['a duplicated append', [append(0, 1, 'a'), read(2, 3, 'a', 'a')]],
  [
    'two reads that see two appends in two orders',
    [append(0, 9, 'a'), append(0, 9, 'b'), read(1, 2, 'a'), read(3, 4, 'b')],
  ],
  [
    'a read that goes back in time',
    [write(0, 1, 'a'), write(2, 9, 'b'), read(3, 4, 'b'), read(5, 6, 'a')],
  ],
  [
    'a write of unknown outcome that is seen and then lost',
    [write(0, 1, 'a'), write(2, unknown, 'b'), read(3, 4, 'b'), read(5, 6, 'a')],
  ],
  ['a lost initial value', [append(0, 1, 'a'), read(2, 3, 'a')], ['x']],
])('violated: %s', (_, operations: Operation[], initial: string[] = []) => {
  const verdict = judge(operations, { initial })
  expect(verdict.kind).toBe('violated')
  expect(bruteForce(operations, initial)).toBe(false)
})

test('operations with an unknown outcome may take effect at any time after their call, or never', () => {
  const open = [append(0, unknown, 'a'), append(0, unknown, 'b')]
  for (const found of [[], ['a'], ['b'], ['a', 'b']]) {
    expect(judge([...open, read(50, 51, ...found)]).kind).toBe('linearizable')
  }
  const late = [write(0, unknown, 'a'), write(1, 2, 'b'), read(3, 4, 'b'), read(90, 91, 'a')]
  expect(judge(late).kind).toBe('linearizable')
})

test('a response and a call at the same moment overlap', () => {
  expect(judge([append(0, 1, 'a'), read(1, 2)]).kind).toBe('linearizable')
})

test('a search that does not end in time has not passed', () => {
  const same = Array.from({ length: 12 }, (_, n) => write(0, 100, n % 2 === 0 ? 'a' : 'b'))
  const hopeless = [...same, write(0, 100, 'c'), write(0, 100, 'c'), read(101, 102, 'a', 'b')]
  expect(judge(hopeless, { stepsMax: 200 })).toMatchObject({ kind: 'undecided' })
  expect(judge(hopeless).kind).toBe('violated')
})

test('the failure names the operation that could not be ordered', () => {
  const named = { ...read(4, 5, 'a'), name: 'the read of the NAS' }
  const verdict = judge([write(0, 1, 'a'), write(2, 3, 'b'), named])
  expect(verdict).toMatchObject({ reason: expect.stringContaining('the read of the NAS [4, 5]') })
})

interface HistoryOptions {
  readonly clients: number
  readonly operations: number
  readonly unknownPercent: number
  readonly writePercent: number
  /** Out of how many names tokens are drawn; 0: each its own. */
  readonly names: number
}

/** A history of a correct register: every operation takes effect at one moment between its call and its response. */
function honestHistory(random: Random, options: HistoryOptions): Operation[] {
  const { clients, operations, unknownPercent, writePercent, names } = options
  const isTrue = (percent: number): boolean => random.below(100) < percent
  const free = Array.from({ length: clients }, () => random.below(10))
  const moments: { at: number; operation: { -readonly [K in keyof Operation]: Operation[K] } }[] =
    []
  for (let n = 0; n < operations; n++) {
    const client = random.below(clients)
    const called = free[client] as number
    const at = called + 1 + random.below(10)
    const end = at + 1 + random.below(10)
    free[client] = end + random.below(4)
    const token = `t${names === 0 ? n : random.below(names)}`
    const isRead = isTrue(50)
    const isLost = isTrue(unknownPercent)
    const change: Operation['action'] = isTrue(writePercent)
      ? { kind: 'write', tokens: [token] }
      : { kind: 'append', token }
    moments.push({
      at: isLost && isTrue(50) ? unknown : at + (isLost ? random.below(200) : 0),
      operation: {
        action: isRead ? { kind: 'read' } : change,
        called,
        returned: isLost ? unknown : end,
        name: `${n} of ${client}`,
      },
    })
  }
  let content = new Set<string>()
  for (const { at, operation } of [...moments].sort((a, b) => (a.at < b.at ? -1 : 1))) {
    if (at === unknown) continue
    const { action } = operation
    if (action.kind === 'write') content = new Set(action.tokens)
    else if (action.kind === 'append') content.add(action.token)
    else operation.found = [...content]
  }
  return moments.map(({ operation }) => operation)
}

/** Makes one change: a read sees more, less or something else, or an operation has another time. */
function mutated(history: readonly Operation[], random: Random): Operation[] {
  const changed = [...history]
  const at = random.below(history.length)
  const operation = history[at] as Operation
  const other = history[random.below(history.length)] as Operation
  const { found } = operation
  if (found !== undefined && random.below(3) > 0) {
    const more = other.action.kind === 'append' ? [other.action.token] : (other.found ?? [])
    const next = random.below(2) === 0 ? found.slice(1) : [...new Set([...found, ...more])]
    changed[at] = { ...operation, found: next }
  } else {
    const called = Math.max(0, operation.called + random.below(41) - 20)
    changed[at] = { ...operation, called, returned: Math.max(called + 1, operation.returned) }
  }
  return changed
}

/** Tries every order, with every subset of the operations whose outcome is unknown. */
function bruteForce(history: readonly Operation[], initial: readonly string[] = []): boolean {
  const isKnown = ({ returned }: Operation): boolean => returned !== unknown
  const goesOn = (left: readonly Operation[], content: ReadonlySet<string>): boolean => {
    if (!left.some(isKnown)) return true
    return left.some((next) => {
      const rest = left.filter((each) => each !== next)
      if (rest.some(({ returned }) => returned < next.called)) return false
      const { action } = next
      if (action.kind === 'write') return goesOn(rest, new Set(action.tokens))
      if (action.kind === 'append') return goesOn(rest, new Set([...content, action.token]))
      const { found } = next
      if (found === undefined) return goesOn(rest, content)
      const isSame = found.length === content.size && found.every((token) => content.has(token))
      return isSame && goesOn(rest, content)
    })
  }
  return goesOn(history, new Set(initial))
}

test('mutated histories of up to 8 operations are judged as by trying every order', () => {
  const random = seededRandom(firstSeed(3))
  const runs = runCount(1_000)
  const verdicts = { linearizable: 0, violated: 0 }
  for (let n = 0; n < runs; n++) {
    const honest = honestHistory(random, {
      clients: 1 + random.below(4),
      operations: 2 + random.below(7),
      unknownPercent: random.below(2) * 25,
      writePercent: random.below(3) * 50,
      names: random.below(2) * 3,
    })
    expect(judge(honest).kind, `history ${n}`).toBe('linearizable')
    const history = [1, 2, 3].reduce((before) => mutated(before, random), honest)
    const { kind } = judge(history)
    expect(kind, JSON.stringify(history)).toBe(bruteForce(history) ? 'linearizable' : 'violated')
    if (kind !== 'undecided') verdicts[kind]++
  }
  expect(Math.min(verdicts.linearizable, verdicts.violated)).toBeGreaterThan(runs / 8)
})

test.each([
  { of: 'writes', stepsMax: 100_000, writePercent: 100, names: 0 },
  { of: 'appends', stepsMax: 100_000, writePercent: 0, names: 0 },
  { of: 'both', stepsMax: 300_000, writePercent: 20, names: 0 },
  { of: 'writes of few names', stepsMax: 1_500_000, writePercent: 100, names: 40 },
])('1,000 operations of 10 clients, 2 % unknown, take at most $stepsMax steps: $of', (given) => {
  const { stepsMax, writePercent, names } = given
  // The limits are those of these histories: the search has no such bound for every history.
  for (const seed of scaledList([1, 2, 3])) {
    const random = seededRandom(seed)
    const options = { clients: 10, operations: 1_000, unknownPercent: 2, writePercent, names }
    const history = honestHistory(random, options)
    expect(judge(history, { stepsMax }).kind, `seed ${seed}`).toBe('linearizable')
    if (names > 0) continue
    const reads = history.filter(({ found }) => (found?.length ?? 0) > 0)
    const stale = reads[reads.length >> 1] as Operation
    const late = { ...stale, called: 1_000_000, returned: 1_000_001 }
    expect(judge([...history, late], { stepsMax }).kind, `seed ${seed}`).toBe('violated')
  }
})
