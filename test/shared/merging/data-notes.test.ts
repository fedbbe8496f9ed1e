import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import { movedCardsMax } from '../../../src-shared/merging/data-notes/merge-canvas.ts'
import { guessDataKind, isReadableData } from '../../../src-shared/merging/data-notes/readable.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { canvasText, card, edge, nodeValues } from '../../support/canvases.ts'

const board = (text: string) =>
  canvasText([card('a', { text }), card('b', { y: 200 })], [edge('a', 'b')])
const books = 'filters: status == "read"\nviews:\n  - type: table\n    name: Books\n    limit: 5\n'
const limited = (limit: number) => books.replace('5', String(limit))
const slice = (text: string, { from, to }) => text.slice(from, to)

test.each([
  ['canvas', '', true],
  ['canvas', `\ufeff${board('a')}`, true],
  ['canvas', '[]', false],
  ['canvas', '{"nodes":[', false],
  ['base', '\ufeff# Nothing yet\r\n', true],
  ['base', books, true],
  ['base', 'Just words', false],
  ['base', '- a list', false],
  ['base', 'null', false],
  ['base', 'a: 1\n---\nb: 2', false],
  ['base', 'a: 1\na: 2', false],
])('the %s %j is readable: %s', (kind, text, isReadable) => {
  expect(isReadableData(kind, text)).toBe(isReadable)
})

test('only a whole canvas or base is guessed to be one', () => {
  const texts = [
    board('a'),
    books,
    '',
    '{}',
    'views: many',
    `\`\`\`base\n${books}\`\`\``,
    `---\n${books}---\nText`,
  ]
  expect(texts.map(guessDataKind)).toEqual(['canvas', 'base', null, null, null, null, null])
})

test.each([board('Dose 5 mg'), board('Dose'), board(''), ''])(
  'two doses in one card are a conflict of that card (%#)',
  (base) => {
    const { text, conflicts } = merge(base, board('Dose 50 mg'), board('Dose 15 mg'), 'canvas')
    expect(conflicts.map(({ merged }) => JSON.parse(`{${slice(text, merged)}}`).text)).toEqual([
      expect.stringMatching(/^Dose 50 mg\s+Dose 15 mg$/),
    ])
  },
)

test('two addresses of a card are a conflict, and two colors are none', () => {
  const conflictsOf = (key: string) =>
    merge(...['1', '2', '3'].map((value) => canvasText([card('a', { [key]: value })])), 'canvas')
      .conflicts.length
  expect(['url', 'file', 'color'].map(conflictsOf)).toEqual([1, 1, 0])
})

test.each(['', '{"nodes":['])('with the base %j nothing counts as deleted', (base) => {
  const { text } = merge(base, board('a'), canvasText([card('c', { x: 900 })]), 'canvas')
  expect(nodeValues(text)).toEqual(['a', 'b', 'c'])
  const other = 'views:\n  - type: cards\n    name: Covers\n'
  expect(parse(merge(base, books, other, 'base').text)).toMatchObject({
    filters: 'status == "read"',
    views: [{ name: 'Books' }, { name: 'Covers' }],
  })
})

test('of two new cards in one place, ours moves to the nearest free place', () => {
  const old = card('old', { y: 100 })
  const { text } = merge(
    canvasText([old]),
    canvasText([old, card('a')]),
    canvasText([old, card('b'), card('c', { y: 110 })]),
    'canvas',
  )
  expect(readCanvas(text).nodes).toEqual([
    old,
    card('a'),
    card('b', { y: -100 }),
    card('c', { y: 110 }),
  ])
})

test('one merge moves at most `movedCardsMax` cards', () => {
  const cards = (side: string) =>
    canvasText(
      Array.from({ length: movedCardsMax + 1 }, (_, at) => card(side + at, { x: 900 * at })),
    )
  const places = nodeValues(merge('', cards('a'), cards('b'), 'canvas').text, 'y')
  expect(places.filter((y) => y !== 0)).toHaveLength(movedCardsMax)
})

test('[M5] a canvas that is cut off anywhere changes nothing', () => {
  const base = board('Pack the "red" tent,\nthen C:\\maps').replace('tent', 't\\u00e9nt')
  for (const good of [base, board('Pack')]) {
    for (let end = 1; end < base.length; end++)
      expect(merge(base, good, base.slice(0, end), 'canvas')).toEqual({ text: good, conflicts: [] })
  }
})

