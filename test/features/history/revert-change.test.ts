import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { revertChange } from '../../../src-main/features/history/revert-change.ts'
import { recordRewrites, rewritesIn } from '../../../src-main/logic/edits/rewrites/records.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { type Changes, replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'

/** Undoes the step from the first text to the second. */
function undone(...texts: string[]) {
  const [change, ...later] = texts.slice(1).map((text, at) => diff(texts[at], text))
  const { changes, isOverlapping } = revertChange(texts[0], [change], later)
  return [splice(texts.at(-1), changes), isOverlapping]
}

test.each([
  ['an added line', ['a\n', 'a\nb\n', 'a\nb\nc\n'], 'a\nc\n'],
  ['an added word', ['one', 'one two', 'one two three'], 'one three'],
  ['a deleted line', ['a\nb\nc\n', 'a\nc\n', 'z\na\nc\nd\n'], 'z\na\nb\nc\nd\n'],
  [
    'a word in an edited sentence',
    ['On Monday at 5', 'On Friday at 5', 'On Friday at 6'],
    'On Monday at 6',
  ],
])('%s is undone, and later edits stay', (_, texts, result) => {
  expect(undone(...texts)).toEqual([result, false])
})

test.each([
  ['was undone already', ['a\nb\nc\n', 'a\nc\n', 'a\nb\nc\n'], 'a\nb\nc\n'],
  [
    'was edited later',
    ['A.\n', 'A.\nBuy milk.\nCall Bo.\n', 'A.\nBuy oat milk.\nCall Bo.\n'],
    'A.\nBuy oat milk.\n',
  ],
  [
    'was replaced later',
    ['We meet on Monday.\n', 'We meet on Friday.\n', 'We meet on Sunday.\n'],
    'We meet on Monday.\nWe meet on Sunday.\n',
  ],
  [
    'set a property that was set again',
    ['---\nn: 1\n---\n', '---\nn: 2\n---\n', '---\nn: 3\n---\n'],
    '---\nn: 3\n---\n',
  ],
])('a change that %s is merged with the later text', (_, texts, result) => {
  expect(undone(...texts)).toEqual([result, true])
})

const words = [
  'milk ',
  'milk ',
  'the ',
  'café ',
  '😀 ',
  'done. ',
  '\n',
  '\n',
  '\n- ',
  '\n\n',
  '\r\n',
]
const someWords = (maxLength: number) =>
  fc.array(fc.constantFrom(...words), { maxLength, size: 'max' })
const edits = fc.array(fc.record({ at: fc.nat(), remove: fc.nat(4), add: someWords(4) }), {
  maxLength: 5,
})

/** Edits a list of words in place, between `prefix` and `suffix` units of other text. */
function edit(text: string[], { at, remove, add }, prefix = 0, suffix = 0): Changes {
  const lengthOf = (part: string[]) => part.join('').length
  const index = at % (text.length + 1)
  const length = prefix + lengthOf(text) + suffix
  const from = prefix + lengthOf(text.slice(0, index))
  return replacing(length, from, from + lengthOf(text.splice(index, remove, ...add)), add.join(''))
}

test('with later edits elsewhere or none, the result is exactly the old text with those edits', async () => {
  await fc.assert(
    fc.property(someWords(12), someWords(12), someWords(12), edits, edits, edits, (...given) => {
      const [top, middle, bottom] = given.slice(0, 3).map((part) => [...part])
      const [, , , old, above, below] = given
      const upper = 'Upper line\n'
      const lower = '\nLower line'
      const was = middle.join('')
      const head = () => top.join('') + upper
      const tail = () => lower + bottom.join('')
      const before = head() + was + tail()
      const change = old.map((each) => edit(middle, each, head().length, tail().length))
      const is = middle.join('')
      const later = [
        ...above.map((each) => edit(top, each, 0, (upper + is + tail()).length)),
        ...below.map((each) => edit(bottom, each, (head() + is + lower).length)),
      ]
      const { changes, isOverlapping } = revertChange(before, change, later)
      expect(splice(head() + is + tail(), changes)).toBe(head() + was + tail())
      expect(isOverlapping).toBe(false)
    }),
    cases(500),
  )
})

test('what was written after the change is neither lost nor doubled, wherever it stands', async () => {
  await fc.assert(
    fc.property(someWords(25), edits, edits, (start, old, newer) => {
      const text = [...start]
      const change = old.map((each) => edit(text, each))
      const later = newer.map((each, n) =>
        edit(text, { ...each, add: [`New${'VWXYZ'[n]} `, ...each.add] }),
      )
      const now = text.join('')
      const marks = (of: string) => (of.match(/New[V-Z]/g) ?? []).sort()
      expect(marks(splice(now, revertChange(start.join(''), change, later).changes))).toEqual(
        marks(now),
      )
    }),
    cases(300),
  )
})

test('[M6] undoing an old check of a repeating task leaves one open occurrence', () => {
  const open = (day: number) => `- [ ] Pills 🔁 every day 📅 2027-03-0${day}\n`
  const done = (day: number) => `- [x] Pills 🔁 every day 📅 2027-03-0${day} ✅ 2027-03-0${day}\n`
  const checked = [open(1), open(2) + done(1)]
  expect(undone(...checked, open(3) + done(2) + done(1))[0]).toBe(open(3) + done(2))
  const reworded = (text: string) => text.replace('Pills', 'Drops')
  expect(undone(...checked, reworded(checked[1]))[0]).toBe(reworded(open(1)))
})

test('an added line is taken back although a rename has repaired its link', () => {
  const [before, after, now] = ['', 'Ask [[Anna]].\n', 'Ask [[Berta]].\n'].map(
    (line) => `Plan\n${line}End\n`,
  )
  const { field, value } = recordRewrites({}, '1', [['Anna', 'Berta']])
  const rewrites = rewritesIn({ [field]: value })
  const { changes } = revertChange(
    before,
    [diff(before, after)],
    [diff(after, now)],
    false,
    null,
    rewrites,
  )
  expect(splice(now, changes)).toBe(before)
})
