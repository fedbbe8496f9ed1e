/** Reviews, undoing and deleted text in canvases and bases. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { unreadableData } from '../../../src-main/core/notes/writes/data-checks.ts'
import { reinsertInCanvas } from '../../../src-main/features/history/deleted/canvas-reinsertion.ts'
import { excerptOf, findLastMatch } from '../../../src-main/features/history/deleted/last-match.ts'
import { withMerges } from '../../../src-main/features/history/recorded-merges.ts'
import { withChoice } from '../../../src-main/features/history/resolve-review.ts'
import { revertChange } from '../../../src-main/features/history/revert-change.ts'
import { reviewsOf } from '../../../src-main/features/history/reviews.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { historyOf } from '../../../src-main/storage/history-files/note-history.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { readDeletedQuery } from '../../../src-shared/notes/deleted-query.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { id, now, Stage } from '../../core/notes/carrying/stage.ts'
import { canvasText, card, edge, fileCard, nodeValues } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'
import { historyOfTexts } from './versions.ts'

const board = (text: string) =>
  canvasText([card('a', { text }), card('b', { y: 200 })], [edge('a', 'b')])
const books = (limit: number) => `views:\n  - type: table\n    name: Books\n    limit: ${limit}\n`

/** `mine` is a text that is written apart from `theirs`, or a file that is merged afterwards. */
async function review(
  dataKind,
  base: string,
  theirs: string,
  mine,
  later = (text: string) => text,
) {
  const { stage, a, b } = await Stage.withNote(base, undefined, { dataKind })
  await stage.write(a, () => theirs)
  if (typeof mine === 'string') await stage.write(b, () => mine)
  await stage.lead(a)
  await stage.lead(b)
  if (typeof mine !== 'string') await b.writes.mergeText(id, { base: theirs, ...mine }, now)
  await stage.pass(4)
  await stage.write(b, later)
  const document = b.documents.get(id)
  const history = await withMerges(historyOf(stage.note, []), noOffload)
  const [{ id: reviewId, places }] = reviewsOf(history, document)
  const choose = (as: string, choices?: unknown[]) => {
    const chosen = withChoice(
      history,
      document,
      { review: reviewId, as, places: choices },
      stage.note.updatedAt,
    )
    return chosen.ok ? chosen.value.text : chosen.error
  }
  return { places, choose, text: document.text }
}

test.each(['Dose 5 mg', ''])(
  'two doses in the card %j are reviewed by their words',
  async (original) => {
    const { places, choose, text } = await review(
      'canvas',
      board(original),
      board('Dose 50 mg'),
      board('Dose 15 mg'),
    )
    expect(places).toMatchObject([
      {
        original,
        theirs: 'Dose 50 mg',
        mine: 'Dose 15 mg',
        now: nodeValues(text, 'text')[0],
        before: '',
        after: '',
      },
    ])
    expect(['mine', 'theirs', 'both', 'done'].map((as) => choose(as))).toEqual([
      board('Dose 15 mg'),
      board('Dose 50 mg'),
      text,
      text,
    ])
    expect(choose('done', [{ text: 'Ask "Ann"\n\\' }])).toBe(board('Ask "Ann"\n\\'))
  },
)

const laterEdits: ((text: string) => string)[] = [
  (text) => text.replace('Morning', 'Early \\"Morning\\"'),
  (text) => text.replace('- water', '- water\\n- water'),
  (text) => text.replace(/"x": ?\d+/, '"x":150'),
  (text) => JSON.stringify(JSON.parse(text), null, 2),
  (text) => JSON.stringify({ ...JSON.parse(text), nodes: JSON.parse(text).nodes.reverse() }),
]

test('[H17] a choice in a card keeps undisputed and later edits', async () => {
  const plan = (dose: number, more = '') => board(`Morning\n\nDose ${dose} mg\n\n- water${more}`)
  const property = fc.property(
    fc.array(fc.constantFrom(...laterEdits), { maxLength: 4 }),
    async (edits) => {
      const later = (text: string) => edits.reduce((each, edit) => edit(each), text)
      const { choose } = await review('canvas', plan(5), plan(50, '\n- food'), plan(15), later)
      expect(JSON.parse(choose('mine'))).toEqual(JSON.parse(later(plan(15, '\n- food'))))
      expect(JSON.parse(choose('theirs'))).toEqual(JSON.parse(later(plan(50, '\n- food'))))
    },
  )
  await fc.assert(property, cases(12))
})

