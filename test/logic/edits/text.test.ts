import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  compose,
  composeAll,
  map,
  spliceAll,
  splicedLengthMax,
} from '../../../src-main/logic/edits/text.ts'
import { sectionsMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  areEqual,
  type Changes,
  insertedLength,
  invert,
  isIdle,
  lengthAfter,
  lengthBefore,
  misfit,
  normalize,
  parseChanges,
  readChanges,
  removedTextOf,
  replacing,
  splice,
  split,
} from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { changesOf, edit, text } from '../replicated/arbitraries.ts'

/** The plain model: a text is a list of units, a change set is walked unit by unit. */
function plain(before: string, changes: Changes): string {
  const characters = before.split('')
  const after: string[] = []
  for (const section of changes) {
    if (typeof section === 'number') after.push(...characters.splice(0, section))
    else {
      characters.splice(0, section[0])
      after.push(...section.slice(1).join('\n').split(''))
    }
  }
  expect(characters).toEqual([])
  return after.join('')
}

test('splice matches the change set for every UTF-16 unit, lone CRs and surrogate pairs included', async () => {
  await fc.assert(
    fc.property(edit(), ({ before, changes }) => {
      expect(splice(before, changes)).toBe(plain(before, changes))
      expect(lengthBefore(changes)).toBe(before.length)
      expect(lengthAfter(changes)).toBe(splice(before, changes).length)
    }),
    cases(1000),
  )
})

test('[X1] generated change sets are canonical, and the canonical form parses to itself', async () => {
  await fc.assert(
    fc.property(edit(), ({ before, changes }) => {
      expect(parseChanges(JSON.parse(JSON.stringify(changes)))).toEqual(changes)
      expect(normalize(changes)).toEqual(changes)
      expect(misfit(changes, before)).toBe(null)
    }),
  )
})

test('inverting a change with its removed text restores the original', async () => {
  await fc.assert(
    fc.property(edit(), ({ before, changes }) => {
      const back = invert(changes, removedTextOf(before, changes))
      expect(splice(splice(before, changes), back)).toBe(before)
      expect(parseChanges(back)).toEqual(back)
    }),
    cases(1000),
  )
})

test('a composed change equals applying both in turn', async () => {
  const two = edit().chain(({ before, changes }) =>
    changesOf(splice(before, changes)).map((second) => ({ before, first: changes, second })),
  )
  await fc.assert(
    fc.property(two, ({ before, first, second }) => {
      const both = compose(first, second)
      expect(splice(before, both)).toBe(splice(splice(before, first), second))
      expect(parseChanges(both)).toEqual(both)
      expect(misfit(both, before)).toBe(null)
    }),
    cases(1000),
  )
})

const pair = text().chain((before) =>
  fc.record({ before: fc.constant(before), a: changesOf(before), b: changesOf(before) }),
)

test('concurrent edits converge in either order (TP1), and split no surrogate pair', async () => {
  await fc.assert(
    fc.property(pair, ({ before, a, b }) => {
      const one = splice(splice(before, a), map(b, a))
      const other = splice(splice(before, b), map(a, b, true))
      expect(one).toBe(other)
      expect(misfit(map(b, a), splice(before, a))).toBe(null)
      expect(parseChanges(map(a, b, true))).toEqual(map(a, b, true))
    }),
    cases(5000),
  )
})

test('an insertion survives whatever the other side deletes (PEERS 4.3: edit inside a deleted range)', () => {
  const before = 'alpha beta gamma'
  const insertion = replacing(before.length, 8, 8, 'XX')
  const deletion = replacing(before.length, 6, 11, '')
  expect(splice(splice(before, deletion), map(insertion, deletion))).toBe('alpha XXgamma')
})

test('of two insertions at one position the one mapped with `before` comes first', () => {
  const a = replacing(2, 1, 1, 'A')
  const b = replacing(2, 1, 1, 'B')
  expect(splice(splice('xy', a), map(b, a))).toBe('xABy')
  expect(splice(splice('xy', a), map(b, a, true))).toBe('xBAy')
})

test('composing pairwise equals composing in sequence', () => {
  let length = 0
  const row: Changes[] = []
  for (let at = 0; at < 37; at++) {
    row.push(
      replacing(length, Math.min(length, (at * 7) % 11), Math.min(length, (at * 7) % 11), `${at}`),
    )
    length = lengthAfter(row[at] as Changes)
  }
  const one = row.reduce(compose)
  expect(splice('', composeAll(row as [Changes, ...Changes[]]))).toBe(splice('', one))
})

