import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { quotedPassageLengthMax } from '../../../../src-main/core/notes/writes/near-passage.ts'
import {
  countedOccurrencesMax,
  withPassageReplaced,
} from '../../../../src-main/core/notes/writes/passage.ts'
import { cases } from '../../../support/volume.ts'

const line = fc.constantFrom(
  '- [ ] milk',
  '- [x] milk',
  'Rent 1100',
  'Rent 1110',
  '',
  '$& (a.*) $$',
  '## Café',
)
const lines = fc.array(line, { maxLength: 5 }).map((each) => each.join('\n'))

test('only a passage that occurs once is replaced, and nothing around it changes', async () => {
  await fc.assert(
    fc.property(
      lines,
      lines.filter(Boolean),
      lines,
      lines,
      fc.constantFrom('\n', '\r\n'),
      (before, find, after, replace, lineBreak) => {
        const around = (passage: string) => `List\n${before}${passage}${after}`
        const stored = (passage: string) => around(passage).replaceAll('\n', lineBreak)
        const isOnce = around(find).indexOf(find) === around(find).lastIndexOf(find)
        expect(withPassageReplaced(stored(find), { find, replace })).toMatchObject(
          isOnce ? { value: stored(replace) } : { ok: false },
        )
      },
    ),
    cases(500),
  )
})

test('a refusal counts overlapping occurrences, up to a limit', () => {
  const refusal = (count: number) =>
    JSON.stringify(withPassageReplaced('1'.repeat(count + 1), { find: '11', replace: '' }))
  expect(refusal(0)).toContain('not found')
  expect(refusal(countedOccurrencesMax)).toContain(`occurs ${countedOccurrencesMax} times`)
  expect(refusal(countedOccurrencesMax + 1)).toContain(`more than ${countedOccurrencesMax} times`)
})

test('mixed line breaks are taken as they are', () => {
  expect(withPassageReplaced('a\r\nb\nc', { find: 'b\nc', replace: 'c\nb' })).toMatchObject({
    value: 'a\r\nc\nb',
  })
})

test('a passage is found however its accents and line breaks are stored, and the rest keeps its bytes', async () => {
  const storedLine = fc
    .tuple(
      fc.constantFrom('Café', 'Été 😀', '한글', 'Việt', ''),
      fc.constantFrom('NFC', 'NFD'),
      fc.constantFrom('\n', '\r\n'),
    )
    .map(([words, form, lineBreak]) => lineBreak + words.normalize(form))
  const stored = fc.array(storedLine, { maxLength: 3 }).map((each) => each.join(''))
  await fc.assert(
    fc.property(stored, stored, stored, stored, (before, head, tail, after) => {
      const passage = `${head} 1100 ${tail}`
      for (const form of ['NFC', 'NFD']) {
        const find = passage.replaceAll('\r', '').normalize(form)
        expect(
          withPassageReplaced(before + passage + after, { find, replace: 'Tea' }),
        ).toMatchObject({ value: `${before}Tea${after}` })
      }
    }),
    cases(500),
  )
})

test.each([
  ['a letter without its accent', 'Cafe\u0301', 'Cafe', 'not found'],
  ['one of two marks', 'a\u0301\u0323', '\u1ea1', 'not found'],
  ['a word that is stored in both ways', 'Caf\u00e9 Cafe\u0301', 'Caf\u00e9', '2 times'],
])('%s is not replaced', (_, text, find, reason) => {
  expect(JSON.stringify(withPassageReplaced(text, { find, replace: 'Bar' }))).toContain(reason)
})

function refusalOf(text: string, find: string): string {
  const result = withPassageReplaced(text, { find, replace: '' })
  return result.ok ? '' : result.error.message
}

test.each([
  ['a no-break space', 'Trip\n5\u00a0km', '5 km', 'line 2. As JSON: "5\\u00a0km"'],
  ['a tab', '- Bag\r\n\t- Soap\r\n', '  - Soap', 'line 2. As JSON: "\\t- Soap"'],
  ['an empty line', '# A\n\nText\n\n', '# A\nText\n', 'line 1. As JSON: "# A\\n\\nText\\n\\n"'],
  ['case and quotes', 'İ said “It’s 2–3”', `"it's 2-3"`, 'As JSON: "“It’s 2–3”"'],
  ['one of two', 'Tea\na  b\na\tb', 'a b', 'several near matches is in line 2'],
  ['a word', 'Buy tea', 'Buy jam', 'Read the note again'],
  ['only white space', 'Buy tea', '\t', 'Read the note again'],
])('a miss by %s is explained', (_, text, find, hint) => {
  expect(refusalOf(text, find)).toContain(hint)
})

test('a long near match is quoted around its first difference', () => {
  const refusal = (length: number) =>
    refusalOf('\tend'.padStart(length, 'x'), ' end'.padStart(length, 'x'))
  expect(refusal(quotedPassageLengthMax)).toContain('x'.repeat(quotedPassageLengthMax - 4))
  expect(refusal(quotedPassageLengthMax + 1)).toContain(
    `differs, as JSON: "${'x'.repeat(quotedPassageLengthMax / 2)}\\tend"`,
  )
})
