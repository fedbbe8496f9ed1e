import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  differingWords,
  newWordsOfMerge,
  type TextPart,
} from '../../../../src-renderer/features/history/differing-words.ts'
import { cases } from '../../../support/volume.ts'

const shown = (parts: readonly TextPart[]) =>
  parts.map(({ text, isDifferent }) => (isDifferent ? `[${text}]` : text)).join('')

test.each([
  ['We leave on Sunday evening.', ['We leave on Monday morning.'], 'We leave on [Sunday evening].'],
  ['two eggs', ['two egg'], 'two [eggs]'],
  ['a red old car', ['a old car', 'a red old bus'], 'a [red] old [car]'],
  ['我们周一出发', ['我们周二出发'], '我们周[一]出发'],
  ['ok 👍🏽', ['ok 👍'], 'ok [👍🏽]'],
])('whole words of %s are marked', (text, others, expected) => {
  expect(shown(differingWords(text, others))).toBe(expected)
})

test('in a text with both versions, the repeated original words are not marked', () => {
  const sides = ['Go on Sunday.', 'Go on Friday.']
  expect(shown(newWordsOfMerge(sides.join(' '), 'Go on Monday.', sides))).toBe(
    'Go on [Sunday]. Go on [Friday].',
  )
})

test('the parts are always the whole text', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'to', ' ', '\n', '\r', '.', '́', '👍', '周') })
  const property = fc.property(text, text, (one, other) => {
    for (const parts of [differingWords(one, [other]), newWordsOfMerge(one, other, [one])]) {
      expect(parts.map((part) => part.text).join('')).toBe(one)
    }
  })
  await fc.assert(property, cases(100))
})