test('two labels and two files are chosen one by one', async () => {
  const linked = (file: string, label: string) =>
    canvasText([fileCard('a', file)], [edge('a', 'a', { label })])
  const { choose } = await review(
    'canvas',
    linked('A.md', '5 km'),
    linked('B.md', '50 km'),
    linked('C.md', '15 km'),
  )
  expect(choose('done', ['theirs', 'mine'])).toBe(linked('B.md', '15 km'))
})

test('a card that another app removed comes back with its edge', async () => {
  const body = canvasText([card('a', { text: 'Pack' })])
  const { places, choose } = await review('canvas', '', board('Pack the tent'), {
    body,
    listsRemoved: true,
  })
  expect(places).toMatchObject([
    { mine: 'Pack', theirs: 'Pack the tent' },
    { mine: '', theirs: 'b' },
  ])
  expect([choose('mine'), choose('theirs')]).toEqual([body, board('Pack the tent')])
})

test('a card that a stale save brought back can be removed again', async () => {
  const without = canvasText([card('a')])
  const { places, choose } = await review('canvas', board('a'), without, {
    body: board('a'),
    staleRev: 1,
  })
  expect(places).toMatchObject([{ mine: 'b', theirs: '' }])
  expect(choose('theirs')).toBe(without)
})

test.each([
  ['canvas', board('a'), board('Pack'), board('Call Ann').slice(0, -9), 'Call Ann'],
  ['base', books(5), books(50), `${books(5)}sort: [year`, '# sort: [year\n'],
])('the words of an unreadable %s are reviewed', async (kind, base, theirs, damaged, words) => {
  const { places, choose, text } = await review(kind, base, theirs, damaged)
  expect(places).toMatchObject([{ mine: words, theirs: '' }])
  expect([choose('mine'), choose('theirs')]).toEqual([text, theirs])
})

test.each([
  (text: string) => text,
  (text: string) => `${text.replace('Books', 'Read')}    order: [year]\n`,
  (text: string) => text.replace(/^ {2}/gm, ''),
])('[H17] a choice in a base keeps later edits (%#)', async (later) => {
  const { places, choose } = await review('base', books(5), books(50), books(15), later)
  expect(places).toMatchObject([{ mine: '    limit: 15', theirs: '    limit: 50' }])
  expect(['mine', 'theirs', 'both'].map((as) => choose(as))).toEqual(
    [15, 50, 15].map((limit) => later(books(limit))),
  )
  expect(choose('done', [{ text: places[0].now.replace('15', '20') }])).toBe(later(books(20)))
  expect(choose('done', [{ text: 'limit: [' }])).toBe(unreadableData)
})

test('undoing the first card of a canvas keeps the later ones', () => {
  const [empty, one, two] = [[], [card('a')], [card('a'), card('b')]].map((nodes) =>
    canvasText(nodes),
  )
  const { changes } = revertChange(empty, [diff(empty, one)], [diff(one, two)], false, 'canvas')
  expect(splice(two, changes)).toBe(canvasText([card('b')]))
})

function findDeleted(dataKind: string, texts: string[], words: string) {
  const { history, document } = historyOfTexts(texts)
  history.note.fields = { dataKind }
  return findLastMatch(history, document, readDeletedQuery(words), {
    slice: () => null,
    isCanceled: () => false,
  })
}

test('the data of a canvas or a base is no deleted text', async () => {
  expect(await findDeleted('canvas', [board('a'), '{}'], 'width')).toBeNull()
  expect(await findDeleted('base', [books(5), 'views: []'], 'limit')).toBeNull()
})

test.each([
  [
    board('Pack\nthe "red" tent\nearly'),
    board('Pack\nearly'),
    ['Pack\nthe "red" tent\nearly', 'b'],
  ],
  [board('the "red" tent'), canvasText([card('c')]), ['c', 'the "red" tent']],
  [canvasText([], [edge('a', 'b', { label: 'the "red" tent' })]), '{}', ['the "red" tent']],
])('[H9] deleted words of a canvas are found and put back (%#)', async (old, today, cards) => {
  const held = await findDeleted('canvas', [old, today], 'tent')
  expect(excerptOf(held)).toBe('the "red" tent')
  const { changes } = reinsertInCanvas(held.source, held.match, today)
  expect(nodeValues(splice(today, changes), 'text')).toEqual(cards)
})