test('CR is an ordinary character, and only LF separates lines', () => {
  expect(splice('', [[0, 'a\r', 'b']])).toBe('a\r\nb')
  expect(replacing(0, 0, 0, 'a\r\nb')).toEqual([[0, 'a\r', 'b']])
  expect(compose([[0, 'a\r', 'b']], [2, [1], 1])).toEqual([[0, 'a\rb']])
  expect(splice('\r\r', [1, [0, '', ''], 1])).toBe('\r\n\r')
})

test('a non-canonical or invalid change set is rejected', () => {
  const bad: unknown[] = [
    null,
    'x',
    {},
    [0],
    [-1],
    [1.5],
    [Number.NaN],
    [2 ** 53],
    [1, 2],
    [[0]],
    [[0, '']],
    [[3, '']],
    [[-1]],
    [[1, 'a\nb']],
    [[1, 2]],
    [['x']],
    [[]],
    [[0, '\ud800']],
    [[0, 'a', '\udc00']],
    [null],
  ]
  for (const value of bad) expect(parseChanges(value), JSON.stringify(value)).toBe(null)
  expect(parseChanges([])).toEqual([])
  expect(parseChanges([[0, '', '']])).toEqual([[0, '', '']])
})

test('equivalent forms are normalized to the canonical one', () => {
  expect(readChanges([1, 2, [0], 0, [1, 'a\nb'], [0, '']])).toEqual([3, [1, 'a', 'b']])
  expect(readChanges([1, ['x']])).toBe(null)
  expect(readChanges([[0, '\ud800']])).toBe(null)
})

test('a change set that does not add up, or splits a pair, does not fit', () => {
  expect(misfit([1, [0, 'x']], 'a')).toBe(null)
  expect(misfit([2, [0, 'x']], 'a')).not.toBe(null)
  expect(misfit([[1, 'x']], '')).not.toBe(null)
  expect(misfit([1, [0, 'x'], 1], '😀')).not.toBe(null)
  expect(misfit([[1], 1], '😀')).not.toBe(null)
  expect(misfit([1, [1]], '😀')).not.toBe(null)
  expect(misfit([[2, '😀😀']], '😀')).toBe(null)
})

test('the number of sections in a change set is limited at the exact bound', () => {
  const row = (count: number) => Array.from({ length: count }, (_, at) => (at % 2 === 0 ? 1 : [1]))
  expect(parseChanges(row(sectionsMax))).not.toBe(null)
  expect(parseChanges(row(sectionsMax + 1))).toBe(null)
})

test('a change set of many sections splits into several with the same effect', async () => {
  await fc.assert(
    fc.property(edit(), fc.integer({ min: 3, max: 6 }), ({ before, changes }, max) => {
      const chunks = split(changes, max)
      expect(chunks.reduce(splice, before)).toBe(splice(before, changes))
      for (const chunk of chunks) {
        expect(chunk.length).toBeLessThanOrEqual(max)
        expect(normalize(chunk)).toEqual(chunk)
      }
    }),
    cases(500),
  )
})

test('no-op and equal change sets are recognized', () => {
  expect(isIdle([])).toBe(true)
  expect(isIdle([4])).toBe(true)
  expect(isIdle([4, [1]])).toBe(false)
  expect(areEqual([1, [2, 'a']], [1, [2, 'a']])).toBe(true)
  expect(areEqual([1, [2, 'a']], [1, [2, 'a', '']])).toBe(false)
  expect(areEqual([1], [[1]])).toBe(false)
  expect(insertedLength([3, 'ab', '', 'c'])).toBe(5)
})

test('`spliceAll` gives the text of single splices, below and above `splicedLengthMax`', async () => {
  const steps = fc.array(fc.tuple(fc.nat(40), fc.nat(5), fc.constantFrom('', 'a', '\r\n', '\n\n')))
  const lengths = fc.constantFrom(0, 50, splicedLengthMax / 4)
  const property = fc.property(lengths, steps, (length, edits) => {
    const first = 'ab\r\n'.repeat(10).padEnd(length, 'x')
    let last = first
    const all = edits.map(([position, deleted, inserted]) => {
      const from = Math.min(position, last.length)
      const changes = replacing(last.length, from, Math.min(from + deleted, last.length), inserted)
      last = splice(last, changes)
      return changes
    })
    expect(spliceAll(first, all) === last).toBe(true)
  })
  await fc.assert(property)
})
