import { expect, test } from 'vitest'
import {
  contextLengthMax,
  plainQuotations,
  quotation,
  quotedLengthMax,
} from '../../../../src-renderer/features/history/origin-wording.ts'

function quoted(text: string, word: string) {
  const from = text.indexOf(word)
  const found = quotation(text, [{ from, to: from + word.length }])
  return [found.text, ...found.spans.map((span) => found.text.slice(span.from, span.to))]
}

test('a quotation has the lines of its parts', () => {
  expect(quoted('a\nBuy oat milk\nb', 'oat ')).toEqual(['Buy oat milk', 'oat'])
  expect(quoted('a\nBuy milk\nb', '\nBuy milk\n')).toEqual(['Buy milk', 'Buy milk'])
})

test('a long quotation is cut around its first part', () => {
  const line = 'oat'.padStart(quotedLengthMax, 'x')
  expect(quoted(line, line)).toEqual([line, line])
  expect(quoted(`${line}s`, `${line}s`)).toEqual([`${line}…`, line])
  expect(quoted(`x${line}`, 'oat')).toEqual([expect.stringMatching(/^…x+oat$/), 'oat'])
})

test('a part is quoted with a few whole words on each side', () => {
  const side = 'x'.repeat(contextLengthMax - 1)
  expect(quoted(`${side} oat ${side}`, 'oat')).toEqual([`${side} oat ${side}`, 'oat'])
  expect(quoted(`${side} buy oat milk ${side}`, 'oat')).toEqual(['…buy oat milk…', 'oat'])
})

test('marks are left out, also where the selection cuts a pair, unless the part has nothing else', () => {
  const quote = plainQuotations('a *b* and *c', { before: '- **So** ', after: ' d*.' })
  expect(quote([{ from: 6, to: 12 }])).toEqual({ text: 'a b and c', spans: [{ from: 4, to: 9 }] })
  expect(quote([{ from: 2, to: 3 }])).toEqual({ text: 'a *b* and *c', spans: [{ from: 2, to: 3 }] })
})
