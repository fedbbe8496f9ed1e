/** The other forms of a word, and the notes that have only some words. The invariants are in the module's README. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formLengthMin } from '../../../src-main/core/search/inflections.ts'
import { partialHitsMax } from '../../../src-main/core/search/partial-hits.ts'
import { suggest } from '../../../src-main/core/search/suggestion.ts'
import {
  compoundedLengthMin,
  separableLengthMin,
  widen,
  widenedLengthMax,
  widenedWordsMax,
} from '../../../src-main/core/search/word-forms.ts'
import { isFound, noFields, readQuery } from '../../../src-shared/notes/query.ts'
import { matchesOf } from '../../../src-shared/notes/search-matches.ts'
import { cases } from '../../support/volume.ts'
import { Shelf } from '../derived/shelf.ts'

const shelfOf = (notes) =>
  Shelf.of(
    notes.map((each, at) => ({ id: `${at}`, text: '', ...(each.at ? { text: each } : each) })),
  )
const idsOf = (hits) => hits.map(({ id }) => Number(id))

/** Searches without signatures, then with them and with the texts on disk. Both must give the same. */
async function found(query, notes, more = {}) {
  const shelf = shelfOf(notes)
  const request = { query, limit: 99, forms: true, partial: true, sort: 'best', ...more } as const
  const scanned = await shelf.search(request)
  await shelf.cache.update()
  shelf.evictAll()
  expect(await shelf.search(request)).toEqual(scanned)
  return scanned
}

const finds = (query: string, text: string) =>
  isFound({ ...noFields, text }, widen(readQuery(query)))

test.each([
  ['passports', 'Passport'],
  ['cities', 'city'],
  ['city', 'Cities'],
  ['boxes', 'box'],
  ['running', 'run'],
  ['baked', 'baking'],
  ['Häuser', 'Haus'],
  ['Haeuser', 'Haus'],
  ['Kindern', 'Kind'],
  ['Rechnungen', 'Rechnung'],
  ['Kuendigung', 'Kündigung'],
  ['Kuendigungen', 'Kündigung'.normalize('NFD')],
  ['Kündigung', 'Kuendigung'],
  ['Steuererklaerung', 'Steuererklärung'],
  ['Straße', 'Strasse'],
  ['Füße', 'Fuß'],
  ['café', 'cafe'],
  ['colours', 'color'],
  ['organize', 'organised'],
  ['center', 'centre'],
  ['wifi', 'Wi-Fi'],
  ['wifi', 'wi fi'],
  ['wi-fi', 'WiFi'],
  ['emails', 'E-Mail'],
  ['e-mails', 'email'],
  ['usbc', 'USB-C'],
  ['dont', 'don’t'],
  ['stateoftheart', 'state-of-the-art'],
  ['cafebar', 'Café-Bar'],
  ['covid19', 'COVID-19'],
  ['snake_case', 'snake case'],
  ['安装Linux', '安装 Linux'],
  ['Linux安装', 'Linux 安装'],
  ['Gitの使い方', 'Git の使い方'],
  ['service?', 'service'],
  ['(passports),', 'passport'],
  ['Anna’s', 'Anna'],
  ['安装？', '安装'],
])('%s finds and marks %s, in a text and in a title', async (query, form) => {
  const notes = [`Home\nAbout ${form} today`, { title: form }, 'Something else']
  expect((await found(query, notes, { forms: false })).hits).toEqual([])
  const { hits, patterns = [] } = await found(query, notes)
  expect(idsOf(hits)).toEqual([1, 0])
  const excerpt = hits[1]?.excerpt ?? ''
  const marks = matchesOf(
    patterns.map((source) => new RegExp(source, 'iu')),
    excerpt,
  )
  expect(marks.map(({ from, to }) => excerpt.slice(from, to))).toEqual([form])
})

