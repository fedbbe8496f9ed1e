/** A device catches up with the group in one step, including its own commands among those of others. */
import { expect, test } from 'vitest'
import { emptyCommand } from '../../../src-main/logic/edits/queue.ts'
import { takeProposals } from '../../../src-main/logic/edits/sending.ts'
import { recentLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { change, command, create, Log, one, setting, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

function started(body = 'hello'): Log {
  const log = new Log()
  log.apply(create({ client: '1', body }))
  return log
}

/** May have several commands on their way. */
function settled(log: Log): Desk {
  return Desk.open(log, one).type('', '.').settle()
}

test('local commands of every kind are confirmed at once, also when remote ones follow them', () => {
  const log = started()
  const desk = settled(log).editMetadata({ kind: 'title', title: 'T' }).type('.', 'a')
  for (const each of desk.send()) log.apply(each)
  Desk.open(log, two).type('hello', ' there').settle()
  desk.catchUp()
  expect(desk.pending).toMatchObject({ commands: [], base: log.note.rev })
  expect(desk.text).toBe('.ahello there')
})

test('a command sent in a newer form than the outbox holds is not duplicated after a power cut', () => {
  const log = started()
  const desk = settled(log).type('hello', ' mine')
  desk.send()
  const old = desk.pending
  desk.apply([change({ client: two, seq: 1, base: log.note.rev, changes: [[0, 'theirs '], 6] })])
  for (const each of desk.send()) log.apply(each)
  desk.restart(old)
  expect(desk.pending.commands).toEqual([])
  expect([desk.text, log.note.body]).toEqual(['theirs .hello mine', 'theirs .hello mine'])
})

test('remote edits do not make a device wait for its first response again', () => {
  const log = started()
  const desk = settled(log)
  desk.apply([change({ client: two, seq: 1, base: log.note.rev, changes: [[0, '>'], 6] })])
  desk.type('.', 'a').send()
  expect(desk.type('.a', 'b').send().length).toBe(1)
})

test('a device recognizes its own creation after others have edited the note', () => {
  const log = new Log()
  const desk = Desk.create(log, one, 'x')
  for (const each of desk.send()) log.apply(each)
  desk.type('x', ' mine')
  Desk.open(log, two).type('', 'theirs ').settle()
  expect(desk.catchUp().text).toBe('theirs x mine')
  expect(desk.settle().log.note.body).toBe('theirs x mine')
})

test('a second creation of an id, even by the same device, becomes an unsent edit', () => {
  const log = new Log()
  Desk.create(log, one, 'eggs\n').settle()
  const again = Desk.create(log, one, 'milk\n', { at: '2026-11-20T12:00:00.000Z' })
  again.send()
  expect(again.catchUp().pending).toMatchObject({ sentCount: 0, commands: [{ seq: 2 }] })
  again.settle()
  expect(log.note.body).toBe('eggs\nmilk\n')
})

test('a change too long for the ring is followed exactly by a device that saw it applied', () => {
  const desk = Desk.open(started('aa'), one).type('a', 'M')
  const long = 'a'.repeat(recentLengthMax)
  desk.apply([change({ client: two, seq: 1, base: 1, changes: [[0, long], 2] })])
  expect(desk.text === `${long}aMa`).toBe(true)
})

test('a metadata edit with an already used sequence number is applied under the next one', () => {
  const log = started()
  const desk = Desk.open(log, one).editMetadata({ kind: 'set', field: 'pinned', value: true })
  log.apply(command('note.title', { seq: 1, title: 'T', before: null }))
  desk.settle()
  expect(log.note).toMatchObject({ title: 'T', fields: { pinned: true } })
})

test('edits whose seq was consumed by an empty command are still applied when a power cut restores them', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  const [sent] = desk.send()
  if (sent === undefined) throw new Error('it leaves')
  const old = desk.pending
  log.apply(emptyCommand(sent))
  desk.restart(old).settle()
  expect(log.note.body).toBe('.ahello')
})

test('[D1] a renumbered command is sent only once the outbox holds its new number', () => {
  const log = started()
  const desk = settled(log).type('.', 'a')
  desk.send()
  desk.type('.a', 'b').send()
  const durable = desk.pending
  log.apply(setting('pinned', true, { seq: 2 })) // said before a power cut, and forgotten
  desk.catchUp()
  expect(desk.pending.commands.map(({ seq }) => seq)).toEqual([3, 4])
  expect(takeProposals(desk.document, durable).commands).toEqual([])
  expect(takeProposals(desk.document, desk.pending).commands.length).toBe(2)
})
