import { afterEach, expect, test } from 'vitest'
import {
  englishOf,
  errorText,
  fieldText,
  listOf,
  sentences,
  TextError,
  textField,
  userError,
} from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'

const german = { 'test.offline': '{names} offline.', 'text.and': '{others} und {last}' }
const offline = (...names: string[]) =>
  message('test.offline', '{names} are offline.', { names: listOf(names) })
const sent = <T>(value: T): T => JSON.parse(JSON.stringify(value))

afterEach(() => setLanguage('en', {}))

test('a field stays English, and the window translates the message beside it', () => {
  setLanguage('de', german)
  const status = sent(textField('sentence', offline('A', 'B', 'C')))
  expect(status.sentence).toBe('A, B and C are offline.')
  expect(fieldText(status, 'sentence')).toBe('A, B und C offline.')
})

test('returned and thrown errors are translated, and keep their English message', () => {
  setLanguage('de', german)
  for (const error of [
    sent(userError('not-now', offline('A', 'B'))),
    new TextError(offline('A', 'B')),
  ]) {
    expect(error.message).toBe('A and B are offline.')
    expect(errorText(error)).toBe('A und B offline.')
  }
})

test('a text without a code, or with an unknown one, is shown in English; null stays null', () => {
  setLanguage('de', german)
  expect(errorText({ kind: 'not-now', message: 'From another device.' })).toBe(
    'From another device.',
  )
  expect(errorText(userError('not-now', message('test.newer', 'Unknown here.')))).toBe(
    'Unknown here.',
  )
  expect(textField('trouble', null)).toEqual({ trouble: null })
  expect(fieldText({ trouble: null }, 'trouble')).toBeNull()
})

test('a name that looks like a pattern stays text', () => {
  const name = "{x} <b> # it's"
  expect(sentences(offline(name, 'B'), null, name).text).toBe(`${name} and B are offline. ${name}`)
})

test('a list names items up to its limit, and counts the rest', () => {
  expect(
    [[], ['A'], ['A', 'B'], ['A', 'B', 'C']].map((items) => englishOf(listOf(items, 2))),
  ).toEqual(['', 'A', 'A and B', 'A, B and 1 more'])
})
