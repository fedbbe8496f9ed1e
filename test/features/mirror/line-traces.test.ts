import { expect, test } from 'vitest'
import {
  comparedLinesMax,
  sharedWordsMin,
  takesBack,
  traceChange,
} from '../../../src-main/features/mirror/line-traces.ts'

const numbered = (count: number, word: string) =>
  Array.from({ length: count }, (_, at) => `${word}${at}`)
const monday = 'The flight is on Monday\n'
const tuesday = 'The flight is on Tuesday\n'

test('other line ends hide no line of a long note', () => {
  const start = `${numbered(2 * comparedLinesMax, 'line').join('\n')}\n`
  const isUndone = (saved: string) =>
    takesBack(start + monday, start + tuesday, (start + saved).replaceAll('\n', '\r\n'))
  expect([isUndone(`${monday}Taxi on Tuesday\n`), isUndone(tuesday)]).toEqual([true, false])
})

test.for([
  [comparedLinesMax - 1, 1],
  [comparedLinesMax, 0],
])('an edited line below %i new ones has the share %i', ([count, share]) => {
  const saved = `${numbered(count, 'line').join('\n')}\nOur flight is on Tuesday\n`
  expect(traceChange(monday, tuesday, saved).share).toBe(share)
})

test.for([
  [sharedWordsMin, 20, 1],
  [sharedWordsMin - 1, 20, 0],
  [4, 5, 1],
  [3, 4, 0],
])('a new line of which %i in %i words are left has the share %i', ([left, count, share]) => {
  const words = numbered(count, 'word')
  const saved = `Notes\n${words.slice(0, left).join(' ')} more\n`
  expect(traceChange('Notes\n', `Notes\n${words.join(' ')}\n`, saved).share).toBe(share)
})
