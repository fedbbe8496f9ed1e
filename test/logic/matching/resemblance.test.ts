import { expect, test } from 'vitest'
import {
  closeDistanceMax,
  comparedWords,
  containedWordsMin,
  differsBy,
  isClose,
  isVersion,
  resembles,
  sharedMin,
  versionDistanceMax,
} from '../../../src-main/logic/matching/resemblance.ts'
import { countWords, distance, surplus, wordsOf } from '../../../src-main/logic/matching/words.ts'

const text = (count: number, stem = 'word') =>
  Array.from({ length: count }, (_, n) => `${stem}${n}`).join(' ')
/** A hundred words, of which so many are replaced. */
const edited = (count: number) => `${text(100 - count)} ${text(count, 'other')}`
const hundred = countWords(text(100))

test('Markdown marks are not words, and each Chinese or Japanese character and each emoji is one', () => {
  expect(wordsOf('- [x] Größe 42, 東京へgo 😀')).toEqual([
    'x',
    'Größe',
    '42',
    '東',
    '京',
    'へ',
    'go',
    '😀',
  ])
})

test('repeated words count as often as they occur', () => {
  const one = countWords('milk milk milk rye')
  const other = countWords('milk tea')
  expect([surplus(one, other), surplus(other, one), distance(one, other)]).toEqual([3, 1, 4])
})

test.each([
  ['isClose', isClose, closeDistanceMax],
  ['isVersion', isVersion, versionDistanceMax],
])('%s holds up to its distance limit', (_name, fits, max) => {
  expect(fits(hundred, countWords(edited(100 * max)))).toBe(true)
  expect(fits(hundred, countWords(edited(100 * max + 1)))).toBe(false)
})

test('a much longer text is a version if it has four fifths of enough words', () => {
  const longer = (count: number) => countWords(`${text(count)} ${text(500, 'more')}`)
  expect([80, 79].map((count) => isVersion(hundred, longer(count)))).toEqual([true, false])
  const isContained = (count: number) => isVersion(countWords(text(count)), longer(count))
  expect([containedWordsMin, containedWordsMin - 1].map(isContained)).toEqual([true, false])
  expect(isVersion(longer(100), hundred)).toBe(false)
})

test('a file resembles its last import down to the shared fraction, and an empty one always', () => {
  const replaced = 100 - 100 * sharedMin
  expect(resembles(text(100), edited(replaced).toUpperCase())).toBe(true)
  expect(resembles(text(100), edited(replaced + 1))).toBe(false)
  expect(resembles('', text(3))).toBe(true)
})

test('texts without words are not close', () => {
  expect(differsBy(countWords('---'), countWords('---'))).toBe(1)
})

test('front matter is compared only if there is nothing else', () => {
  const head = '---\ntags: daily\n---\n'
  expect([...comparedWords(`${head}Rain`).keys()]).toEqual(['Rain'])
  expect([...comparedWords(head).keys()]).toEqual(['tags', 'daily'])
})

test('the first 100,000 characters are compared', () => {
  expect([...comparedWords(`${' '.repeat(99_999)}ab`).keys()]).toEqual(['a'])
})