test('punctuation in a question is ignored, and long words are found in compounds', () => {
  expect(finds('boiler service?', 'Boiler service')).toBe(true)
  expect(finds('boiler service ?', 'Boiler service')).toBe(true)
  expect(finds('Verträge', 'Mietvertrag')).toBe(true)
  expect(finds('Kuendigung', 'Kündigungsfrist')).toBe(true)
})

test.each([
  ['cars', 'carpet'],
  ['notes', 'not'],
  ['organization', 'organ'],
  ['poet', 'pot'],
  ['C++', 'C'],
  ['C#', 'C'],
  ['.env', 'env'],
  ['#food', 'food'],
  ['1.5', '15'],
  ['?', 'no question'],
  ['"passports"', 'passport'],
  ['content:passports', 'passport'],
  ['line:(passports visa)', 'passport visa'],
  ['to:passports', 'to:passport'],
])('%s does not find %s', (query, text) => {
  expect(finds(query, text)).toBe(false)
})

test.each([
  ['andre', 'André'],
  ['λεξεις', 'Λέξεις'],
  ['öhler', 'Wöhlerlinie'],
  ['Woehler', 'Wöhlerlinie'],
  ['好世界', '你好世界'],
  ['你好 再见', '再见，你好'],
  ['Abc中文', 'Abc中文'],
])('%s still finds %s beside its other forms', async (query, text) => {
  expect(idsOf((await found(query, [text, '你好'])).hits)).toEqual([0])
})

test('a letter of another script ends a word, but a Latin one does not', async () => {
  const notes = ['домcity', 'Ωwi-fi', 'écity', 'citył', 'əwi-fi']
  expect(idsOf((await found('cities', notes)).hits)).toEqual([0])
  expect(idsOf((await found('wifi', notes)).hits)).toEqual([1])
})

test('an exclusion stays exact, also beside the same word', async () => {
  const notes = ['visa passport', 'visa passports']
  expect(idsOf((await found('visa -passports', notes)).hits)).toEqual([0])
  expect(idsOf((await found('passports -passports', notes)).hits)).toEqual([0])
})

test('what was typed ranks above its other forms, however often they occur', async () => {
  const texts = [
    'A\npassport, passport, passport, passport',
    'B\npassports, visas and some tickets',
  ]
  expect(idsOf((await found('passports', texts)).hits)).toEqual([1, 0])
  const titles = [{ title: 'Wi-Fi' }, { title: 'WiFi' }]
  expect(idsOf((await found('wifi', titles)).hits)).toEqual([1, 0])
})

test('a title with another form is not hidden by many texts with the typed one', async () => {
  const shelf = shelfOf([...Array(200).fill('Trip\nBring the passports'), { title: 'Passport' }])
  await shelf.cache.update()
  const { hits } = await shelf.search({ query: 'passports', limit: 1, forms: true, sort: 'best' })
  expect(idsOf(hits)).toEqual([200])
})

test('widening respects its limits', () => {
  const word = (length: number) => 'bark'.repeat(20).slice(-length)
  const plural = (length: number, before = '') => finds(`${word(length)}s`, before + word(length))
  expect([plural(formLengthMin - 1), plural(formLengthMin)]).toEqual([false, true])
  expect([plural(widenedLengthMax - 1), plural(widenedLengthMax)]).toEqual([true, false])
  expect([plural(compoundedLengthMin - 1, 'x'), plural(compoundedLengthMin, 'x')]).toEqual([
    false,
    true,
  ])
  const split = (length: number) => finds(word(length), word(length).replace(/rk$/, '-rk'))
  expect([split(separableLengthMin - 1), split(separableLengthMin)]).toEqual([false, true])
  const after = (words: number) => finds(`${'a '.repeat(words)}cats`, 'a cat')
  expect([after(widenedWordsMax - 1), after(widenedWordsMax)]).toEqual([true, false])
})

