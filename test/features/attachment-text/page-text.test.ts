import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { linesOf } from '../../../src-main/features/attachment-text/page-lines.ts'
import { pageTextOf, readingsOf } from '../../../src-shared/files/page-text.ts'

test.each([
  [['The oﬃce ﬂoor'], ['The office floor']],
  [
    ['respon-', 'sibility'],
    ['responsibility', 'respon-sibility'],
  ],
  [
    ['respon\u00ad', 'sibi\u00adlity'],
    ['responsibility', 'respon-sibility'],
  ],
  [['from 2024‐', '05 -', 'or not'], ['from 2024-05 - or not']],
  [['每⽉五', '⽇，', '⻓ 期 PDF'], ['每月五日，长期 PDF']],
  [['Z¨ urich, caf´e, don´t'], ['Zürich, café, don´t']],
  [['th´eor`emes `a Besan¸con, S˜ao Tom´e, Dvoˇr´ak'], ['théorèmes à Besançon, São Tomé, Dvořák']],
  [['`echo` and `a b` in ~a^e, it´s'], ['`echo` and `a b` in ~a^e, it´s']],
  [['a\u0000b\t c ', '', ' 5 m²'], ['a b c 5 m²']],
])('%j is read as %j', (lines, readings) => {
  expect(readingsOf(pageTextOf(lines))).toEqual(readings)
})

test('Hebrew and Arabic are in reading order, from whichever side they are drawn', () => {
  const drawn = (step: number, ...texts: string[]) =>
    pageTextOf(
      linesOf(
        texts.map((str, at) => ({
          str,
          dir: /[ -~]/.test(str) ? 'ltr' : 'rtl',
          hasEOL: false,
          transform: [1, 0, 0, 1, 100 + step * at, 0],
          width: 5,
          height: 10,
        })),
      ),
    )
  expect(drawn(5, 'Hi', ' ', 'עולם', ' ', 'שלום', ' ', 'there')).toBe('Hi שלום עולם there')
  expect(drawn(-5, 'שלום', ' ', 'עולם')).toBe('שלום עולם')
  expect(drawn(5, ...'ﺎﺒﺣﺮﻣ')).toBe('مرحبا')
})

test('every reading is one line with the letters and digits of the page, in their order', async () => {
  const line = fc.string({ unit: fc.constantFrom(...'ab7é房- \u00ad\n.') })
  const letters = (text: string) => text.replace(/[^\p{L}\p{N}]/gu, '')
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      for (const reading of readingsOf(pageTextOf(lines))) {
        expect(letters(reading)).toBe(letters(lines.join('')))
        expect(reading).not.toMatch(/[\n\u00ad]/)
      }
    }),
  )
})
