/** A move writes one number, and the card then stands where it was put. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readProperties } from '../../../src-main/logic/evaluator/properties.ts'
import { cardsIn, numberWrite } from '../../../src-renderer/features/views/layouts/lanes.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { numberBetween, positionOf } from '../../../src-shared/views/hand-order.ts'

interface Card {
  readonly id: string
  readonly text: string
}

const card = (number: string, at: number): Card => ({
  id: sha256Hex(String(at)).slice(0, 32),
  text: `---\nstatus: open\n${number === '' ? '' : `order: ${number}\n`}---\nCall Ann\n`,
})
const numberOf = ({ text }: Card) => readProperties(text, null).get('order')
const position = (each?: Card) => each && positionOf(numberOf(each), each.id)
const sorted = (cards: readonly Card[]): Card[] =>
  cards
    .map((each) => [position(each), each] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, each]) => each)

/** The cards in the wanted order, of which only the moved one has another text. */
function move(cards: readonly Card[], from: number, to: number): Card[] {
  const others = cards.toSpliced(from, 1)
  const value = numberBetween(position(others[to - 1]), position(others[to]))
  const { id, text } = cards[from]
  const [write] = numberWrite({ target: { kind: 'note', id } }, 'order', value, '')
  expect(write).toMatchObject({ id, keepsDate: true })
  const set = setProperty(text, write.property, write.change)
  return others.toSpliced(to, 0, { id, text: set.value.text })
}

test('after any move the cards are in the wanted order, whatever numbers they had', () => {
  const number = fc.constantFrom(
    ...['1', '2', '2', '2', '3', '0', '-1', '-0.5', '2.5', '2.0000004', '"3"', '1000000', '1e30'],
    ...['', '', 'soon', '[1, 2]'],
  )
  const moves = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 12 })
  const boards = fc.array(number, { minLength: 2, maxLength: 7 })
  return fc.assert(
    fc.property(boards, moves, (numbers, moves) => {
      let cards = sorted(numbers.map(card))
      for (const [from, to] of moves) {
        cards = move(cards, from % cards.length, to % cards.length)
        expect(sorted(cards)).toEqual(cards)
      }
    }),
    { seed: 139, numRuns: 100 },
  )
})

test.each([1, 2])('a gap takes any number of moves, to place %i', (to) => {
  let cards = sorted(['1', '1', '1', '1'].map(card))
  for (let count = 0; count < 150; count++) {
    cards = move(cards, to === 1 ? 2 : 1, to)
    expect(sorted(cards)).toEqual(cards)
  }
})

test('equal numbers go by id, and cards without one come last', () => {
  const cards = ['', '2', '2', '-3', '10'].map(card)
  const twins = [cards[1], cards[2]].sort((a, b) => (a.id < b.id ? -1 : 1))
  expect(sorted(cards)).toEqual([cards[3], ...twins, cards[4], cards[0]])
})

test.each([
  ['1', '2', 1.5],
  ['1', '9', 2],
  ['1.5', '2.6', 2],
  ['4', '', 5],
  ['4', null, 5],
  [null, '1', 0],
  [null, '', 1],
  [null, null, 1],
])('between %j and %j comes %j', (above, below, number) => {
  const [one, other] = [above, below].map((each, at) =>
    each === null ? undefined : position(card(each, at)),
  )
  expect(numberBetween(one, other)).toBe(number)
})

test('a moved card is drawn in its place before the rows say so', () => {
  const rows = [1, 2, 3].map((number) => ({ position: positionOf(number, 'a') }))
  const row = { position: positionOf(2.5, 'a') }
  const lane = { key: 'open', offset: 0, count: 3 }
  expect(
    cardsIn(
      lane,
      [{ row, to: 'open' }],
      () => 0,
      (at) => rows[at],
    ),
  ).toEqual([1, row, 2])
})
