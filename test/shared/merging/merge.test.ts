import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { movedPairsMax } from '../../../src-shared/merging/blocks.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { tokensOf } from '../../../src-shared/merging/tokens.ts'
import { cases } from '../../support/volume.ts'
import { entries } from './entries.ts'
import { everyday } from './everyday.ts'
import { lists } from './lists.ts'
import { markup } from './markup.ts'
import { splits } from './splits.ts'
import { tables } from './tables.ts'
import { editedOffline } from './texts.ts'

test.each([...everyday, ...entries, ...markup, ...lists, ...splits, ...tables])(
  '$name',
  ({ base, one, other, is }) => {
    expect(is).toContain(merge(base, one, other).text)
    expect(is).toContain(merge(base, other, one).text)
  },
)

test('a heading that both renamed: the committed name comes first, whatever the levels are', () => {
  const base = '# Plan\ntext\n'
  const one = '# Trip\ntext\n'
  const other = '## Journey\ntext\n'
  expect(merge(base, one, other).text).toBe('# Trip\n## Journey\ntext\n')
  expect(merge(base, other, one).text).toBe('## Journey\n# Trip\ntext\n')
})

test.each([80, 81])('of two new items the deeper one comes first, at %i columns', (depth) => {
  const withItem = (indent: number, name: string) => `- trees\n${' '.repeat(indent)}- ${name}\n`
  const { text } = merge('- trees\n', withItem(depth - 1, 'oak'), withItem(depth, 'elm'), null)
  expect(text).toMatch(/elm.*oak/s)
})

test('merging any three texts gives well-formed text and invents no word', async () => {
  const text = fc.string({
    unit: fc.oneof(fc.string({ unit: 'grapheme' }), fc.constantFrom(...' \n|-#[x].*`')),
  })
  await fc.assert(
    fc.property(text, text, text, (base, committed, ours) => {
      const merged = merge(base, committed, ours).text
      expect(merged.isWellFormed()).toBe(true)
      const known = new Set([...wordsOf(committed), ...wordsOf(ours)])
      expect(wordsOf(merged).filter((word) => !known.has(word))).toEqual([])
    }),
    cases(500),
  )
})

test('different edits are all kept, and identical edits appear once', async () => {
  await fc.assert(
    fc.property(editedOffline, ({ base, one, other }) => {
      const merged = merge(base, one, other).text
      const before = wordsOf(base)
      const words = new Set(wordsOf(one))
      const otherWords = new Set(wordsOf(other))
      const all = new Set(wordsOf(merged))
      for (const word of all) expect(words.has(word) || otherWords.has(word), word).toBe(true)
      for (const word of [...words, ...otherWords]) {
        // Of a word that was there twice each may have taken out another one.
        const isInBoth = words.has(word) && otherWords.has(word)
        const count = before.filter((each) => each === word).length
        if (count === 0 || (count === 1 && isInBoth)) expect(all.has(word), word).toBe(true)
      }
    }),
    cases(500),
  )
})

test('the merged words do not depend on which side came first', async () => {
  await fc.assert(
    fc.property(editedOffline, ({ base, one, other }) => {
      const there = merge(base, one, other)
      const here = merge(base, other, one)
      expect(new Set(wordsOf(there.text))).toEqual(new Set(wordsOf(here.text)))
    }),
    cases(500),
  )
})

test('a fault that occurs in one order of the sides is avoided in both, and the conflict names the right sides', () => {
  const base = '```\n- to rain lamp\n'
  const one = '``` north\n'
  const other = 'south\n- to rain lamp\n'
  const there = merge(base, one, other)
  const here = merge(base, other, one)
  expect(there.text).toBe(here.text)
  const sides = ({ conflicts }, committed, ours) =>
    conflicts.map((each) => [
      committed.slice(each.committed.from, each.committed.to),
      ours.slice(each.ours.from, each.ours.to),
    ])
  expect(sides(there, one, other)).toEqual([
    [expect.stringContaining('north'), expect.stringContaining('south')],
  ])
  expect(sides(here, other, one)).toEqual([
    [expect.stringContaining('south'), expect.stringContaining('north')],
  ])
})

test('a change that both sides made is applied once', async () => {
  await fc.assert(
    fc.property(editedOffline, ({ base, one }) => {
      expect(merge(base, one, one)).toEqual({ text: one, conflicts: [] })
      expect(merge(base, one, base)).toEqual({ text: one, conflicts: [] })
      expect(merge(base, base, one)).toEqual({ text: one, conflicts: [] })
    }),
  )
})

test('conflicts list both sides’ text, in order', async () => {
  await fc.assert(
    fc.property(editedOffline, ({ base, one, other }) => {
      const { text, conflicts } = merge(base, one, other)
      let at = 0
      for (const { merged } of conflicts) {
        expect(merged.from).toBeGreaterThanOrEqual(at)
        expect(merged.to).toBeLessThanOrEqual(text.length)
        at = merged.to
      }
    }),
    cases(500),
  )
})

function wordsOf(text: string): readonly string[] {
  return tokensOf(text).flatMap(({ kind, text }) => (kind === 'word' ? [text] : []))
}

test('a moved and edited line is matched among a limited number of new lines, and otherwise kept twice', () => {
  const timesAmong = (length: number) => {
    const news = Array.from({ length: length - 1 }, (_, n) => `- new${n}\n`).join('')
    const stays = '- water all the plants\n'
    const moved = `${stays}${news}- call the bank today\n`
    return merge(`- call the bank\n${stays}`, moved, `- Call the bank\n${stays}`).text.match(
      /bank/g,
    )?.length
  }
  expect([timesAmong(movedPairsMax), timesAmong(movedPairsMax + 1)]).toEqual([1, 2])
})
