import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { bodyBytesMax, recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Log } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

const file = 'Packing list\n\n- socks\n- tent\n\nLeave on Friday.\n'

const originOf = (text: string, source: string) => ({
  path: 'Packing.md',
  bom: false,
  imported: { source, text: textHash(text), rev: 1 },
})

function created(log: Log, client: string, body = file, from = body): Desk {
  return Desk.create(log, client, body, { origin: originOf(from, `Vault ${client}`) })
}

/** The desk was offline for all that it has pending. */
function reconnect(desk: Desk): Desk {
  desk.document = advance(desk.document, desk.log.note, [], desk.pending.commands.length)
  return desk.settle()
}

test('two creations from one file give its text once, with the edits of both and no review', () => {
  const log = new Log()
  const early = created(log, '1').settle().type('socks\n', '', '- tent\n'.length).settle()
  for (let n = 0; n < recentChangesMax; n++) early.type('Packing list', '!').settle()
  reconnect(created(log, '2').type('Leave on ', 'Monday', 'Friday'.length))
  expect(log.note.body).toBe(early.text.replace('Friday', 'Monday'))
  expect(log.note.conflicts).toEqual([])
})

test('the file stays the base after the other device has imported a later state of it', () => {
  const log = new Log()
  const later = file.replace('socks', 'wool socks')
  created(log, '1')
    .settle()
    .type('- ', 'wool ')
    .editMetadata({ kind: 'origin', origin: originOf(later, 'Vault') })
    .settle()
  expect(reconnect(created(log, '2')).text).toBe(later)
  expect(log.note.conflicts).toEqual([])
})

test('a note that is created again with more words than its file keeps them', () => {
  const log = new Log()
  created(log, '1').settle()
  reconnect(created(log, '2', `${file}Brought from another group.\n`, file))
  expect(log.note.body).toBe(`${file}Brought from another group.\n`)
})

test('the creation takes the other device’s note out of the trash', () => {
  const log = new Log()
  created(log, '1').settle().editMetadata({ kind: 'trash' }).settle()
  reconnect(created(log, '2'))
  expect(log.note).toMatchObject({ body: file, trashed: false })
})

test('a file that is created in several commands is not duplicated', () => {
  const log = new Log()
  const long = `${'x'.repeat(bodyBytesMax)}\nThe end\n`
  created(log, '1', long).settle()
  const { rev } = log.note
  expect(reconnect(created(log, '2', long)).text.length).toBe(long.length)
  expect(log.note.rev).toBe(rev)
})