const words = [
  ...'passport Passports pass port wifi Wi-Fi wi fi e-mail emails Haus Häuser HAEUSER Fuß Füsse Fuesse'.split(
    ' ',
  ),
  ...'Kündigung Kuendigungen city cities café cafe bar cafebar 安装 Linux 安装Linux mp3 mp 3 don’t dont'.split(
    ' ',
  ),
  'Häuser'.normalize('NFD'),
  'service?',
  'дом',
  'Ω',
]
const word = fc.constantFrom(...words)
const marked = fc.tuple(
  word,
  fc.constantFrom('', '', '', '**', '_'),
  fc.constantFrom(' ', ' ', '-', '', '\n', '. '),
)
const text = fc
  .array(marked, { maxLength: 8 })
  .map((all) => all.map(([each, mark, gap]) => mark + each + mark + gap).join(''))
const notes = fc.array(fc.record({ text, title: fc.oneof(fc.constant(''), word) }), {
  maxLength: 8,
})
const exactTerm = fc
  .tuple(word, fc.constantFrom('"$"', '-$', 'title:$', 'content:$', 'line:($)', '-($ OR city)'))
  .map(([each, form]) => form.replace('$', each))
const queryOf = (term) => fc.array(term, { minLength: 1, maxLength: 2 }).map((all) => all.join(' '))

test('forms only add hits, exact queries keep theirs, and signatures change nothing [WF1, WF2, WF3]', async () => {
  const mixed = queryOf(fc.oneof(word, word, exactTerm, fc.constant('(wifi OR Häuser)')))
  await fc.assert(
    fc.property(notes, mixed, queryOf(exactTerm), async (all, query, exact) => {
      const shelf = shelfOf(all)
      const hitsOf = async (sought: string, forms: boolean) =>
        idsOf((await shelf.search({ query: sought, limit: 99, forms })).hits).sort()
      const scanned = await hitsOf(query, true)
      await shelf.cache.update()
      expect(await hitsOf(query, true)).toEqual(scanned)
      expect(scanned).toEqual(expect.arrayContaining(await hitsOf(query, false)))
      expect(await hitsOf(exact, true)).toEqual(await hitsOf(exact, false))
    }),
    cases(100),
  )
})

test('any query can be widened, and still finds its own text', async () => {
  const signs = fc.constantFrom(...'aesüß1-_.?’(\\[+$安ーʼİǆ\u0301😀')
  await fc.assert(
    fc.property(fc.string({ unit: signs, maxLength: 8 }), (query) => {
      const isExactHit = isFound({ ...noFields, text: query }, readQuery(query))
      expect(finds(query, query) || !isExactHit).toBe(true)
    }),
    cases(200),
  )
})

test('without a hit, the notes with most of the rare words are offered apart [WF4]', async () => {
  const all = [...Array(30).fill('when the rain stops'), 'boiler', 'Boiler service in May']
  const { hits, total, partialHits } = await found('when boilers service due?', all)
  expect([hits, total]).toEqual([[], 0])
  expect(partialHits).toEqual([
    { id: '31', excerpt: 'Boiler service in May', missing: ['when', 'due?'] },
  ])
  expect((await found('rain zebra', all)).partialHits).toEqual([])
  expect((await found('boiler service', all)).partialHits).toBeUndefined()
})

test('a partial hit lacks only plain words, and is in the searched notes [WF4]', async () => {
  const all = [
    'boiler old',
    { text: 'boiler', tags: ['home'] },
    { text: 'boiler zebra', trashed: true },
  ]
  const offered = async (query: string, some = all) => idsOf((await found(query, some)).partialHits)
  expect(await offered('boiler zebra -old')).toEqual([1])
  expect(await offered('boiler zebra tag:home')).toEqual([1])
  expect(await offered('boiler "zebra"')).toEqual([])
  const many = [...Array(partialHitsMax + 1).fill('boiler'), ...Array(40).fill('rain')]
  expect(await offered('boiler zebra', many)).toHaveLength(partialHitsMax)
})

test('a suggestion keeps a word that is found in another form', async () => {
  const shelf = shelfOf(['Wi-Fi password'])
  const request = { query: 'wifi pasword', forms: true }
  expect(await suggest(await shelf.index.candidates(), request, shelf.clock)).toBe('wifi password')
})
