import { expect, test } from 'vitest'
import { toCommitted, toScreen } from '../../../src-main/logic/edits/cursors.ts'
import { create, Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

function shared(body: string): [Desk, Desk] {
  const log = new Log()
  log.apply(create({ client: '1', body }))
  return [Desk.open(log, one), Desk.open(log, two)]
}

const caret = (at: number) => ({ anchor: at, head: at })

/** Where a caret behind the words stands on the other's screen, as the text there with a bar in it. */
function caretOn(desk: Desk, from: Desk, words: string): string | null {
  const at = from.text.indexOf(words) + words.length
  const committed = toCommitted(from.document, from.document.version, [caret(at)])
  const visible = committed === null ? null : toScreen(desk.document, from.client, committed)
  const head = visible?.[0]?.head
  return head === undefined ? null : `${desk.text.slice(0, head)}|${desk.text.slice(head)}`
}

test('a cursor is shown after the same word on the other device, whatever edits are pending on either', () => {
  const [here, there] = shared('one two three')
  expect(caretOn(there, here, 'two')).toBe('one two| three')
  here.type('one', ' HERE')
  there.type('two', ' THERE')
  expect(caretOn(there, here, 'two')).toBe('one two| THERE three')
  expect(caretOn(here, there, 'two')).toBe('one HERE two| three')
})

test('a cursor is mapped through several pending commands', () => {
  const [here, there] = shared('one two three')
  here.type('one', ' and a half').send()
  here.type('', '', 9)
  expect(here.text).toBe(' half two three')
  expect(caretOn(there, here, 'half two')).toBe('one two| three')
})

test('a cursor inside unsent text maps to where that text will be inserted', () => {
  const [here, there] = shared('one two')
  here.type('one', ' more')
  expect(caretOn(there, here, 'one mo')).toBe('one| two')
})

test('once typed text is committed, its author’s cursor is after it', () => {
  const [here, there] = shared('one two')
  const committed = toCommitted(here.document, here.document.version, [caret(3)])
  here.type('one', ' more').settle()
  there.catchUp()
  const visible = committed === null ? null : toScreen(there.document, here.client, committed)
  expect(visible).toEqual([caret('one more'.length)])
  const asAnother = committed === null ? null : toScreen(there.document, '9', committed)
  expect(asAnother).toEqual([caret('one'.length)])
})

test('both ends of a selection are carried, and its direction with them', () => {
  const [here, there] = shared('one two three')
  there.type('', '> ')
  const selection = { anchor: 7, head: 4 }
  const committed = toCommitted(here.document, here.document.version, [selection])
  if (committed === null) throw new Error('a known version')
  expect(toScreen(there.document, here.client, committed)).toEqual([{ anchor: 9, head: 6 }])
})

test('a cursor at a future or forgotten revision has no position', () => {
  const [here, there] = shared('one')
  here.type('one', ' two').settle()
  const ahead = toCommitted(here.document, here.document.version, [caret(2)])
  if (ahead === null) throw new Error('a known version')
  expect(toScreen(there.document, here.client, ahead)).toBe(null)
  there.catchUp()
  expect(toScreen(there.document, here.client, ahead)).toEqual([caret(2)])
  for (let n = 0; n < 70; n++) there.type('one', '.').settle()
  expect(toScreen(there.document, here.client, ahead)).toBe(null)
})

test('an unknown version gives no position, and a position past the end is clamped', () => {
  const [here] = shared('one')
  expect(toCommitted(here.document, here.document.version + 1, [caret(1)])).toBe(null)
  const past = toCommitted(here.document, here.document.version, [caret(99)])
  if (past === null) throw new Error('a known version')
  expect(toScreen(here.document, '9', { ...past, cursors: [caret(99)] })).toEqual([caret(3)])
})
