import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countedMatchesMax, rankedWordsMax } from '../../../src-main/core/search/ranked-words.ts'
import { scoredHitsMax } from '../../../src-main/core/search/ranking.ts'
import { scoredAliasesMax } from '../../../src-main/core/search/score.ts'
import type { SearchRequest } from '../../../src-main/core/search/search.ts'
import {
  headingLinesOf,
  prominentWordsOf,
  repeatedWordsMax,
  repeatsMin,
} from '../../../src-main/logic/text/prominent-words.ts'
import { highlightPatterns, readQuery } from '../../../src-shared/notes/query.ts'
import {
  excerptParseLengthMax,
  passageLengthMax,
  passageMatchesMax,
  passageOf,
  passageWordsMax,
  shortWordLengthMax,
  startOfPassage,
} from '../../../src-shared/notes/search-passage.ts'
import { cases } from '../../support/volume.ts'
import { sampleQueries, sampleText } from '../derived/full-scan.ts'
import { type SampleNote, Shelf } from '../derived/shelf.ts'

type Sample = Omit<SampleNote, 'id' | 'text'> & { readonly text?: string }

const filler = (sentences: number) => ' The rest of the day went by as usual.'.repeat(sentences)
const patternsOf = (query: string) => highlightPatterns(readQuery(query))
const numbered = (count: number) => Array.from({ length: count }, (_, n) => `w${n}x`)

/** Each note's id is its index, and the first is the newest. */
function shelfOf(notes: readonly Sample[]): Shelf {
  return Shelf.of(notes.map((note, at) => ({ id: String(at), text: '', ...note })))
}

async function indexed(notes: readonly Sample[]): Promise<Shelf> {
  const shelf = shelfOf(notes)
  await shelf.cache.update()
  shelf.evictAll()
  shelf.reads.clear()
  return shelf
}

async function orderIn(shelf: Shelf, query: string, more: Partial<SearchRequest> = {}) {
  const { hits } = await shelf.search({ query, sort: 'best', limit: 1_000, ...more })
  return hits.map(({ id }) => Number(id))
}

/** The query, the note that must come first, and a newer one. The cache knows enough of these to pick the note from many. */
const estimated: [string, string, Sample, Sample][] = [
  [
    'one word in the title',
    'dijkstra shortest',
    { title: 'Dijkstra’s algorithm', text: 'It finds the shortest path.' },
    { title: 'Monday', text: 'Read about Dijkstra: shortest paths.' },
  ],
  [
    'a title, against a text that repeats the word',
    'reference',
    { title: 'Terraform reference' },
    { title: 'Serverless', text: `A reference.${filler(2)}`.repeat(8) },
  ],
  [
    'the very title, though its text is empty',
    'image test',
    { title: 'Image test' },
    { title: 'Image test results', text: `# An image test\n${'image test, '.repeat(9)}` },
  ],
  ['a shorter title', 'plan', { title: 'Garden plan' }, { title: 'A plan for the next ten years' }],
  ['a title that is being typed', 'dijk', { title: 'Dijkstra' }, { text: 'see Dijkstra' }],
  [
    'another form of the word in the title',
    'invoices',
    { title: 'Invoice', text: 'all invoices' },
    { title: 'Monday', text: 'all invoices' },
  ],
  [
    'an alias',
    'nyc',
    { title: 'New York', text: '---\naliases: [NYC]\n---\nA city.' },
    { title: 'Flights', text: 'to NYC, and from NYC' },
  ],
  ['a tag', 'tax', { tags: ['tax'] }, { text: `${filler(9)} With tax.` }],
  ['a notebook', 'tax', { notebook: 'Tax', text: 'tax' }, { text: 'tax' }],
  ['a heading', 'deposit', { text: 'Flat\n## Deposit\npaid' }, { text: 'Flat\n\nDeposit\npaid' }],
  ['more matches', 'deposit', { text: 'deposit, deposit, deposit' }, { text: 'one deposit' }],
  ['a whole word', 'art', { text: 'modern art' }, { text: 'an article' }],
  ['the start of a word', 'art', { text: 'an article' }, { text: 'the start' }],
  ['a title with accents', 'resume', { title: 'Résumé' }, { title: 'Resume work' }],
  ['a title without spaces', '最短路径', { title: '最短路径算法' }, { text: '今天学了最短路径' }],
  ['a phrase in the title', '"plum cake"', { title: 'Plum cake' }, { text: 'a plum cake' }],
  ['both sides of OR', 'plum OR pear', { text: 'plum and pear' }, { text: 'plum and fig' }],
  ['the very title for title:', 'title:plan', { title: 'Plan' }, { title: 'Plan B' }],
]

