import * as fc from 'fast-check'
import { IntlMessageFormat } from 'intl-messageformat'
import { afterEach, expect, test } from 'vitest'
import { chooseLanguage, pseudoText } from '../../src-shared/i18n/languages.ts'
import { message, translate } from '../../src-shared/i18n/message.ts'
import { formatText, setLanguage, t, tIn } from '../../src-shared/i18n/translate.ts'
import { cases } from '../support/volume.ts'

afterEach(() => setLanguage('en', {}))

const notes = '{count, plural, one {# note} other {# notes}}'

test('plurals and numbers follow the language', () => {
  expect([t(notes, { count: 1 }), t(notes, { count: 1200 })]).toEqual(['1 note', '1,200 notes'])
  setLanguage('de', { [notes]: '{count, plural, one {# Notiz} other {# Notizen}}' })
  expect(t(notes, { count: 1200 })).toBe('1.200 Notizen')
})

test('a missing, empty or faulty translation falls back to English', () => {
  setLanguage('de', { Empty: '', 'Open {name}': '{nmae} öffnen', 'Close {name}': '{name' })
  const translated = [t('Missing'), t('Empty'), t('constructor')]
  expect(translated).toEqual(['Missing', 'Empty', 'constructor'])
  expect(t('Open {name}', { name: 'Plan' })).toBe('Open Plan')
  expect(t('Close {name}', { name: 'Plan' })).toBe('Close Plan')
})

test('a parameter is text, whatever it holds', () => {
  expect(t('Open {name}', { name: "<b>{x}</b> '#" })).toBe("Open <b>{x}</b> '#")
})

test('a context tells two meanings of a word apart', () => {
  setLanguage('de', { Link: 'Link', 'verb|Link': 'Verknüpfen' })
  expect([t('Link'), tIn('verb', 'Link')]).toEqual(['Link', 'Verknüpfen'])
})

test('a message stays English where it is made, and is translated by its code after a trip as JSON', () => {
  setLanguage('de', { 'save.failed': 'Nicht gespeichert: {reason}', 'disk.full': 'kein Platz' })
  const reason = message('disk.full', 'the disk is full')
  const sent = message('save.failed', 'Not saved: {reason}', { reason })
  expect(sent.text).toBe('Not saved: the disk is full')
  expect(translate(JSON.parse(JSON.stringify(sent)))).toBe('Nicht gespeichert: kein Platz')
  expect(translate(message('of.a.later.version', 'Something new'))).toBe('Something new')
})

test.each([
  ['system', ['de-AT', 'en'], 'de'],
  ['system', ['fr', 'zh-CN'], 'zh-Hans'],
  ['system', ['zh_CN.UTF-8'], 'zh-Hans'],
  ['system', ['zh-Hans-HK'], 'zh-Hans'],
  ['system', ['zh-TW', 'de'], 'de'],
  ['system', ['en-GB', 'de'], 'en'],
  ['system', [], 'en'],
  ['de', ['en'], 'de'],
  ['toString', ['de'], 'de'],
])('the setting %s with the system’s languages %j chooses %s', (setting, preferred, chosen) => {
  expect(chooseLanguage(setting, preferred)).toBe(chosen)
})

test('the pseudo-language marks a text and makes it 40 % longer', () => {
  expect(pseudoText('Delete all the notes')).toBe('⟦Delete all the notes~~~~~ ⟧')
})

test('a text with plain arguments is formatted as the library would', async () => {
  const piece = fc.constantFrom('{a}', '{count}', '{gone}', notes, ' x ', "'", '#', '<b>', '{', '}')
  const value = fc.constantFrom<string | number>('', '{a}', '$&', "it's", 0, 1200, -1.5)
  const resultOf = (format: () => unknown): string | null => {
    try {
      return String(format())
    } catch {
      return null
    }
  }
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 3 }), value, fc.nat(), (pieces, a, count) => {
      const pattern = `${pieces.join('')}{a}`
      const library = () => new IntlMessageFormat(pattern, 'de', undefined, { ignoreTag: true })
      expect(resultOf(() => formatText(pattern, 'de', { a, count }))).toBe(
        resultOf(() => library().format({ a, count })),
      )
    }),
    cases(500),
  )
})
