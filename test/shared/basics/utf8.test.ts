import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  fitsInBytes,
  fromUtf8,
  toUtf8,
  utf8Length,
  withinBytes,
} from '../../../src-shared/basics/utf8.ts'

const wellFormed = fc.string({ unit: 'grapheme' })

test('a well-formed text comes back from its bytes, a byte order mark and all', async () => {
  await fc.assert(
    fc.property(wellFormed, (text) => {
      expect(fromUtf8(toUtf8(`\ufeff${text}`))).toBe(`\ufeff${text}`)
      expect(utf8Length(text)).toBe(toUtf8(text).length)
    }),
  )
})

test('invalid UTF-8 is rejected', () => {
  for (const bytes of [[0xff], [0xc3], [0xed, 0xa0, 0x80], [0xc0, 0x80]]) {
    expect(fromUtf8(Uint8Array.from(bytes))).toBe(null)
  }
})

test('the size in bytes is counted exactly at the edge', () => {
  for (const text of ['aaa', 'ééé', '漢漢漢', '😀😀']) {
    const bytes = Buffer.byteLength(text)
    expect(fitsInBytes(text, bytes)).toBe(true)
    expect(fitsInBytes(text, bytes - 1)).toBe(false)
  }
})

test('a text is cut to its bytes between characters', () => {
  expect(withinBytes('añb', 4)).toBe('añb')
  expect(withinBytes('añb', 3)).toBe('añ')
  expect(withinBytes('añb', 2)).toBe('a')
  expect(withinBytes('a🥚b', 4)).toBe('a')
  expect(withinBytes('a🥚b', 5)).toBe('a🥚')
})
