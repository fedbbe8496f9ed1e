import { expect, test } from 'vitest'
import {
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
  expect(quoted(line, 'oat')).toEqual([line, 'oat'])
  expect(quoted(`x${line}`, 'oat')).toEqual([expect.stringMatching(/^…x+oat$/), 'oat'])
})