test.each([
  [board('Call\n"Ann"').slice(0, -9), 'Call\n"Ann"'],
  [board('Call Ann').split('nn')[0], 'Call A'],
  [board('Call Ann now').replace('Ann', '"Ann"'), 'Call "Ann" now'],
  [`${board('Pack')}\nCall Ann\n`, 'Call Ann'],
])('[M5] the new words of an unreadable canvas become a card, once (%#)', (damaged, words) => {
  for (const sides of [
    [board('Packed'), damaged],
    [damaged, board('Packed')],
  ]) {
    const { text, conflicts } = merge(board('Pack'), ...sides, 'canvas')
    expect(nodeValues(text, 'text')).toEqual(['Packed', 'b', words])
    expect(conflicts).toHaveLength(1)
    expect(merge(board('Pack'), text, damaged, 'canvas').text).toBe(text)
  }
})

test('[M5] the new lines of an unreadable base become comments', () => {
  const { text, conflicts } = merge(books, books, `${books}formulas: {price: "2 *`, 'base')
  expect(text).toBe(`${books}# formulas: {price: "2 *\n`)
  expect(conflicts).toHaveLength(1)
  expect(merge(books, books, 'filt', 'base').text).toBe(books)
})

test.each([
  (text: string) => text,
  (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  (text: string) => text.trimEnd(),
  (text: string) => `${text}${'#'.repeat(baseLengthMax - 100)}\n`,
])('a base merges by key and keeps its form (%#)', (form) => {
  const texts = [books, limited(50).replace('Books', 'Read'), limited(15)].map(form)
  const { text, conflicts } = merge(...texts, 'base')
  expect(text).toBe(form(limited(15).replace('Books', 'Read')))
  expect(
    conflicts.map(({ committed, merged }) => [slice(texts[1], committed), slice(text, merged)]),
  ).toEqual([['    limit: 50', '    limit: 15']])
})

test.each([(text: string) => `---\n${text}`, (text: string) => JSON.stringify(parse(text))])(
  'a base in another style of YAML gets both changes (%#)',
  (form) => {
    const { text } = merge(
      ...[books, books.replace('Books', 'Read'), limited(15)].map(form),
      'base',
    )
    expect(parse(text).views).toEqual([{ type: 'table', name: 'Read', limit: 15 }])
  },
)

test('a canvas that another app only saved again in its own layout undoes nothing', () => {
  const nodes = [card('a'), card('b')]
  const reordered = nodes.map((node) => Object.fromEntries(Object.entries(node).reverse()))
  const saved = (...more) => JSON.stringify({ edges: [], nodes: [...reordered, ...more] }, null, 2)
  const edited = canvasText([card('a', { text: 'Packed' })])
  expect(merge(canvasText(nodes), edited, saved(), 'canvas')).toEqual({
    text: edited,
    conflicts: [],
  })
  const { text, conflicts } = merge(canvasText(nodes), edited, saved(card('c')), 'canvas')
  expect([nodeValues(text, 'text'), conflicts]).toEqual([['Packed', 'c'], []])
})

test('a card that a merge moved aside does not return when its author has deleted it', () => {
  const theirs = canvasText([card('a')])
  const added = canvasText([card('b')])
  const both = merge('', theirs, added, 'canvas').text
  expect(merge(added, both, canvasText([]), 'canvas').text).toBe(theirs)
  expect(merge(added, canvasText([]), both, 'canvas').text).toBe(theirs)
})

test('a canvas keeps the layout of a side that has all changes', () => {
  const spaced = (text: string) => JSON.stringify(JSON.parse(text), null, 2)
  const packed = spaced(board('Packed'))
  expect(merge(board('Pack'), spaced(board('Pack')), packed, 'canvas').text).toBe(packed)
  const moved = packed.replace('200', '300')
  expect(merge(board('Pack'), moved, board('Packed'), 'canvas').text).toBe(moved)
})

test('a canvas keeps its byte order mark', () => {
  const marked = (more: object) => `\ufeff${canvasText([card('a', more)])}`
  expect(merge(marked({}), marked({ x: 9 }), marked({ color: '1' }), 'canvas').text).toBe(
    marked({ x: 9, color: '1' }),
  )
})

test('a new wording of a label beats its removal', () => {
  const joined = (more: object) => canvasText([card('a'), card('b')], [edge('a', 'b', more)])
  const reworded = joined({ label: 'later' })
  expect(merge(joined({ label: 'then' }), reworded, joined({}), 'canvas').text).toBe(reworded)
})

test('a new group does not make room for a new card', () => {
  const group = canvasText([card('g', { type: 'group' })])
  expect(nodeValues(merge('', canvasText([card('a')]), group, 'canvas').text, 'y')).toEqual([0, 0])
})

test('[M5] several new lines of an unreadable canvas become one card, once', () => {
  const base = board('Pack')
  const damaged = `${base}\nCall Ann\nCall Bob\n`
  const { text } = merge(base, base, damaged, 'canvas')
  expect(nodeValues(text, 'text')).toEqual(['Pack', 'b', 'Call Ann\n\nCall Bob'])
  expect(merge(base, text, damaged, 'canvas').text).toBe(text)
})
