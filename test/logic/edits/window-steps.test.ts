/** What windows push to their device. */
import { expect, test } from 'vitest'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import { mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { at, create, Log, one } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

function opened() {
  const log = new Log()
  log.apply(create({ client: '1' }))
  return Desk.open(log, one).document
}

const steps = [
  { author: 'w', changes: [5, [0, '!']] },
  { author: 'w', changes: [6, [0, '?']] },
]

test('steps that are pushed together count one by one, for the windows that follow', () => {
  const pushed = push(opened(), 0, steps, at)
  if (!pushed.ok) throw new Error('refused')
  expect(pushed.value).toMatchObject({ version: 2, text: 'hello!?' })
  const behind = { kind: 'behind', missed: steps.slice(1) }
  expect(push(pushed.value, 1, [], at)).toEqual({ ok: false, error: behind })
})

test('a push based on an unknown version is rejected', () => {
  expect(push(opened(), 1, steps, at)).toEqual({ ok: false, error: { kind: 'reopen' } })
})

test('a window’s merge information is sent with its edit, as a separate command', () => {
  const merged = { base: 0, changes: null, over: [1, 1] } as const
  const before = push(opened(), 0, steps, at)
  if (!before.ok) throw new Error('refused')
  const pushed = push(before.value, 2, [{ author: 'w', changes: [7, [0, '!']] }], at, merged)
  const commands = [{ seq: 1 }, { seq: 2, receipt: merged }]
  expect(pushed).toMatchObject({ ok: true, value: { pending: { commands } } })
})

test('a note that a merge made longer than the edit limit can still be shortened', () => {
  const document = opened()
  const text = 'x'.repeat(mergedBodyBytesMax + 9)
  const long = { ...document, text, pending: { ...document.pending, baseText: text } }
  const replaced = (insert: string) => {
    const changes = [[2, insert], text.length - 2]
    return push(long, 0, [{ author: 'w', changes }], at).ok
  }
  expect(['y', 'yy', 'yyy'].map(replaced)).toEqual([true, true, false])
})

test.each([
  ['cuts into a character that the first inserted', [5, [1], 1], 'splits a surrogate pair'],
  ['writes into it', [6, [0, 'x'], 1], 'splits a surrogate pair'],
  ['was made for the text before the first', [5, [0, 'x']], 'do not add up'],
  ['changes nothing, and has the wrong length', [5], 'do not add up'],
])('a push whose second step %s is rejected', (_, changes, reason) => {
  const both = [[5, [0, '🙂']], changes].map((each) => ({ author: 'w', changes: each }))
  expect(push(opened(), 0, both, at)).toMatchObject({
    error: { kind: 'refused', reason: expect.stringContaining(reason) },
  })
})

test('a push whose second step splits a character is rejected', () => {
  const document = { ...opened(), text: 'hel🙂' }
  const both = [
    [[0, 'x'], 5],
    [5, [1]],
  ].map((changes) => ({ author: 'w', changes }))
  expect(push(document, 0, both, at)).toMatchObject({ error: { kind: 'refused' } })
})
