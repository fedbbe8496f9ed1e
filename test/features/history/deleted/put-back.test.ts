import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  deletionPauseMsMax,
  passageExcerptLengthMax,
  previewPutBack,
  putBack,
} from '../../../../src-main/features/history/deleted/put-back.ts'
import { wholeLineLengthMax } from '../../../../src-main/features/history/deleted/reinsertion.ts'
import { createDocument } from '../../../../src-main/logic/edits/opening.ts'
import { cases, expectedAtLeast, runCount } from '../../../support/volume.ts'
import { historyOfTexts, portsOf } from '../versions.ts'

/** The text afterwards, and what was inserted; null if nothing is put back. */
async function restored(texts: Parameters<typeof historyOfTexts>[0], query: string, oldest = 1) {
  const note = historyOfTexts(texts, oldest)
  const opening = { noteId: 'a'.repeat(32), client: 'laptop', version: 0 }
  const created = {
    title: null,
    body: '',
    tags: [],
    fields: {},
    origin: null,
    at: '2024-01-01T00:00:00.000Z',
  }
  let document = { ...createDocument(opening, created).value, ...note.document }
  document.note.seqs = {}
  document.note.fields = {}
  document.pending.sentCount = 0
  const changeAmended = async (_id, edit) => {
    const edited = edit(document, created.at)
    if (edited.ok) document = edited.value
    return edited
  }
  const range = await putBack(portsOf(note), { changeAmended }, 'note', query)
  return range.ok ? { text: document.text, ...range.value } : null
}

test.each([
  ['a line', ['a\nplumber 555\nb\n', 'a\nb\n', 'z\na\nb\nc\n'], 'z\na\nplumber 555\nb\nc\n'],
  ['all lines of one deletion', ['a\nx\nplumber\ny\nb', 'a\nb'], 'a\nx\nplumber\ny\nb'],
  [
    'words in a line',
    ['Call the plumber now', 'Call now', 'Do: Call now!'],
    'Do: Call the plumber now!',
  ],
  ['a line without its neighbor', ['a\nplumber\nx\nb\n', 'a\nx\nb\n', 'a\nb\n'], 'a\nplumber\nb\n'],
  [
    'the line of a replaced word',
    ['a\n- the plumber\n', 'a\n- the roofer\n'],
    'a\n- the plumber\n- the roofer\n',
  ],
  [
    'a paragraph',
    ['a\n\nThe plumber\n\nb', 'a\n\nThe roofer\n\nb'],
    'a\n\nThe plumber\n\nThe roofer\n\nb',
  ],
  ['a line with CR LF', ['a\r\nplumber\r\n', 'a\r\nroofer\r\n'], 'a\r\nplumber\r\nroofer\r\n'],
  [
    'a numbered item',
    ['1. a\n2. plumber\n3. b\n4. c\n', '1. a\n2. b\n3. c\n'],
    '1. a\n2. plumber\n3. b\n4. c\n',
  ],
  ['the first of two items', ['1. plumber\n2. b\n', '1. b\n'], '1. plumber\n2. b\n'],
  [
    'an item of a list that has grown',
    ['1. a\n2. plumber\n3. b\n', '1. a\n3. b\n', '1. z\n2. a\n3. b\n'],
    '1. z\n2. a\n3. plumber\n4. b\n',
  ],
  [
    'a year',
    ['1998. a\n1999. plumber\n2000. b\n', '1998. a\n2000. b\n2004. c\n'],
    '1998. a\n1999. plumber\n2000. b\n2004. c\n',
  ],
  [
    'a day, into a list that no longer counts up',
    ['5. a\n6. plumber\n', '5. a\n', '5. a\n24. b\n'],
    '5. a\n6. plumber\n24. b\n',
  ],
  ['an item among equal numbers', ['1. a\n1. plumber\n', '1. a\n'], '1. a\n1. plumber\n'],
  [
    'a row of a table with a new column',
    [
      '| Who | Paid |\n|-|-|\n| Ann | 1 |\n| plumber | 2 |\n| Bob | 3 |\n',
      '| Who | Paid |\n|-|-|\n| Ann | 1 |\n| Bob | 3 |\n',
      '| Who | City | Paid |\n|-|-|-|\n| Ann | x | 1 |\n| Bob | y | 3 |\n',
    ],
    '| Who | City | Paid |\n|-|-|-|\n| Ann | x | 1 |\n| plumber |  | 2 |\n| Bob | y | 3 |\n',
  ],
  [
    'the last row of a table whose columns were moved and deleted',
    [
      '| Who | Note | Paid |\n|-|-|-|\n| Ann | x | 1 |\n| plumber | y | 2 |\n\nEnd',
      '| Who | Note | Paid |\n|-|-|-|\n| Ann | x | 1 |\n\nEnd',
      '| Paid | Who |\n|-|-|\n| 1 | Ann |\n\nEnd',
    ],
    '| Paid | Who |\n|-|-|\n| 1 | Ann |\n| 2 | plumber | y |\n\nEnd',
  ],
  [
    'an item above one that was edited with it',
    ['- Call the plumber\n- Buy milk\n', '- Buy milk today\n'],
    '- Call the plumber\n- Buy milk today\n',
  ],
  ['all of an emptied note', ['a\nplumber\n', ''], 'a\nplumber\n'],
])('%s is put back at its position', async (_, texts, text) => {
  expect((await restored(texts, 'plumber'))?.text).toBe(text)
})

const boiler =
  'The plumber said the boiler of 900 euros is replaced within four weeks after we hand over the keys.'

