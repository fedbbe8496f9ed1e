import fc from 'fast-check'
import { expect, test } from 'vitest'
import { remarkOf, subjectLengthMax } from '../../../src-renderer/features/export/word/remarks.ts'
import { xmlText } from '../../../src-renderer/features/export/word/xml-text.ts'
import { cases } from '../../support/volume.ts'

/** The production `Char` of XML 1.0. */
const xmlCharacter = /^[\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]$/u

test('every character of a text stays in its place, and changes only if XML cannot hold it', () => {
  const unit = fc.oneof(
    fc.integer({ min: 0, max: 0x7f }),
    fc.constantFrom(0x85, 0xd7ff, 0xd83c, 0xdf5e, 0xe000, 0xfffd, 0xfffe, 0xffff),
  )
  const property = fc.property(fc.array(unit, { maxLength: 30 }), (units) => {
    const given = [...String.fromCharCode(...units)]
    const written = [...xmlText(given.join(''))]
    expect(written).toHaveLength(given.length)
    for (const [at, character] of given.entries()) {
      expect(written[at]).toMatch(xmlCharacter)
      expect(written[at] === character).toBe(xmlCharacter.test(character))
      expect(/\s/.test(written[at] ?? '')).toBe(/\s/.test(character))
    }
  })
  fc.assert(property, cases(300))
})

test('a long subject of a remark is cut between characters', () => {
  const longest = '🍞'.repeat(subjectLengthMax)
  expect(remarkOf('source', longest).subject).toBe(longest)
  expect(remarkOf('source', `${longest}🍞`).subject).toBe(`${longest}…`)
})
