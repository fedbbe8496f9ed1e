import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { numbering, withoutNumbers } from '../../../src-shared/merging/numbering.ts'
import { segmentsOf } from '../../../src-shared/merging/segments.ts'
import { cases } from '../../support/volume.ts'

test('an unchanged text keeps its numbers, whatever its lists are like', async () => {
  const line = fc.constantFrom(
    '1. a',
    '2. b',
    '3. c',
    '1) d',
    '7. e',
    '01. f',
    '  1. g',
    '   2. h',
    '- i',
    '# j',
    '```',
    'So we went. 2. It rained.',
    ' Hm. 1. So.',
    '',
    '| 1. k |',
    '\t1. l',
    '---',
  )
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 12 }), (lines) => {
      const given = lines.join('\n')
      const numbered = numbering()
      const segments = segmentsOf(given)
      let text = ''
      withoutNumbers(segments).forEach((unit, at) => {
        const space = given.slice(segments[at - 1]?.to ?? 0, unit.from)
        text += space + numbered(unit.text, at === 0 || space.includes('\n'))
      })
      expect(text).toBe(given.slice(0, segments.at(-1)?.to ?? 0))
    }),
    cases(3000),
  )
})

test('an ascending list is merged without its numbers, and one numbered all 1 keeps them', () => {
  const textsOf = (text: string) => withoutNumbers(segmentsOf(text)).map(({ text }) => text)
  expect(textsOf('1. a\n2. b\n')).not.toContain('2. b')
  expect(textsOf('1. a\n1. b\n')).toEqual(['1. a', '1. b'])
})