test.each<(typeof estimated)[number]>([
  ...estimated,
  ['near words', 'plum cake', { text: `plum cake${filler(3)}` }, { text: `plum${filler(3)} cake` }],
  ['a shorter text', 'plum', { text: `plum${filler(10)}` }, { text: `plum${filler(100)}` }],
  ['an early match', 'plum', { text: `plum${filler(20)}` }, { text: `${filler(20)} plum` }],
  ['a word that is read', 'plum', { text: 'a plum' }, { text: '[a](https://plum.example/plum)' }],
  [
    'the end of a long first line',
    'plum',
    { title: filler(30).trim().slice(0, 200).trim(), text: `${filler(30)} plum` },
    { text: '%% plum %%' },
  ],
])('%s comes first, before and after indexing', async (_name, query, better, newer) => {
  expect(await orderIn(shelfOf([newer, better]), query)).toEqual([1, 0])
  expect(await orderIn(await indexed([newer, better]), query)).toEqual([1, 0])
})

test.each(estimated)(
  '%s comes first among more hits than are read',
  async (_name, query, better, newer) => {
    const shelf = await indexed([...Array(scoredHitsMax + 5).fill(newer), better])
    expect(await orderIn(shelf, query, { limit: 1 })).toEqual([scoredHitsMax + 5])
    expect(shelf.reads.size).toBeLessThanOrEqual(scoredHitsMax)
  },
)

test('a rare word weighs more than a common one', async () => {
  const shelf = await indexed([
    { title: 'Garden things', text: 'quince' },
    { title: 'Quince things', text: 'garden' },
    ...Array(9).fill({ text: 'garden' }),
  ])
  expect(await orderIn(shelf, 'garden quince')).toEqual([1, 0])
})

test('the date decides between equal notes, and links to a note do not count', async () => {
  const meeting = { title: 'Meeting', text: 'about the roof' }
  const linking = { text: '[[Old/Meeting]] [[Old/Meeting|again]]' }
  const shelf = await indexed([meeting, meeting, { ...meeting, notebook: 'Old' }, linking])
  expect(await orderIn(shelf, 'roof')).toEqual([0, 1, 2])
})

test('a note that was just typed in is scored among many indexed ones', async () => {
  const shelf = await indexed(Array(scoredHitsMax + 5).fill({ text: 'one plum' }))
  shelf.type(String(scoredHitsMax + 4), 'plum, plum and plum')
  expect(await orderIn(shelf, 'plum', { limit: 2 })).toEqual([scoredHitsMax + 4, 0])
})

test('without words, and for title: alone, no text is read', async () => {
  const shelf = await indexed([
    { title: 'Plan B', tags: ['a'] },
    { title: 'Plan', tags: ['a'] },
  ])
  expect([await orderIn(shelf, 'tag:a'), await orderIn(shelf, 'title:plan')]).toEqual([
    [0, 1],
    [1, 0],
  ])
  expect(shelf.reads.size).toBe(0)
})

test('the same notes match, and each page is the start of one order, counted or not', async () => {
  const title = fc.constantFrom('', 'Milk', 'Oat milk', 'Résumé', 'Alpha')
  const notes = fc.array(fc.record({ title, text: sampleText }), { minLength: 90, maxLength: 120 })
  const queries = fc.array(fc.constantFrom(...sampleQueries), { minLength: 6, maxLength: 6 })
  const limits = fc.integer({ min: 1, max: scoredHitsMax + 10 })
  const property = fc.property(notes, queries, limits, async (samples, some, limit) => {
    const shelf = await indexed(samples)
    shelf.type('3', 'oat milk')
    for (const query of ['e', 'milk OR oat', ...some]) {
      const all = await orderIn(shelf, query)
      expect(all.toSorted()).toEqual((await orderIn(shelf, query, { sort: 'edited' })).toSorted())
      for (const isCounted of [false, true])
        expect(await orderIn(shelf, query, { limit, isCounted })).toEqual(all.slice(0, limit))
      const reversed = await orderIn(shelf, query, { limit, isReversed: true })
      expect(reversed).toEqual(all.toReversed().slice(0, limit))
    }
  })
  await fc.assert(property, cases(8))
})

test('aliases, words and matches count up to their limits', async () => {
  const aliased = (before: number) => ({
    text: `---\naliases: [${[...numbered(before), 'plum']}]\n---\n`,
  })
  const byAlias = shelfOf([aliased(scoredAliasesMax), aliased(scoredAliasesMax - 1)])
  expect(await orderIn(byAlias, 'plum')).toEqual([1, 0])

  const words = numbered(rankedWordsMax + 1)
  const text = words.join(' ')
  const byWord = shelfOf([
    { text },
    { text, tags: words.slice(-1) },
    { text, tags: words.slice(-2, -1) },
  ])
  expect(await orderIn(byWord, text)).toEqual([2, 0, 1])

  const repeated = (times: number) => ({ text: 'plum '.repeat(times).padEnd(2_000, '.') })
  const counts = [countedMatchesMax - 1, countedMatchesMax, countedMatchesMax + 1]
  expect(await orderIn(shelfOf(counts.map(repeated)), 'plum')).toEqual([1, 2, 0])
})