test.each([
  [boiler, 'see the email instead', `${boiler}\nsee the email instead`],
  [
    'Essay\nA paragraph about a plumber that I will regret deleting.\nSecond.',
    'Essay gone',
    'Essay gone\nA paragraph about a plumber that I will regret deleting.\nSecond.',
  ],
  ['The plumber came late', 'The lateral pipe', 'The plumber came late\nThe lateral pipe'],
])('%j comes back whole after it was typed over with %j', async (old, typed, text) => {
  expect((await restored([old, typed], 'plumber')).text).toBe(text)
})

test('a deletion is reversed exactly if the same version edited only other sentences', async () => {
  const texts = ['Call the plumber now. Buy milk.\nRest', 'Call now. Buy oats.\nRest well']
  expect((await restored(texts, 'plumber')).text).toBe('Call the plumber now. Buy oats.\nRest well')
})

test('a sentence that was typed over comes back whole, and splits no word [H9]', async () => {
  const words = fc.array(
    fc.constantFrom('the', 'then', 'a', 'said', 'see', 'short', 'is', 'instead', 'plum', 'keys'),
    { minLength: 1, maxLength: 14 },
  )
  const sentences = fc.array(fc.tuple(words, fc.constantFrom('. ', '. ', '.\n', '\n\n')), {
    maxLength: 4,
  })
  const prose = sentences.map((all) => all.map(([each, end]) => each.join(' ') + end).join(''))
  const parts = fc.record({
    head: prose,
    before: prose,
    start: words,
    end: words,
    after: prose,
    tail: prose,
    typed: words,
    moreTyped: prose,
  })
  await fc.assert(
    fc.property(parts, async ({ head, before, start, end, after, tail, typed, moreTyped }) => {
      const sentence = `${start.join(' ')} plumber ${end.join(' ')}.`
      const old = `${head}${before}${sentence} ${after}${tail}`
      const today = `${head}${moreTyped}${typed.join(' ')}. ${tail}`
      const { text, from, to } = await restored([old, today], 'plumber')
      expect(text).toContain(sentence)
      expect(text.slice(0, from) + text.slice(to)).toBe(today)
      const wordsOf = (each: string) => each.match(/\w+/g)
      expect(wordsOf(`${old} ${today}`)).toEqual(expect.arrayContaining(wordsOf(text)))
    }),
    cases(500),
  )
})

test('of a long line, only the sentence comes back', async () => {
  const put = async (length: number) => {
    const start = `${'x'.repeat(length - 22)}. `
    const texts = [`${start}Ask the plumber. Go.`, `${start}Ask the roofer. Go.`]
    return (await restored(texts, 'plumber')).text.replaceAll(start, '')
  }
  expect(await put(wholeLineLengthMax)).toBe('Ask the plumber. Go.\nAsk the roofer. Go.')
  expect(await put(wholeLineLengthMax + 1)).toBe('Ask the plumber. Ask the roofer. Go.')
})

test('what Backspace deleted letter by letter comes back whole, up to a pause', async () => {
  const text = 'Call the plumber at 5'
  const typed = (afterMs: number) =>
    Array.from({ length: 18 }, (_, n) => ({ text: text.slice(0, 21 - n), afterMs }))
  expect((await restored(typed(deletionPauseMsMax), 'plumber')).text).toBe(text)
  expect((await restored(typed(deletionPauseMsMax + 1), 'plumber')).text).toBe(
    'Call the plumber\nCall',
  )
  // What only deleted versions held stays deleted.
  expect((await restored(typed(1), 'plumber', 3)).text).toBe('Call the plumber at')
})

test('nothing is put back twice', async () => {
  expect(await restored(['plumber', '', 'The plumber'], 'plumber')).toBeNull()
})

test('putting back is one insertion of old text, which has the words', async () => {
  const words = fc.array(
    fc.constantFrom('milk ', 'oat ', 'plumber ', '😀', '. ', '\n', '\n\n', '\r\n', '\n- '),
    { maxLength: 6 },
  )
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(8), words, fc.boolean()), {
    minLength: 1,
    maxLength: 6,
  })
  let count = 0
  await fc.assert(
    fc.property(words, words, edits, async (head, tail, steps) => {
      const parts = [...head, 'plumber ', ...tail]
      const texts = [{ text: parts.join('') }]
      for (const [at, removed, added, isDeletion] of steps) {
        parts.splice(at % (parts.length + 1), removed, ...(isDeletion ? [] : added))
        texts.push({ text: parts.join(''), afterMs: 1 })
      }
      const today = parts.join('')
      const put = await restored(texts, 'plumber')
      expect(put === null).toBe(today.includes('plumber'))
      if (put === null) return
      count++
      expect(put.text.slice(0, put.from) + put.text.slice(put.to)).toBe(today)
      expect(put.text).toContain('plumber')
      expect(texts.some(({ text }) => text.includes(put.text.slice(put.from, put.to).trim()))).toBe(
        true,
      )
    }),
    cases(500),
  )
  expect(count).toBeGreaterThan(expectedAtLeast(0.1, runCount(500)))
})

test('the preview has all of the passage that comes back, or the ends of a long one', async () => {
  const preview = async (passage: string) =>
    (await previewPutBack(portsOf(historyOfTexts([`a\n${passage}\nb`, 'a\nb'])), 'note', 'plumber'))
      .value
  expect(await preview('x\n\nplumber')).toEqual({ excerpt: 'x\nplumber', length: 10 })
  const longest = 'plumber'.padEnd(passageExcerptLengthMax, 'x')
  expect((await preview(longest)).excerpt).toBe(longest)
  expect(await preview(`${longest}z`)).toEqual({
    excerpt: expect.stringMatching(/^plumberx+ … x+z$/),
    length: passageExcerptLengthMax + 1,
  })
})
