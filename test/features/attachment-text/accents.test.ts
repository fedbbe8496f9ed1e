/** Accents that TeX draws apart from their letters, through pdf.js and a device's search. */
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { withAccentsJoined, withAccentsOnLetters } from '../../../src-shared/files/pdf-accents.ts'
import { Household, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { texPdf } from '../../support/tex-pdf.ts'
import { cases } from '../../support/volume.ts'

const lines = [
  'Les théorèmes à connaître',
  'Un garçon naïf, déjà là',
  'ÉLÈVES À PARIS',
  'Ça va, FRANÇAIS',
  'Introdução, mañana, INTRODUCCIÓN',
  'Dvořák, Erdős, Ångström, Erdoğan',
  'gęś może, Kurzemē',
  'Run `echo a` or it´s x^a',
]
const house = new Household()
afterAll(() => house.close())
let device: Device

beforeAll(async () => {
  device = await house.start('Laptop')
  value(await device.files.put('paper.pdf', [texPdf(lines.map((line) => [line]))], wait, true))
  const narrow = texPdf([['Zakończenie für die Bäume, un problème'], ['par Émile']], 333)
  value(await device.files.put('narrow.pdf', [narrow], wait, true))
  await device.notes.create({ body: 'Paper\n[[paper.pdf]] [[narrow.pdf]]' }, wait)
  await (await device.member()).pdfs.forSearch(280_000)
})

async function pagesWith(query: string): Promise<number[]> {
  const request = { query, limit: 9, files: true, forms: false }
  const { notes } = await run(device, 'GET /v1/search', request, wait)
  return notes.flatMap(({ files }) => files.map(({ page }) => page))
}

test.each(lines)('“%s” is found', async (line) => {
  expect(await pagesWith(`"${line}"`)).toEqual([lines.indexOf(line) + 1])
})

test.each([
  ['théorèmes', [1]],
  ['theoremes', [1]],
  ['théorèmes'.normalize('NFD'), [1]],
  ['th´eor`emes', [1]],
  ['thèorémes', []],
  ['français', [4]],
  ['dvorak', [6]],
  // A narrow accent leaves a gap before itself.
  ['"Zakończenie für die Bäume, un problème"', [1]],
  ['"par Émile"', [2]],
])('%s is on the pages %j', async (query, pages) => {
  expect(await pagesWith(query)).toEqual(pages)
})

test('every piece keeps its length, and the page its letters and digits in their order', async () => {
  const piece = fc.record({
    str: fc.string({ unit: fc.constantFrom(...'aeC7 ´`¸˛~.😀'), maxLength: 4 }),
    hasEOL: fc.boolean(),
    transform: fc.nat(12).map((x) => [10, 0, 0, 10, x, 0]),
    width: fc.nat(12),
    height: fc.constantFrom(0, 10, 10),
  })
  const letters = (text: string): string => text.replace(/[\p{M} ´`¸˛~]/gu, '')
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const before = pieces.map(({ str }) => str)
      const after = withAccentsOnLetters(pieces).map(({ str }) => withAccentsJoined(str))
      expect(after.map(({ length }) => length)).toEqual(before.map(({ length }) => length))
      expect(letters(after.join(''))).toBe(letters(before.join('')))
    }),
    cases(1_000),
  )
})
