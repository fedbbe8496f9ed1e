/** A note of properties, a table and a list, what two sides do to it, and the data that a merge must give. */
import { isDeepStrictEqual } from 'node:util'
import type { Random } from '../../../../src-shared/basics/random.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { lists } from './lists.ts'
import type { Model, Operation } from './model.ts'
import { properties } from './properties.ts'
import { tables } from './tables.ts'

export interface Case {
  readonly texts: readonly [base: string, committed: string, ours: string]
  readonly operations: readonly string[]
  /** Whether the text holds the data with the operations of both sides applied. */
  isExact(text: string): boolean
}

export const kinds = ['properties', 'table', 'list', 'all three'] as const

export function caseOf(seed: number, kind: (typeof kinds)[number]): Case {
  const random = seededRandom(seed)
  const countFor = (name: typeof kind) => () => {
    if (kind === 'all three') return random.below(3)
    return kind === name ? 1 + random.below(3) : 0
  }
  const parts = [
    partOf(random, properties, countFor('properties')),
    partOf(random, tables, countFor('table')),
    partOf(random, lists, countFor('list')),
  ] as const
  const start = random.below(4) === 0
  const end = random.below(4) === 0
  const noteOf = (side: 0 | 1 | 2) => {
    const [matter, table, list] = parts.map(({ texts }) => texts[side])
    const first = side === 1 && start ? 'What we need now.' : 'What we need.'
    const last = side === 2 && end ? '\nThat is all.\n' : ''
    return `${matter}${first}\n\n${table}\n${list}${last}`
  }
  return {
    texts: [noteOf(0), noteOf(1), noteOf(2)],
    operations: parts.flatMap(({ operations }) => operations),
    isExact: (text) =>
      parts.every((part) => part.isExact(text)) &&
      text.includes('need now.') === start &&
      text.includes('That is all.') === end,
  }
}

const meet = (one: readonly string[] = [], other: readonly string[] = []) =>
  one.some((each) => other.includes(each))

function clash<Data>(one: Operation<Data>, other: Operation<Data>): boolean {
  return (
    meet(one.writes, [...other.writes, ...(other.reads ?? [])]) || meet(other.writes, one.reads)
  )
}

/** Whether the text would not show that these were two operations of one side. */
function blend<Data>(one: Operation<Data>, other: Operation<Data>): boolean {
  if (one.isAlone === true || other.isAlone === true) return true
  const hideTwins = meet(one.involves, other.twins) || meet(other.involves, one.twins)
  if (hideTwins && (one.order ?? other.order) !== undefined) return true
  return meet(one.removes, other.puts) || meet(other.removes, one.puts)
}

/** No order is the right one if a side moves or replaces parts while the other puts some among them. */
function blursOrder<Data>(
  side: readonly Operation<Data>[],
  other: readonly Operation<Data>[],
): boolean {
  const does = (all: typeof side, kind: string) => all.some(({ order }) => order === kind)
  const rearranges = does(side, 'moves') || (does(side, 'deletes') && does(side, 'inserts'))
  return rearranges && (does(other, 'moves') || does(other, 'inserts'))
}

function partOf<Data>(random: Random, model: Model<Data>, count: () => number): Case {
  const base = model.create(random)
  const applied = (operations: readonly Operation<Data>[]) => {
    const data = structuredClone(base)
    for (const operation of operations) operation.apply(data)
    return data
  }
  const drawSide = (rivals: readonly Operation<Data>[]) => {
    const own: Operation<Data>[] = []
    const texts = [model.write(base)]
    for (let [left, tries] = [count(), 50]; left > 0 && tries > 0; tries--) {
      const next = model.draw(random, applied(own))
      if (next === null || rivals.some((each) => clash(each, next))) continue
      const text = model.write(applied([...own, next]))
      if (own.some((each) => blend(each, next)) || texts.includes(text)) continue
      own.push(next)
      texts.push(text)
      left--
    }
    return own
  }
  const first = drawSide([])
  const second = drawSide(first)
  const [one, other] = random.below(2) === 0 ? [first, second] : [second, first]
  const isOrdered = !blursOrder(one, other) && !blursOrder(other, one)
  const results = [applied([...one, ...other]), applied([...other, ...one])]
  const write = (operations: readonly Operation<Data>[]) => model.write(applied(operations))
  return {
    texts: [write([]), write(one), write(other)],
    operations: [...one.map(({ name }) => `A: ${name}`), ...other.map(({ name }) => `B: ${name}`)],
    isExact: (text) =>
      results.some((data) =>
        isDeepStrictEqual(model.parse(text, isOrdered), model.plain(data, isOrdered)),
      ),
  }
}
