import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countsUp } from '../../../src-shared/markdown/list-numbers.ts'
import { knownListsIn } from '../../../src-shared/merging/fixed-numbers.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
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
      withoutNumbers(segments, knownListsIn([given, given, given])[0]).forEach((unit, at) => {
        const space = given.slice(segments[at - 1]?.to ?? 0, unit.from)
        text += space + numbered(unit.text, at === 0 || space.includes('\n'))
      })
      expect(text).toBe(given.slice(0, segments.at(-1)?.to ?? 0))
    }),
    cases(3000),
  )
})

test('an ascending list is merged without its numbers, and one numbered all 1 keeps them', () => {
  const textsOf = (text: string) =>
    withoutNumbers(segmentsOf(text), knownListsIn([text, text, text])[0]).map(({ text }) => text)
  expect(textsOf('1. a\n2. b\n')).not.toContain('2. b')
  expect(textsOf('1. a\n1. b\n')).toEqual(['1. a', '1. b'])
})

test.each([
  [
    'years',
    '1998. a/1999. b/2000. c',
    '1998. a/2000. c',
    '1998. a/1999. b/2000. c/2001. d',
    '1998. a/2000. c/2001. d',
  ],
  ['days', '5. a/6. b/9. c', '6. b/9. c', '5. a/5. d/6. b/9. c', '5. d/6. b/9. c'],
  ['days that both add', '5. a', '5. a/6. b', '5. a/6. c', '5. a/6. b/6. c'],
  ['a first of the month', 'Days', 'Days/24. Juni', 'Days/1. Mai', 'Days/24. Juni/1. Mai'],
  [
    'days in a tree',
    '- a/  - b',
    '- a/  - b/    1. Mai',
    '- a/  - b/    12. Juni',
    '- a/  - b/    1. Mai/    12. Juni',
  ],
  [
    'years with sub-items',
    '1998. a/      - x/1999. b',
    '1998. a/      - x/1999. b/2000. c',
    '1998. a/      - x/1999. b/2000. d',
    '1998. a/      - x/1999. b/2000. c/2000. d',
  ],
  ['a true list', '1. a/2. b', '1. z/2. a/3. b', '1. a/2. b/3. c', '1. z/2. a/3. b/4. c'],
])('[W4] the numbers of %s', (_, ...texts) => {
  const [base, committed, ours, merged] = texts.map((text) => `${text.replaceAll('/', '\n')}\n`)
  expect(merge(base, committed, ours, null).text).toBe(merged)
})

test('[W4] in a list that did not count up, every word keeps a number that a side gave it, and a new one is kept or listed', async () => {
  const number = fc.oneof(fc.integer({ min: 1, max: 6 }), fc.integer({ min: 1998, max: 2001 }))
  const edit = fc.record({
    kind: fc.constantFrom('add', 'add', 'delete', 'redate', 'reword', 'move'),
    at: fc.nat(),
    number,
  })
  const edits = fc.array(edit, { minLength: 1, maxLength: 2 })
  const frame = fc.constantFrom(['', '', ''], ['- Days\n\n', '  ', ''], ['', '', '\n      - note'])
  const numbers = fc.array(number, { minLength: 2, maxLength: 5 })
  await fc.assert(
    fc.property(numbers, edits, edits, frame, (given, one, other, [head, indent, tail]) => {
      fc.pre(!countsUp(given.map((each) => ({ digits: String(each) }))))
      const base = given.map((each, at) => `${each}. old${'abcde'[at]}`)
      const edited = (all: typeof one, side: string) =>
        all.reduce((lines, { kind, at, number }, index) => {
          const place = at % Math.max(1, lines.length)
          const line = lines[place]
          if (kind === 'add' || line === undefined)
            return lines.toSpliced(at % (lines.length + 1), 0, `${number}. ${side}${'ab'[index]}`)
          if (kind === 'delete') return lines.toSpliced(place, 1)
          if (kind === 'move') return [...lines.toSpliced(place, 1), line]
          return lines.with(
            place,
            kind === 'reword' ? `${line} soon` : line.replace(/\d+/, `${number}`),
          )
        }, base)
      const [old, committed, ours] = [base, edited(one, 'left'), edited(other, 'right')].map(
        (lines) => `${head}${lines.map((line) => `${indent}${line}${tail}\n`).join('')}`,
      )
      const { text, conflicts } = merge(old, committed, ours, null)
      const pairsIn = (each: string) => new Set(each.match(/\d+\. [a-z]+/g))
      const written = pairsIn(committed + ours)
      // A new number may meet the other side's new words in one line, which rule 3 lists.
      const mayCombine =
        conflicts.length > 0 && [...one, ...other].some(({ kind }) => kind === 'redate')
      if (!mayCombine) expect([...pairsIn(text).difference(written)]).toEqual([])
      const lost = written.difference(pairsIn(old)).difference(pairsIn(text))
      // If both gave a line the same number, the other side may also have replaced its word.
      const isReworded = (pair: string) =>
        / old/.test(pair) && text.includes(pair.replace(/ .*/, ' '))
      if (conflicts.length === 0) expect([...lost].filter((pair) => !isReworded(pair))).toEqual([])
    }),
    cases(1000),
  )
})

test('a list that is reworded together with the line above it is still the same list', () => {
  const base = 'Garden\n\nCall the mill.\n\n1. When dry.\n'
  const reworded = 'Garden\n\n1. When very dry.\n'
  const changed = 'Garden\n\nCall the mill.\n\n[^2]: When dry.\n'
  expect(merge(base, reworded, changed, null).text).toBe('Garden\n\n[^2]: When very dry.\n')
})
