import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { signedLengthMax } from '../../../src-main/core/derived/derive-text.ts'
import { deriveQuietMs, deriveWaitMsMax } from '../../../src-main/core/derived/derived-cache.ts'
import { warmUpNotesMin } from '../../../src-main/core/search/search-index.ts'
import {
  isAscii,
  SoughtWord,
  signatureOf,
  wordsOfTerm,
} from '../../../src-main/logic/text/signature.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { highlightPatterns, queryLengthMax, readQuery } from '../../../src-shared/notes/query.ts'
import { applied, Household, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'
import { cases } from '../../support/volume.ts'
import { Shelf } from '../derived/shelf.ts'

const house = new Household()
afterAll(() => house.close())

const metadata = { title: 'Tø', tags: ['œt'], notebook: 'Sé', updatedAt: '' }

/** The texts are on disk. `reads`: the notes whose text was read. */
function indexOf(texts: ReadonlyMap<string, string>) {
  const shelf = Shelf.of(Array.from(texts, ([id, text]) => ({ id, text, ...metadata })))
  shelf.evictAll()
  const find = (query: string) => shelf.search({ query, limit: 9 })
  return { shelf, reads: shelf.reads, find, sign: () => shelf.cache.update() }
}

const unit = fc.constantFrom(
  ...'aesotSßẞæŒéøİıſΣςιᾳ日本한ש😀がかก≠\u212a\'’ʼ"- \n',
  '\u3099',
  '\u0e31',
  '\u0301',
  '\u0345',
  '\u05b8',
)
const text = fc.string({ unit, maxLength: 30 })

test('indexed search equals a full scan, after any changes and at any stage of indexing', async () => {
  const step = fc.record({
    id: fc.constantFrom('a', 'b', 'c'),
    body: fc.option(text),
    isSigned: fc.boolean(),
    from: fc.nat(6),
    other: fc.string({ unit, maxLength: 3 }),
  })
  const property = fc.property(fc.array(step), async (steps) => {
    const texts = new Map<string, string>()
    const { shelf, find, sign } = indexOf(texts)
    for (const { id, body, isSigned, from, other } of steps) {
      if (body === null) texts.delete(id)
      else texts.set(id, body)
      if (body === null) shelf.purge(id)
      else shelf.put({ id, text: body, ...metadata })
      const part = [...(body ?? '')].slice(from, from + 5).join('')
      const bare = part.normalize('NFD').replace(/\p{M}/gu, '')
      for (const query of [part, `"${part}"`, part.toUpperCase(), bare, other]) {
        expect(await find(query)).toEqual(await indexOf(texts).find(query))
        if (isSigned) await sign()
      }
    }
  })
  await fc.assert(property)
})

test('a note that was signed before the first search is found by its new words', async () => {
  const { shelf, find, sign } = indexOf(new Map([['a', 'milk']]))
  await sign()
  expect((await find('milk')).total).toBe(1)
  shelf.put({ id: 'a', text: 'bread', ...metadata })
  expect([(await find('milk')).total, (await find('bread')).total]).toEqual([0, 1])
})

/** Whether a text's signature lets it through to a search for the term. */
function passes(term: string, text: string): boolean {
  const signature = signatureOf([text])
  return wordsOfTerm(term).every((word) =>
    signature.some((each) => new SoughtWord(word).indexIn(each, 0, isAscii(each)) >= 0),
  )
}

test('a signature never excludes a text that matches, and an accented query excludes unaccented texts', () => {
  const letters = Array.from({ length: 0x2200 }, (_, code) => String.fromCharCode(code))
  const all = letters.flatMap((letter) => [letter, letter.normalize('NFD')]).join('\n')
  const missed = letters.flatMap((letter) =>
    highlightPatterns(readQuery(letter))
      .flatMap((word) => [...new Set(all.match(new RegExp(word, 'giu')))])
      .filter((found) => !passes(letter, found) || !passes(`7${letter}7`, `7${found}7`)),
  )
  expect(missed).toEqual([])
  expect([passes('ré', 'resume'), passes('sø', 'so')]).toEqual([false, false])
})

test('each of many texts keeps its own signature, and counting a word reads only the texts of the result page', async () => {
  const texts = Array.from(
    { length: 300 },
    (_, n) => [`${1000 + n}`, n % 3 === 1 ? `a${n}milk` : 'oats'] as const,
  )
  const { shelf, sign, reads } = indexOf(new Map(texts))
  await sign()
  reads.clear()
  expect((await shelf.search({ query: 'milk', limit: 1, isCounted: true })).total).toBe(100)
  expect((await shelf.search({ query: '-milk', limit: 1, isCounted: true })).total).toBe(200)
  expect([...reads]).toEqual(['1001'])
  const { hits } = await shelf.search({ query: 'milk', limit: 300 })
  expect(hits.map(({ id }) => id)).toEqual(
    texts.flatMap(([id, text]) => (text === 'oats' ? [] : id)),
  )
})

test('a text that cannot hold the word is not read, unless it is too long for a signature', async () => {
  const longest = 'x'.repeat(signedLengthMax)
  const longer = 'x'.repeat(signedLengthMax + 1)
  const texts = new Map(Object.entries({ has: 'oat milk', lacks: 'bread', longest, longer }))
  const { find, sign, reads } = indexOf(texts)
  await sign()
  reads.clear()
  expect((await find('milk')).total).toBe(1)
  expect([...reads].sort()).toEqual(['has', 'longer'])
})

test('a search finds text written since the last search, and not deleted text', async () => {
  const device = await house.start('Laptop')
  const { notes } = device
  const found = async (query: string) =>
    (await notes.search({ query, within: { kind: 'all' }, limit: 9 })).total
  expect(await found('milk')).toBe(0)
  const { id } = applied(await notes.create({ body: 'milk' }, wait))
  expect(await found('milk')).toBe(1)
  await notes.putText(id, { body: 'bread', baseRev: null }, wait)
  expect([await found('milk'), await found('bread')]).toEqual([0, 1])
  await notesOn(device).trash(id, wait)
  expect(await found('bread')).toBe(0)
})

const fragment = fc.constantFrom(
  'ab',
  'cd',
  'e',
  'fgh',
  'ß',
  '会議',
  'é',
  ' ',
  ' ',
  '\n',
  ', ',
  '**ab**',
  '*e*',
  '_cd_',
  '`e`',
  '==🟢cd==',
  '~~e~~',
  '$e$',
  '\\*',
  '&eacute;',
  '&amp;',
  '<u>',
  '</u>',
  '<br>',
  '[cd](url)',
  '[**e**](u "t")',
  '![e|30](u)',
  '[[x|ab]]',
  '[[cd]]',
  '![[x]]',
  '[^1]',
  '%% x %%',
  '<!-- x -->',
  '\n> ',
)

test('all visible text is found, with and without the index', async () => {
  const body = fc.array(fragment, { maxLength: 8 }).map((fragments) => fragments.join(''))
  const property = fc.property(body, fc.nat(8), fc.nat(8), async (text, from, length) => {
    const seen = [...plainTextOf(text)]
      .slice(from, from + length + 1)
      .join('')
      .replaceAll('"', '')
    fc.pre(seen.trim() !== '' && plainTextOf(text).includes(seen))
    const { find, sign } = indexOf(new Map([['a', text]]))
    expect((await find(`"${seen}"`)).total).toBe(1)
    await sign()
    expect((await find(`"${seen}"`)).total).toBe(1)
    expect((await find(`nowhere OR "${seen}"`)).total).toBe(1)
    expect((await find(`-"${seen}"`)).total).toBe(0)
  })
  await fc.assert(property, cases(300))
})

test('a phrase is found after and across more than 65,535 characters of words or markup', async () => {
  const long = 'x'.repeat(140_000)
  const { find } = indexOf(new Map([['a', `${long} the [big](${long}) barn`]]))
  expect((await find('"the big barn"')).hits).toEqual([{ id: 'a', excerpt: '…the big barn' }])
})

test('the index is built when no note has changed for `deriveQuietMs`, before any search', async () => {
  const { shelf, reads, find } = indexOf(new Map(Object.entries({ has: 'milk', lacks: 'bread' })))
  const change = (id: string, text: string) => {
    shelf.put({ id, text })
    shelf.evictAll()
  }
  shelf.cache.start()
  await shelf.pass(deriveQuietMs - 1)
  change('has', 'more milk')
  await shelf.pass(deriveQuietMs - 1)
  expect(reads.size).toBe(0)
  await shelf.pass(1)
  expect(reads.size).toBe(2)
  reads.clear()
  await find('milk')
  expect([...reads]).toEqual(['has'])

  reads.clear()
  for (let ms = 0; ms < deriveWaitMsMax; ms += 1_000) {
    expect(reads.size).toBe(0)
    change('lacks', `bread ${ms}`)
    await shelf.pass(1_000)
  }
  expect([...reads], 'changes that never stop delay it by `deriveWaitMsMax`').toEqual(['lacks'])

  reads.clear()
  change('has', 'no milk')
  await shelf.cache.close()
  await shelf.pass(deriveWaitMsMax)
  expect(reads.size).toBe(0)
})

test.each([
  [warmUpNotesMin - 1, false],
  [warmUpNotesMin, true],
])('an index of %i notes runs warm-up searches once it is built: %s', async (notes, isRun) => {
  const texts = new Map(Array.from({ length: notes }, (_, n) => [`note${n}`, 'in the garden']))
  const { shelf, reads } = indexOf(texts)
  shelf.cache.start()
  await shelf.pass(deriveQuietMs)
  expect(reads.size).toBe(notes)
  reads.clear()
  await shelf.pass(0)
  expect(reads.size > 0).toBe(isRun)
  shelf.index.close()
})

test('the list of the API takes the same queries, up to `queryLengthMax`', async () => {
  const { notes } = await house.start('Desktop')
  const { id } = applied(
    await notes.create({ body: '# Farm\nthe **big** red barn #work/farm' }, wait),
  )
  const list = (query: string) => notes.list({ query, tag: null, limit: 9, cursor: null })
  for (const query of [
    '"big red barn"',
    'shed OR barn',
    'tag:work',
    'barn'.padEnd(queryLengthMax),
  ]) {
    expect(await list(query), query).toMatchObject({ value: { notes: [{ id }] } })
  }
  expect(await list('barn shed')).toMatchObject({ value: { notes: [] } })
  expect(await list('barn'.padEnd(queryLengthMax + 1))).toMatchObject({
    error: { kind: 'malformed' },
  })
})

test('file: finds an imported note by its file, whatever its title', async () => {
  const device = await house.start('Desktop')
  const origin = {
    path: 'Trips/2024-05.md',
    bom: false,
    imported: { source: 'vault', text: '0'.repeat(64), rev: 1 },
  }
  const note = { title: 'Lisbon', body: 'trams', tags: [], fields: { notebook: 'Trips' }, origin }
  const { id } = applied(await (await device.member()).writes().create(note, wait))
  const find = async (query: string) => (await device.notes.search({ query, limit: 9 })).hits
  expect(await find('file:2024-05.md path:trips/2024 title:lisbon')).toMatchObject([{ id }])
  expect(await find('file:lisbon')).toEqual([])
})
