import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { map } from '../../../src-main/logic/edits/text.ts'
import { union } from '../../../src-main/logic/edits/union.ts'
import { diff, refineLengthMax } from '../../../src-shared/merging/diff.ts'
import { sectionsMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  lengthAfter,
  misfit,
  parseChanges,
  replacing,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { edit, text } from '../../logic/replicated/arbitraries.ts'
import { cases } from '../../support/volume.ts'

test('a diff leads exactly from one text to the other and never splits a pair', async () => {
  await fc.assert(
    fc.property(text(20), text(20), (before, after) => {
      const changes = diff(before, after)
      expect(splice(before, changes)).toBe(after)
      expect(misfit(changes, before)).toBe(null)
      expect(parseChanges(changes)).toEqual(changes)
    }),
    cases(2000),
  )
})

test('a diff of an edit finds the edit and no more than its lines', async () => {
  await fc.assert(
    fc.property(edit(), ({ before, changes }) => {
      const after = splice(before, changes)
      expect(splice(before, diff(before, after))).toBe(after)
    }),
    cases(1000),
  )
})

test('equal texts give an empty diff', () => {
  expect(diff('', '')).toEqual([])
  expect(diff('a\r\nb', 'a\r\nb')).toEqual([4])
})

test('only the word that changed is replaced', () => {
  expect(diff('one two three\nfour', 'one 2 three\nfour')).toEqual([4, [3, '2'], 11])
  expect(diff('漢字かな', '漢字カな')).toEqual([2, [1, 'カ'], 1])
})

test('a line too long to compare keeps its common prefix and suffix', () => {
  const long = 'x'.repeat(refineLengthMax)
  expect(diff('begin end', `begin ${long} end`)).toEqual([6, [0, `${long} `], 3])
  expect(diff(`begin ${long} end`, 'begin end')).toEqual([6, [long.length + 1], 3])
  expect(diff(`begin ${long} end`, `begin ${long} END`)).toEqual([long.length + 7, [3, 'END']])
  const one = 'y'.repeat(long.length + 1)
  const other = 'z'.repeat(long.length + 1)
  expect(diff(`a${one}b\n`, `a${other}b\n`)).toEqual([1, [one.length, other], 2])
})

test('in a long line with changes close together, only the changed words are replaced', () => {
  const long = 'x '.repeat(refineLengthMax)
  const retained = 2 * refineLengthMax
  expect(diff(`${long}one two three ${long}`, `${long}1 two 3 ${long}`)).toEqual([
    retained,
    [3, '1'],
    5,
    [5, '3'],
    retained + 1,
  ])
})

test('a line too long to compare is never cut inside a surrogate pair', () => {
  const long = 'x'.repeat(refineLengthMax)
  // One half of the second pair is in the first as well: 😀 and 😁 begin alike, 😀 and 🨀 end alike.
  expect(diff(`a😀${long}b`, `a😁${long}b`)).toEqual([1, [2, '😁'], long.length + 1])
  expect(diff(`a😀${long}b`, `a🨀${long}b`)).toEqual([1, [2, '🨀'], long.length + 1])
  expect(diff('a😀b', `a😀${long}😀b`)).toEqual([3, [0, `${long}😀`], 1])
})

test('a diff of texts with long lines leads exactly from one to the other and never splits a pair', async () => {
  const long = '😀x'.repeat(refineLengthMax / 3)
  await fc.assert(
    fc.property(fc.array(text(6)), fc.array(text(6)), (one, other) => {
      const before = one.join(long)
      const after = other.join(long)
      const changes = diff(before, after)
      expect(splice(before, changes)).toBe(after)
      expect(misfit(changes, before)).toBe(null)
    }),
    cases(50),
  )
})

test('a CRLF is not cut when it need not be', () => {
  expect(diff('a\r\nb', 'a\r\n\r\nb')).toEqual([3, [0, '\r', ''], 1])
  expect(diff('x\r\n', 'y\r\n')).toEqual([[1, 'y'], 2])
  const [first] = diff('a\r\nb', 'a\nb')
  expect(first).toBe(1)
})

// Unbounded this would take minutes, and more memory than there is (joplin: an unbounded diff blocked the app).
test('lines that moved far apart and lines that changed everywhere stay within bounds', () => {
  const lines = (make: (at: number) => string) =>
    Array.from({ length: 20_000 }, (_, at) => make(at)).join('\n')
  const before = lines((at) => `line ${at} of the text`)
  const after = lines((at) => (at % 3 === 0 ? `line ${at} was edited` : `line ${at} of the text`))
  const changes = diff(before, after)
  expect(splice(before, changes)).toBe(after)
  // Two of three lines are anchors, so what is written anew is a third and not everything.
  const written = changes.reduce<number>(
    (sum, section) => sum + (typeof section === 'number' ? 0 : section.slice(1).join('\n').length),
    0,
  )
  expect(written).toBeLessThan(after.length / 2)
  const reversed = before.split('\n').reverse().join('\n')
  expect(lengthAfter(diff(before, reversed))).toBe(reversed.length)
})

test('two texts without a common ancestor are both kept, line by line', async () => {
  await fc.assert(
    fc.property(text(20), text(20), (theirs, mine) => {
      const both = union(theirs, mine)
      const result = splice(theirs, both.fromTheirs)
      expect(splice(mine, both.fromMine)).toBe(result)
      expect(misfit(both.fromMine, mine)).toBe(null)
      for (const line of [...theirs.split('\n'), ...mine.split('\n')])
        expect(result).toContain(line)
    }),
    cases(2000),
  )
})

test('lines that both texts have appear once', () => {
  const both = union('# Title\nmilk\neggs', '# Title\nbread\neggs')
  expect(splice('# Title\nmilk\neggs', both.fromTheirs)).toBe('# Title\nmilk\nbread\neggs')
})

test('an edit maps over a diff as over any other change', () => {
  const base = 'a b c\n'
  const theirs = diff(base, 'a b c d\n')
  const mine = diff(base, 'a B c\n')
  expect(splice(splice(base, theirs), map(mine, theirs))).toBe('a B c d\n')
})

/**
 * A text in which no character occurs twice, and the same text after somebody else was at it: each word of it stayed, grew,
 * shrank or became another one. So it is known what of the old text is in the new one, and what was written anew.
 */
function rewritten(): fc.Arbitrary<{ readonly before: string; readonly after: string }> {
  const fate = fc.constantFrom('stays', 'stays', 'grows', 'shrinks', 'becomes another')
  const word = fc.record({ length: fc.integer({ min: 1, max: 4 }), fate, at: fc.nat(4) })
  return fc.array(word, { minLength: 1, maxLength: 12 }).map((words) => {
    let letter = 0x100
    let sign = 0x4e00
    let fresh = 0x1000
    let before = ''
    let after = ''
    for (const { length, fate: what, at } of words) {
      const old = String.fromCharCode(...Array.from({ length }, () => letter++))
      const added = String.fromCharCode(fresh++)
      const position = Math.min(at, length)
      const grown = old.slice(0, position) + added + old.slice(position)
      const shrunk = old.slice(0, position) + old.slice(position + 1)
      const now = { stays: old, grows: grown, shrinks: shrunk, 'becomes another': added }[what]
      // Signs of a script without spaces: each is a word of its own, and stays.
      const between = String.fromCharCode(sign++)
      before += old + between
      after += now + between
    }
    return { before, after }
  })
}

test('a deletion mapped over a diff does not bring the deleted text back', async () => {
  await fc.assert(
    fc.property(rewritten(), fc.nat(60), fc.nat(12), ({ before, after }, start, length) => {
      const from = Math.min(start, before.length)
      const to = Math.min(from + length, before.length)
      const theirs = diff(before, after)
      const result = splice(after, map(replacing(before.length, from, to, ''), theirs))
      for (const deleted of before.slice(from, to)) expect(result).not.toContain(deleted)
    }),
    cases(2000),
  )
})

test('text between two insertions is kept, however short', () => {
  expect(diff('ab 漢 cd', 'ab X漢Y cd')).toEqual([3, [0, 'X'], 1, [0, 'Y'], 3])
  expect(diff('hello', 'hXelYlo')).toEqual([1, [0, 'X'], 2, [0, 'Y'], 2])
  expect(diff('hXelYlo', 'hello')).toEqual([1, [1], 2, [1], 2])
  expect(diff('a😀', 'a😁😀')).toEqual([1, [0, '😁'], 2])
})

test('a diff with more sections than a change allows is replaced by lines, or as a whole', () => {
  const text = (lines: number, word: string) =>
    Array.from({ length: lines }, (_, n) => `${n}\n${word} b ${word} d ${word}\n`).join('')
  for (const lines of [sectionsMax / 6, sectionsMax / 2].map(Math.ceil)) {
    const before = text(lines, 'a')
    const after = text(lines, 'e')
    const changes = diff(before, after)
    expect(parseChanges(changes)).not.toBe(null)
    expect(splice(before, changes)).toBe(after)
  }
})
