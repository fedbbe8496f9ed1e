import { expect, test } from 'vitest'
import { at, command, create, Log, one } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

const then = '2019-01-01T00:00:00.000Z'
const later = '2020-02-02T00:00:00.000Z'

test('a note’s dates can be set separately, and a later edit sets the edit time to now', () => {
  const log = new Log()
  log.apply(create({ client: '1' }))
  const desk = Desk.open(log, one)
  desk.editMetadata({ kind: 'dates', createdAt: then }).settle()
  expect(log.note).toMatchObject({ createdAt: then, updatedAt: at, rev: 1 })
  desk.editMetadata({ kind: 'dates', updatedAt: later }).settle()
  expect(log.note).toMatchObject({ createdAt: then, updatedAt: later, rev: 1 })
  const { chain } = log.note
  desk.editMetadata({ kind: 'dates', createdAt: then, updatedAt: later })
  expect(desk.pending.commands).toEqual([])
  log.apply(command('note.dates', { seq: 3, createdAt: then }))
  expect(log.note).toMatchObject({ chain, seqs: { [one]: { seq: 3 } } })
  log.apply(command('note.title', { seq: 4, title: 'T', before: null }))
  expect(log.note).toMatchObject({ createdAt: then, updatedAt: at })
})
