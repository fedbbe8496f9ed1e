/** Offline edits, from their merge until the group has committed them. */
import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import { recentLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

function begun(body: string): { log: Log; mine: Desk; theirs: Desk } {
  const log = new Log()
  Desk.create(log, '1009', body).settle()
  return { log, mine: Desk.open(log, one), theirs: Desk.open(log, two) }
}

function sync(desk: Desk): Desk {
  desk.document = advance(desk.document, desk.log.note, [], Number.POSITIVE_INFINITY)
  return desk
}

test('equal replacements are always kept once, and equal insertions twice', () => {
  const { log, mine, theirs } = begun('- [ ] tea\n')
  theirs.type('- [', 'x', 1).type('tea', '!').settle()
  mine.type('- [', 'x', 1).type('tea', '!').settle()
  expect(log.note.body).toBe('- [x] tea!!\n')
  expect(mine.text).toBe(log.note.body)
})

test('an equal replacement counts as one however it was typed', () => {
  const { log, mine, theirs } = begun('we recieve it\n')
  theirs.type('we rec', 'ei', 2).settle()
  mine.type('we ', 'receive', 7).type('it', ' now').settle()
  expect(log.note.body).toBe('we receive it now\n')
})

test('a stored merge result is sent unchanged after a restart, even if this version would merge differently', () => {
  const { log, mine, theirs } = begun('Total 120\n')
  theirs.type('Total ', '135', 3).settle()
  sync(mine.type('Total ', '142', 3))
  expect(mine.text).toBe('Total 135\nTotal 142\n')
  const other = replacing(log.note.body.length, 0, 0, 'As another version has it: 142. ')
  const [carrier] = mine.pending.commands
  if (carrier?.kind !== 'note.change') throw new Error('nothing carries the merge')
  const pending: PendingNote = { ...mine.pending, commands: [{ ...carrier, changes: other }] }
  mine.restart(pending)
  expect(mine.text).toBe('As another version has it: 142. Total 135\n')
  mine.settle()
  expect(log.note.body).toBe('As another version has it: 142. Total 135\n')
})

test('further remote changes are merged again from the common ancestor', () => {
  const { log, mine, theirs } = begun('Call Ann\n')
  mine.type('Call Ann', ' tomorrow')
  for (const letters of [' to', 'mor', 'row']) {
    theirs.type(theirs.text.trimEnd(), letters).settle()
    sync(mine)
  }
  expect(mine.text).toBe('Call Ann tomorrow\n')
  mine.settle()
  expect(log.note.body).toBe('Call Ann tomorrow\n')
})

test('text deleted by one device and restored by two others appears once', () => {
  const { log, mine, theirs } = begun('Keep\nOld paragraph with words\n')
  const third = Desk.open(log, '1003')
  theirs.type('Keep\n', '', 'Old paragraph with words\n'.length).settle()
  sync(mine.type('with', ' good'))
  sync(third.type('words', ' here')).settle()
  mine.settle()
  expect(log.note.body).toBe('Keep\nOld paragraph with good words here\n')
})

test('an edit sent after a paste too long for the ring appears once', () => {
  const { log, mine } = begun('Call Ann\n')
  mine.type('Call', ' on').settle()
  const [paste] = mine.type('Ann\n', '-'.repeat(recentLengthMax + 1)).send()
  const [sent] = mine.type('Ann', ' today').send()
  mine.type('today', ', please')
  for (const command of [paste, sent]) {
    if (command === undefined) throw new Error('nothing left')
    expect(log.apply(command).result.kind).toBe('applied')
    sync(mine)
  }
  mine.settle()
  expect(log.note.body.replace(/-+/, '')).toBe('Call on Ann today, please\n')
})

test('[D5] a command that may have been sent keeps its text, whatever others changed', () => {
  const { log, mine, theirs } = begun('milk\ntea\nbread\n')
  mine.type('milk', ' fresh')
  const [sent] = mine.send(1)
  mine.type('tea', ' green')
  theirs.type('bread', ' rolls').settle()
  sync(mine)
  expect(mine.pending.commands).toMatchObject([
    { seq: sent?.seq, at: sent?.at, changes: [4, [0, ' fresh'], 17] },
    { changes: [14, [0, ' green'], 13] },
  ])
  mine.settle()
  expect(log.note.body).toBe('milk fresh\ntea green\nbread rolls\n')
})

test('a command sent in a form that a crash lost is applied once', () => {
  const { log, mine, theirs } = begun('milk\n')
  mine.type('milk', '\noats').send()
  const note = log.note
  const saved = mine.pending
  theirs.type('milk\n', 'tea\n').settle()
  const [forgotten] = sync(mine).send()
  if (forgotten === undefined) throw new Error('nothing was sent')
  mine.restart(saved, note) // its disk knows neither of the others' edit nor of what it made of its own
  mine.type('oats', '\nrice').send()
  sync(mine).send()
  log.apply(forgotten)
  mine.settle()
  const lines = log.note.body.trimEnd().split('\n')
  expect(lines.toSorted()).toEqual(['milk', 'oats', 'rice', 'tea'])
})

test('seed 809003832: a later command does not move the line of an earlier one, so its deletion holds', () => {
  const { log, mine, theirs } = begun('Call Tom\n')
  const sent = mine.type('Call Tom\n', 'Ask for the key\n').send(1)
  mine.type('', 'Water plants\n')
  theirs.type('', 'Buy milk', 'Call Tom'.length).settle()
  sync(mine)
  expect(mine.apply(sent)).toMatchObject([{ kind: 'stale' }])
  mine.apply(mine.send(1))
  const third = Desk.open(log, '1010')
  const at = third.text.indexOf('Ask')
  third.type(third.text.slice(0, at), '', 'Ask for the key\n'.length)
  mine.settle()
  third.settle()
  expect(log.note.body.trimEnd().split('\n').toSorted()).toEqual(['Buy milk', 'Water plants'])
})

test('a move that a later command undoes does not move the line of another device', () => {
  const { log, mine, theirs } = begun('Call Tom\nBuy milk\n')
  mine.type('', 'Buy milk\nCall Tom\n', mine.text.length).send(1)
  mine.type('', '', 'Buy milk\n'.length)
  theirs.type('', 'Water plants\nCall Tom\n', theirs.text.length).settle()
  sync(mine).settle()
  expect(log.note.body).toBe('Water plants\nCall Tom\n')
})
