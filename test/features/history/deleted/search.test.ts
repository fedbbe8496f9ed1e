import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  excerptLengthMax,
  matchLengthMax,
} from '../../../../src-main/features/history/deleted/last-match.ts'
import {
  DeletedSearch,
  failedFetchesMax,
} from '../../../../src-main/features/history/deleted/search.ts'
import { walkSliceMs } from '../../../../src-main/features/history/past-texts.ts'
import { cases } from '../../../support/volume.ts'
import { historyOfTexts } from '../versions.ts'

/** Every step uses up a time slice. `onPause` runs in each turn that other work gets. */
function searchIn(
  notes: ReturnType<typeof historyOfTexts>[],
  query: string,
  { limit = 100, onPause = () => {} } = {},
) {
  const histories = new Map(notes.map(({ history }) => [history.note.id, history]))
  const held = new Map(notes.map(({ history: { note } }) => [note.id, note]))
  const counts = { now: 0, pauses: 0, fetches: 0 }
  const ports = {
    notes: () => held,
    documents: new Map(),
    history: { read: async ({ id }) => histories.get(id) },
    fetcher: { fetch: async () => ++counts.fetches < 0 },
    clock: {
      now: () => (counts.now += walkSliceMs),
      after: (_ms, resume) => {
        counts.pauses++
        onPause()
        resume()
      },
    },
    isClosed: () => false,
  }
  const search = new DeletedSearch(ports, query, limit)
  return { search, held, counts, result: () => search.run().then(() => search.progress()) }
}

const found = async (texts: string[], query: string) =>
  (await searchIn([historyOfTexts(texts)], query).result()).matches.map(({ rev, excerpt }) => [
    rev,
    excerpt,
  ])
const several = (count: number) =>
  Array.from({ length: count }, (_, n) => historyOfTexts(['gone', ''], 1, `n${n}`))

test('a search gives the same results as a scan of all versions', async () => {
  const filler = `${'x'.repeat(matchLengthMax)}\n`
  const words = fc.array(
    fc.constantFrom('Café ', 'cafe\n', 'au ', 'lait ', 'ca', 'fé ', '\n', filler),
    { maxLength: 5 },
  )
  const note = fc.tuple(
    fc.array(fc.tuple(fc.nat(), fc.nat(4), words), { minLength: 1, maxLength: 9 }),
    fc.nat(3),
  )
  const queries = fc.constantFrom('cafe', 'CAFE', '"cafe au"', '"au lait"')
  await fc.assert(
    fc.property(fc.array(note, { maxLength: 4 }), queries, async (given, query) => {
      const plain = (text: string) => text.toLowerCase().replaceAll('é', 'e').replace(/\s+/g, ' ')
      const has = (text: string) => plain(text).includes(plain(query).replaceAll('"', ''))
      const expected = {}
      const notes = given.map(([steps, forgotten], n) => {
        const parts: string[] = []
        const texts = steps.map(([at, removed, added]) => {
          parts.splice(at % (parts.length + 1), removed, ...added)
          return parts.join('')
        })
        const oldest = Math.min(texts.length, 1 + forgotten)
        const rev = texts.findLastIndex(has) + 1
        if (rev >= oldest && rev < texts.length) expected[`n${n}`] = rev
        return historyOfTexts(texts, oldest, `n${n}`)
      })
      const { matches } = await searchIn(notes, query).result()
      expect(Object.fromEntries(matches.map(({ noteId, rev }) => [noteId, rev]))).toEqual(expected)
      for (const { excerpt } of matches) expect(has(excerpt)).toBe(true)
    }),
    cases(200),
  )
})

test('words are found in any order on one line, and a phrase even if its words remain', async () => {
  const texts = ['a\nThe number of the plumber\n', 'a\n']
  expect(await found(texts, 'plumber number')).toEqual([[1, 'The number of the plumber']])
  expect(await found(texts, '"plumber number"')).toEqual([])
  expect(await found(['plumber\nand number', ''], 'plumber number')).toEqual([])
  expect(await found(['red door', 'red car, blue door'], 'red door')).toEqual([[1, 'red door']])
  expect(await found(['red door', '**red** door'], 'red door')).toEqual([])
  expect(await found(['cafe', ''], 'café')).toEqual([])
})

test('a phrase of the greatest length is found, and an excerpt is cut around its match', async () => {
  const start = `${'x\n'.repeat(matchLengthMax)}a${'\n'.repeat(matchLengthMax - 2)}`
  expect(await found([`${start}b`, start], 'a b')).toEqual([[1, expect.any(String)]])
  const line = 'gone'.padStart(excerptLengthMax, 'x')
  expect(await found([line, ''], 'gone')).toEqual([[1, line]])
  const [[, excerpt]] = await found([`${'😀'.repeat(200)} gone ${'😀'.repeat(200)}`, ''], 'gone')
  expect(excerpt).toMatch(/^…gone (😀)+…$/u)
  expect(excerpt.length).toBeLessThanOrEqual(excerptLengthMax)
})

test('a search says when it ends at its limit', async () => {
  expect(await searchIn(several(2), 'gone', { limit: 2 }).result()).toMatchObject({
    matches: { length: 2 },
    hasMore: false,
  })
  expect(await searchIn(several(3), 'gone', { limit: 2 }).result()).toMatchObject({
    matches: { length: 2 },
    hasMore: true,
  })
})

test('a search yields within one note, and stops there when it is canceled', async () => {
  const long = historyOfTexts(['gone', ...Array.from({ length: 50 }, (_, n) => `${n}`)])
  const running = searchIn([long], 'gone', {
    onPause: () => running.counts.pauses === 3 && running.search.cancel(),
  })
  expect(await running.result()).toMatchObject({ state: 'canceled', searched: 0, matches: [] })
  expect(running.counts.pauses).toBeLessThan(6)
})

test('a match is dropped if its note or version is deleted while the search runs', async () => {
  const running = searchIn(several(4), 'gone', {
    onPause: () => {
      if (running.search.progress().searched < 2) return
      running.held.delete('n0')
      running.held.get('n1').historyStart = { rev: 2 }
      running.held.delete('n3')
    },
  })
  expect((await running.result()).matches.map(({ noteId }) => noteId)).toEqual(['n2'])
})

test('a search says that histories are missing, and gives up fetching them', async () => {
  const notes = several(failedFetchesMax + 1)
  for (const { history } of notes) history.isComplete = false
  const running = searchIn(notes, 'gone')
  expect(await running.result()).toMatchObject({ state: 'done', isComplete: false })
  expect(running.counts.fetches).toBe(failedFetchesMax)
})
