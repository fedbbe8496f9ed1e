import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  suggest,
  suggestedLengthMax,
  suggestedLengthMin,
  suggestedWordsMax,
  twoErrorsLengthMin,
} from '../../../src-main/core/search/suggestion.ts'
import { cases } from '../../support/volume.ts'
import { Shelf } from '../derived/shelf.ts'

const clock = { now: () => 0, after: (_ms, call) => queueMicrotask(call) }

/** Asks without signatures, then with them and with the texts on disk. Both must give the same. */
async function near(query, ...notes) {
  const shelf = Shelf.of(
    notes.map((each, at) => ({ id: `${at}`, title: '', ...(each.text ? each : { text: each }) })),
  )
  const scanned = await suggest(await shelf.index.candidates(), { query }, clock)
  await shelf.cache.update()
  shelf.evictAll()
  expect(await suggest(await shelf.index.candidates(), { query }, clock)).toBe(scanned)
  return scanned
}

test('replaces only the words that no note has, and keeps the rest of the query', async () => {
  const note = { title: 'Formatting', text: 'Callouts, and a Résumé', tags: ['docs'] }
  expect(await near('calouts', note)).toBe('callouts')
  expect(await near('tag:docs "calouts, and" -zebra', note)).toBe('tag:docs "callouts, and" -zebra')
  expect(await near('title:fromatting resmue', note)).toBe('title:formatting résumé')
})

test('prefers fewer errors, then the more frequent word', async () => {
  expect(await near('hause', 'house', 'pause pause')).toBe('pause')
  expect(await near('statione', 'stationary stationary', 'stations')).toBe('stations')
})

test('suggests no query without results, and no word from Trash', async () => {
  expect(await near('plum bred', 'plum', 'bread')).toBe(null)
  expect(await near('plum bread', 'plum', 'bread')).toBe(null)
  expect(await near('secert', { text: 'secret', trashed: true })).toBe(null)
})

test('suggestions respect the limits on length, errors and words', async () => {
  const word = (length) => 'abcdefghijklmnopqrstuvwxy'.repeat(2).slice(0, length)
  const wrong = (length, errors) => 'z'.repeat(errors) + word(length).slice(errors)
  for (const [length, errors, isFound] of [
    [suggestedLengthMin - 1, 1, false],
    [suggestedLengthMin, 1, true],
    [twoErrorsLengthMin - 1, 2, false],
    [twoErrorsLengthMin, 2, true],
    [suggestedLengthMax, 2, true],
    [suggestedLengthMax + 1, 1, false],
  ]) {
    expect(await near(wrong(length, errors), word(length))).toBe(isFound ? word(length) : null)
  }
  const words = ['apple', 'bread', 'cheese', 'dates'].slice(0, suggestedWordsMax + 1)
  const typed = words.map((each) => `${each}x`)
  expect(await near(typed.slice(1).join(' '), words.join(' '))).toBe(words.slice(1).join(' '))
  expect(await near(typed.join(' '), words.join(' '))).toBe(null)
})

test('any single typing error leads back to the word', async () => {
  const words = fc.stringMatching(/^[a-h]{5,12}$/)
  const errors = fc.constantFrom('add', 'drop', 'replace', 'swap')
  await fc.assert(
    fc.property(words, errors, fc.nat(), async (word, error, place) => {
      const at = place % (word.length - 1)
      const a = word[at]
      const b = word[at + 1]
      const middle = { add: `z${a}${b}`, drop: b, replace: `z${b}`, swap: b + a }[error]
      const typed = word.slice(0, at) + middle + word.slice(at + 2)
      fc.pre(!word.includes(typed))
      expect(await near(typed, `on ${word}.`)).toBe(word)
    }),
    cases(200, 48),
  )
})
