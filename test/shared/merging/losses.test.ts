/** [M7] The last check is given results that a faulty rule could return. */
import { expect, test } from 'vitest'
import { withLossesListed } from '../../../src-shared/merging/check/losses.ts'

function quotedLosses([base, committed, ours, text]: string[], listed = []): string[][] {
  const texts = { base, committed, ours, merged: text }
  const merged = withLossesListed([base, committed, ours], { text, conflicts: listed })
  return merged.conflicts.map((conflict) =>
    Object.entries(texts).map(([name, whole]) =>
      whole.slice(conflict[name].from, conflict[name].to),
    ),
  )
}

const note = (line: string) => `# Plan\n- take 5 mg\n${line}\n- sleep\n`
const open = (day: number, rule = 'every day') => `- [ ] Pills 🔁 ${rule} 📅 2027-03-0${day}`
const done = (on: number, due = ' 📅 2027-03-01') =>
  `- [x] Pills 🔁 every day${due} ✅ 2027-03-0${on}`

// The result is the committed text.
test.each([
  ['a word', '- call Anna', '- call Anna today', '- call Ben'],
  ['a number that stands elsewhere too', '- 2 eggs', '- 3 eggs', '- 5 eggs'],
  ['a line that stands elsewhere too', '- rest', '- nap', '- take 5 mg'],
  ['a Chinese character', '明天见。', '明天早上见。', '后天见。'],
  ['a link’s target', '[[Plan]]', '[[Plan]] first', '[[Trip]]'],
  ['a due date', open(1), open(5), open(7)],
  ['the done date of a task without a date', '- Pills', done(1, ''), done(2, '')],
  ['the done date of a check that only one side has made', open(1), open(2), done(3)],
])('the loss of %s is listed with its passage', (_, base, committed, ours) => {
  const passages = [base, committed, ours, committed]
  const [quoted, ...more] = quotedLosses(passages.map(note))
  expect(quoted).toEqual(passages.map((passage) => expect.stringContaining(passage)))
  expect([quoted.join().match(/sleep|# Plan/), more]).toEqual([null, []])
})

test.each([
  ['white space', '- a b', '- a b c', '- a   b'],
  ['a list’s number', '1. tea', '1. green tea', '7. tea'],
  ['a word that both have added', '- tea', '- green tea bags', '- Green tea'],
  ['the later done date of one occurrence', open(1), done(1), done(2)],
  ['an earlier day with `when done`', ...[1, 5, 4].map((day) => open(day, 'every day when done'))],
  ['an earlier day with `🏁 delete`', ...[1, 5, 4].map((day) => open(day, 'every day 🏁 delete'))],
])('%s may be dropped', (_, base, committed, ours) => {
  expect(quotedLosses([base, committed, ours, committed].map(note))).toEqual([])
})

test('a line that is lost whole is listed with its neighbors', () => {
  const [[, , ours, merged]] = quotedLosses(['a\nb\n', 'a\nb\nc\n', 'a\nnew\nb\n', 'a\nb\nc\n'])
  expect([ours, merged]).toEqual(['a\nnew\nb', 'a\nb\nc'])
})

test('a conflict covers only the losses that it quotes', () => {
  const texts = ['a: 1\n-\nb: 1', 'a: 2\n-\nb: 2', 'a: 3\n-\nb: 4', 'a: 2\n-\nb: 2']
  const span = { from: 0, to: 4 }
  const listed = [{ base: span, committed: span, ours: span, merged: span }]
  expect(quotedLosses(texts, listed).map(([, , ours]) => ours)).toEqual(['a: 3', 'b: 4'])
})
