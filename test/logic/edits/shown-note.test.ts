import { expect, test } from 'vitest'
import { withPendingCommands } from '../../../src-main/logic/edits/shown-note.ts'
import { at, change, command, create, Log, noteId, setting } from '../replicated/commands.ts'

test('without pending commands the shown note is the committed one', () => {
  const log = new Log()
  log.apply(create({ title: 'T', tags: ['a'] }))
  expect(withPendingCommands(log.note, null)).toEqual({
    title: 'T',
    text: 'hello',
    tags: ['a'],
    fields: {},
    origin: null,
    trashed: false,
    purged: false,
    createdAt: at,
    updatedAt: at,
  })
})

test('pending commands show, in their order', () => {
  const log = new Log()
  log.apply(create({ tags: ['a'] }))
  const later = '2026-11-21T00:00:00.000Z'
  const commands = [
    { ...change(), at: later },
    command('note.tags', { seq: 3, add: ['b'], remove: ['a'] }),
    setting('pinned', true, { seq: 4 }),
    command('note.trash', { seq: 5 }),
  ]
  const pending = { noteId, base: 1, baseText: 'hello', commands, sentCount: 0 }
  expect(withPendingCommands(log.note, pending)).toMatchObject({
    text: 'hello world',
    tags: ['b'],
    fields: { pinned: true },
    trashed: true,
    purged: false,
  })
  const purging = { ...pending, commands: [...commands, command('note.purge', { seq: 6 })] }
  expect(withPendingCommands(log.note, purging)?.purged).toBe(true)
})

test('an unsent creation shows as a note, and no note without commands shows nothing', () => {
  const pending = { noteId, base: 0, baseText: '', commands: [create()], sentCount: 0 }
  expect(withPendingCommands(null, pending)).toMatchObject({ text: 'hello', createdAt: at })
  expect(withPendingCommands(null, { ...pending, commands: [] })).toBe(null)
  expect(withPendingCommands(null, null)).toBe(null)
})

test('edits of a note that is not applied again yet show on their base text', () => {
  const pending = { noteId, base: 1, baseText: 'hello', commands: [change()], sentCount: 1 }
  expect(withPendingCommands(null, pending)?.text).toBe('hello world')
})
