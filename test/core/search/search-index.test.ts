import fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { search } from '../../../src-main/core/search/search.ts'
import {
  indexQuietMs,
  indexWaitMsMax,
  SearchIndex,
  signedLengthMax,
  warmUpNotesMin,
} from '../../../src-main/core/search/search-index.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { plainLetters } from '../../../src-shared/notes/letter-patterns.ts'
import { highlightPatterns, queryLengthMax, readQuery } from '../../../src-shared/notes/query.ts'
import { runsOf, SignatureList, Signer } from '../../../src-shared/notes/signature.ts'
import { applied, Household, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'
import { ManualClock } from '../../network/net/manual-clock.ts'

const house = new Household()
afterAll(() => house.close())

/** `reads`: the notes whose text was asked for. */
function indexOf(texts: ReadonlyMap<string, string>) {
  const [clock, reads] = [new ManualClock(), new Set<string>()]
  const metadata = { title: 'Tø', tags: ['œt'], notebook: 'Sé', trashed: false, updatedAt: '' }
  const index = new SearchIndex({
    clock,
    ids: () => texts.keys(),
    prepare: async () => undefined,
    summary: (id) => (texts.has(id) ? ({ id, ...metadata } as unknown as NoteSummary) : null),
    text: (id) => (reads.add(id) && texts.get(id)) ?? null,
  })
  const find = (query: string) => search(index.candidates(), { query, limit: 9 }, clock)
  return { index, clock, reads, find, sign: () => clock.advance(1) }
}

const unit = fc.constantFrom(
  ...'aesotSßẞæŒéøİıſΣςιᾳ日本한ש😀\'’ʼ"- \n',
  '\u0301',
  '\u0345',
  '\u05b8',
)
const text = fc.string({ unit, maxLength: 30 })

test('indexed search finds the same as a full scan, whatever changes and however far indexing is', async () => {
  const step = fc.record({
    id: fc.constantFrom('a', 'b', 'c'),
    body: fc.option(text),
    isSigned: fc.boolean(),
    from: fc.nat(6),
    other: fc.string({ unit, maxLength: 3 }),
  })
  const property = fc.asyncProperty(fc.array(step), async (steps) => {
    const texts = new Map<string, string>()
    const { index, find, sign } = indexOf(texts)
    for (const { id, body, isSigned, from, other } of steps) {
      if (body === null) texts.delete(id)
      else texts.set(id, body)
      index.changed(id)
      const part = [...(body ?? '')].slice(from, from + 5).join('')
      const bare = part.normalize('NFD').replace(/\p{M}/gu, '')
      for (const query of [part, `"${part}"`, part.toUpperCase(), bare, other]) {
        expect(await find(query)).toEqual(await indexOf(texts).find(query))
        if (isSigned) sign()
      }
    }
  })
  await fc.assert(property)
})

test('all letters that match each other have the same signature', () => {
  const letters = Array.from({ length: 0x2200 }, (_, code) => String.fromCharCode(code))
  const all = letters.join('\n')
  const plain = (word: string) => word.split('').map(plainLetters).join('')
  const missed = letters.flatMap((letter) =>
    highlightPatterns(readQuery(letter))
      .flatMap((word) => all.match(new RegExp(word, 'giu')) ?? [])
      .filter((found) => plain(found) !== plain(letter.normalize('NFC'))),
  )
  expect(missed).toEqual([])
})

test('an accented query excludes unaccented texts and no matching text', () => {
  const letters = Array.from({ length: 0x2200 }, (_, code) => String.fromCharCode(code))
  const all = letters.flatMap((letter) => [letter, letter.normalize('NFD')]).join('\n')
  const signer = new Signer()
  const passes = (word: string, text: string) =>
    new SignatureList([signer.sign([text])]).mayHold(runsOf([word])).length === 1
  const missed = letters.flatMap((letter) =>
    highlightPatterns(readQuery(letter))
      .flatMap((word) => all.match(new RegExp(word, 'giu')) ?? [])
      .filter((found) => !passes(letter, found)),
  )
  expect(missed).toEqual([])
  expect([passes('ré', 'resume'), passes('sø', 'so')]).toEqual([false, false])
})

test('each of many texts of one size keeps its own signature', () => {
  const signer = new Signer()
  const runs = runsOf(['milk'])
  const texts = Array.from({ length: 100 }, (_, n) => (n % 3 === 1 ? 'milk' : 'oats'))
  const passing = new SignatureList(texts.map((text) => signer.sign([text]))).mayHold(runs)
  expect([...passing]).toEqual(texts.flatMap((text, at) => (text === 'milk' ? at : [])))
})

test('a text that cannot hold the word is not read, unless it is too long for a signature', async () => {
  const [longest, longer] = ['x'.repeat(signedLengthMax), 'x'.repeat(signedLengthMax + 1)]
  const texts = new Map(Object.entries({ has: 'oat milk', lacks: 'bread', longest, longer }))
  const { find, sign, reads } = indexOf(texts)
  await find('milk')
  sign()
  reads.clear()
  expect((await find('milk')).total).toBe(1)
  expect([...reads]).toEqual(['has', 'longer'])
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
  ...['ab', 'cd', 'e', 'fgh', 'ß', '会議', 'é', ' ', ' ', '\n', ', '],
  ...[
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
  ],
  ...[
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
  ],
)

test('whatever the reader sees is found, with and without the index', async () => {
  const body = fc.array(fragment, { maxLength: 8 }).map((fragments) => fragments.join(''))
  const property = fc.asyncProperty(body, fc.nat(8), fc.nat(8), async (text, from, length) => {
    const seen = [...plainTextOf(text)]
      .slice(from, from + length + 1)
      .join('')
      .replaceAll('"', '')
    fc.pre(seen.trim() !== '' && plainTextOf(text).includes(seen))
    const { find, sign } = indexOf(new Map([['a', text]]))
    expect((await find(`"${seen}"`)).total).toBe(1)
    sign()
    expect((await find(`"${seen}"`)).total).toBe(1)
    expect((await find(`nowhere OR "${seen}"`)).total).toBe(1)
    expect((await find(`-"${seen}"`)).total).toBe(0)
  })
  await fc.assert(property, { numRuns: 300 })
})

test('a phrase is found after and across more than 65,535 characters of words or markup', async () => {
  const long = 'x'.repeat(140_000)
  const { find } = indexOf(new Map([['a', `${long} the [big](${long}) barn`]]))
  expect((await find('"the big barn"')).hits).toEqual([{ id: 'a', excerpt: '…the big barn' }])
})

test('the index is built when no note has changed for `indexQuietMs`, before any search', async () => {
  const { index, clock, reads, find } = indexOf(
    new Map(Object.entries({ has: 'milk', lacks: 'bread' })),
  )
  const pass = async (ms: number) => {
    clock.advance(ms)
    await new Promise(setImmediate)
    clock.advance(0)
  }
  index.start()
  await pass(indexQuietMs - 1)
  index.changed('has')
  await pass(indexQuietMs - 1)
  expect(reads.size).toBe(0)
  await pass(1)
  expect(reads.size).toBe(2)
  reads.clear()
  await find('milk')
  expect([...reads]).toEqual(['has'])

  reads.clear()
  for (let ms = 0; ms < indexWaitMsMax; ms += 1_000) {
    expect(reads.size).toBe(0)
    index.changed('lacks')
    await pass(1_000)
  }
  expect([...reads], 'changes that never stop delay it by `indexWaitMsMax`').toEqual(['lacks'])

  reads.clear()
  index.changed('has')
  index.close()
  await pass(indexWaitMsMax)
  expect(reads.size).toBe(0)
})

test.each([
  [warmUpNotesMin - 1, false],
  [warmUpNotesMin, true],
])('an index of %i notes runs searches of its own once it is built: %s', async (notes, isRun) => {
  const texts = new Map(Array.from({ length: notes }, (_, n) => [`note${n}`, 'in the garden']))
  const { index, clock, reads } = indexOf(texts)
  index.start()
  clock.advance(indexQuietMs)
  await new Promise(setImmediate)
  clock.advance(0)
  expect(reads.size).toBe(notes)
  reads.clear()
  clock.advance(0)
  await new Promise(setImmediate)
  expect(reads.size > 0).toBe(isRun)
  index.close()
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
