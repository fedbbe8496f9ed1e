import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { deriveQuietMs, eraseMs } from '../../../src-main/core/derived/derived-cache.ts'
import { manyTextsMin } from '../../../src-main/core/derived/note-texts.ts'
import { segmentNotesMax } from '../../../src-main/core/derived/segment.ts'
import { searchBudgetMs } from '../../../src-main/core/search/search.ts'
import { readQuery } from '../../../src-shared/notes/query.ts'
import { cases } from '../../support/volume.ts'
import {
  expectFullScan,
  expectRightFacts,
  sampleQueries,
  sampleText,
  scanned,
} from './full-scan.ts'
import { Shelf } from './shelf.ts'

const id = fc.constantFrom(...'abcdefg')
const put = fc.record({
  id,
  text: sampleText,
  title: fc.constantFrom('Alpha', 'Beta', 'Oat milk'),
  notebook: fc.constantFrom(null, 'Home/Kitchen'),
  pinned: fc.boolean(),
  updatedAt: fc.constantFrom('1', '2', '3'),
})
const query = fc.constantFrom(...sampleQueries)
const numbered = (count: number, text: (n: number) => string) =>
  Array.from({ length: count }, (_, n) => ({ id: `n${n}`, text: text(n) }))

async function derivedAndRestarted(shelf: Shelf): Promise<Shelf> {
  shelf.cache.start()
  await shelf.cache.update()
  await shelf.cache.close()
  shelf.restart()
  shelf.reads.clear()
  shelf.parses = 0
  return shelf
}

test('[Z1] search and facts equal a full scan under edits, evictions, purges and restarts', async () => {
  const kind = fc.constantFrom(
    'put',
    'put',
    'put',
    'type',
    'evict',
    'purge',
    'idle',
    'idle',
    'facts',
    'restart',
    'kill',
  )
  const step = fc.record({ kind, note: put, queries: fc.array(query, { maxLength: 3 }) })
  const property = fc.property(fc.array(step, { minLength: 20, maxLength: 40 }), async (steps) => {
    const shelf = new Shelf()
    shelf.cache.start()
    for (const { kind, note, queries } of steps) {
      if (kind === 'put') shelf.put(note)
      if (kind === 'type' && shelf.notes.has(note.id)) shelf.type(note.id, note.text)
      if (kind === 'evict') shelf.evictAll()
      if (kind === 'purge') shelf.purge(note.id)
      if (kind === 'idle') await shelf.pass(deriveQuietMs)
      if (kind === 'facts') await expectRightFacts(shelf)
      if (kind === 'restart') await shelf.cache.close()
      if (kind === 'restart' || kind === 'kill') shelf.restart()
      await expectFullScan(shelf, queries)
    }
    await expectFullScan(await derivedAndRestarted(shelf), sampleQueries)
    await expectRightFacts(shelf)
    expect(shelf.failures).toEqual([])
  })
  await fc.assert(property, cases(25))
})

test('a search gives correct results for the other notes when one is changed or purged during it', async () => {
  const notes = fc.uniqueArray(put, { selector: (note) => note.id, minLength: 4 })
  const property = fc.property(
    notes,
    query,
    put,
    fc.boolean(),
    fc.boolean(),
    async (notes, query, change, isPurge, isDerived) => {
      const shelf = Shelf.of(notes)
      if (isDerived) await shelf.cache.update()
      shelf.evictAll()
      const before = scanned(shelf, query)
      shelf.duringRead = () => {
        shelf.duringRead = () => undefined
        if (isPurge) shelf.purge(change.id)
        else shelf.put(change)
        shelf.evictAll()
      }
      const { hits, total } = await shelf.search({ query, limit: 99 })
      const found = hits.map(({ id }) => id).sort()
      expect([before.sort(), scanned(shelf, query).sort()]).toContainEqual(found)
      expect([total, found.every((id) => shelf.notes.has(id))]).toEqual([found.length, true])
    },
  )
  await fc.assert(property)
})

test('after a restart nothing is parsed, and metadata, words and properties need no text', async () => {
  const text = '---\nstatus: done\naliases: [Pie]\n---\n[[Alpha]] #food\n\n- [ ] bake un**usual**ly'
  const shelf = await derivedAndRestarted(
    Shelf.of([
      { id: 'a', text, title: 'Plum', notebook: 'Home', pinned: true },
      { id: 'b', text: 'other' },
    ]),
  )
  await shelf.pass(deriveQuietMs)
  for (const query of [
    'unusually',
    '-other',
    'tag:food',
    'notebook:home',
    'title:plum',
    'is:pinned',
    'is:open-task',
    '[status:done]',
  ]) {
    const page = await shelf.index.page(readQuery(query), {
      after: null,
      limit: 9,
      accepts: () => true,
    })
    expect(page, query).toMatchObject([{ id: 'a' }])
  }
  expect(await shelf.cache.facts('a')).toMatchObject({
    links: ['wAlpha'],
    tags: ['food'],
    aliases: ['Pie'],
    tasks: [{ text: 'bake unusually' }],
    frontMatter: '---\nstatus: done\naliases: [Pie]\n---\n',
  })
  expect([shelf.parses, shelf.reads.size]).toEqual([0, 0])
})

test('[Z1] a pending text is not written to the cache, and is not parsed again when it is committed', async () => {
  const shelf = await derivedAndRestarted(Shelf.of([{ id: 'a', text: 'old' }]))
  const isStored = async () => Buffer.concat([...(await shelf.files()).values()]).includes('quince')
  shelf.type('a', 'quince')
  await shelf.pass(deriveQuietMs)
  expect([shelf.parses, await isStored()]).toEqual([1, false])
  shelf.put({ id: 'a', text: 'quince' })
  await shelf.pass(deriveQuietMs)
  expect([shelf.parses, await isStored()]).toEqual([1, true])
})

test.each([
  [segmentNotesMax, 1],
  [segmentNotesMax + 1, 2],
])('%i notes take %i files, and edits and purges add few', async (count, files) => {
  const shelf = await derivedAndRestarted(Shelf.of(numbered(count, (n) => `word${n}x`)))
  expect((await shelf.files()).size).toBe(files)
  for (let n = 0; n < 100; n++) {
    shelf.put({ id: `n${n}`, text: `edited${n}x` })
    await shelf.pass(deriveQuietMs)
  }
  shelf.purge('n500')
  await shelf.pass(eraseMs)
  expect((await shelf.files()).size).toBeLessThanOrEqual(4)
  await expectFullScan(shelf, [
    'word7x',
    'edited7x',
    'word500x',
    'word501x',
    `word${count - 1}x`,
    'rd204',
  ])
})

test.each([
  [manyTextsMin - 1, 0],
  [manyTextsMin, 1],
])(
  'counting a phrase in %i evicted texts makes %i passes over all, and a slow disk does not truncate the result',
  async (count, passes) => {
    const shelf = await derivedAndRestarted(
      Shelf.of(numbered(count, (n) => (n % 2 === 0 ? 'oat milk' : 'milk oat'))),
    )
    await shelf.cache.close()
    shelf.duringRead = () => shelf.clock.jump(searchBudgetMs)
    const ticking = setInterval(() => shelf.clock.advance(0), 0)
    const found = await shelf
      .search({ query: '"oat milk"', limit: 1, isCounted: true })
      .finally(() => clearInterval(ticking))
    expect(found).toMatchObject({ total: manyTextsMin / 2, isComplete: true })
    expect(shelf.passesOverAll).toBe(passes)
    expect([...shelf.notes.values()].filter(({ body }) => typeof body === 'string')).toEqual([])
  },
)