test('comments in code and in properties are no headings', () => {
  const text = '---\n# a\n---\n# One\n````sh\n# b\n```\n# c\n````\n```d``` e\n#tag\n## Two\r\n'
  expect(headingLinesOf(text)).toEqual(['One', 'Two'])
})

test('prominent words are those of headings, and the most repeated ones', () => {
  const text = `# Roof\n${'Tile '.repeat(repeatsMin)}${'nail '.repeat(repeatsMin - 1)}`
  expect(prominentWordsOf(text, text)).toEqual(['roof', 'tile'])
  const many = `${numbered(repeatedWordsMax).join(' ')} `.repeat(repeatsMin + 1)
  expect(prominentWordsOf('', text + many)).toEqual(numbered(repeatedWordsMax))
})

const trip = `---
kind: ferry trip
---
# Ferry to the island

A **ferry** leaves daily.${filler(9)}

The start is near the island.${filler(9)}

Tickets for the [ferry](https://example.org) to the *island* cost ten.${filler(9)}

There is art on board.${filler(9)}
`

test.each([
  ['island tickets ferry', 'Tickets for the ferry to the island', 'Tickets for'],
  ['island ferry', 'ferry to the island cost ten', 'ferry](https'],
  ['ferry', 'A ferry leaves daily', 'ferry** leaves'],
  ['art', 'There is art on board', 'art on board'],
  ['ferry board', 'art on board', 'board.'],
])('for %j the excerpt shows %j, and the note opens there', async (query, shown, opened) => {
  const title = 'Ferry to the island'
  const [hit] = (await (await indexed([{ title, text: trip }])).search({ query, limit: 1 })).hits
  expect(hit?.excerpt).toContain(shown)
  expect(startOfPassage(trip, patternsOf(query), { title, excerpt: hit?.excerpt ?? '' })).toBe(
    trip.indexOf(opened),
  )
})

test('short words inside longer ones neither choose the passage nor mark every letter', async () => {
  const text = `Links\n\nHowever, a block links to its heading later.${filler(9)}\n\n## Link to a heading\n`
  const query = 'how to link to a heading'
  const title = 'Links'
  const [hit] = (await (await indexed([{ title, text }])).search({ query, limit: 1 })).hits
  expect(hit?.excerpt).toContain('Link to a heading')
  const opened = startOfPassage(text, patternsOf(query), { title, excerpt: hit?.excerpt ?? '' })
  expect(opened).toBe(text.indexOf('Link to a heading'))
  const isMarked = (query: string, word: string) =>
    patternsOf(query).some((each) => each.test(word))
  expect([isMarked('a plum', 'cake'), isMarked('a plum', 'A'), isMarked('a', 'cake')]).toEqual([
    false,
    true,
    true,
  ])
  const wordsWith = (length: number) =>
    passageOf('plum marmalade', patternsOf(`plum ${'marmalade'.slice(0, length)}`))?.words
  expect([wordsWith(shortWordLengthMax), wordsWith(shortWordLengthMax + 1)]).toEqual([1, 2])
})

test('a text too long to be parsed also shows its best passage, and opens there', async () => {
  const text = `plum ${'.'.repeat(excerptParseLengthMax)}\ncake${filler(9)}\n\na **plum** cake`
  const [hit] = (await shelfOf([{ text }]).search({ query: 'plum cake', limit: 1 })).hits
  expect(hit?.excerpt).toMatch(/a plum cake$/)
  const shown = { title: '', excerpt: hit?.excerpt ?? '' }
  expect(startOfPassage(text, patternsOf('plum cake'), shown)).toBe(text.indexOf('plum**'))
})

test('a passage keeps to its limits', () => {
  const wordsIn = (text: string, query: string) => passageOf(text, patternsOf(query))?.words
  const apart = (length: number) => `${'plum'.padEnd(length - 4)}cake`
  expect(wordsIn(apart(passageLengthMax), 'plum cake')).toBe(2)
  expect(wordsIn(apart(passageLengthMax + 1), 'plum cake')).toBe(1)
  const late = (before: number) => `${'plum '.repeat(before)}${filler(9)} plum cake`
  expect(wordsIn(late(passageMatchesMax - 1), 'plum cake')).toBe(2)
  expect(wordsIn(late(passageMatchesMax), 'plum cake')).toBe(1)
  const many = numbered(passageWordsMax + 1).join(' ')
  expect(wordsIn(many, many)).toBe(passageWordsMax)
})
