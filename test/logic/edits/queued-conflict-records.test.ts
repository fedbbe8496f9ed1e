/** A conflict record stays attached to a command of the queue, whatever happens to the other commands. */
import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { resolve } from '../../../src-main/logic/edits/resolving.ts'
import { recentLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { create, Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

function begun(): { log: Log; mine: Desk; theirs: Desk } {
  const log = new Log()
  log.apply(create({ client: '1', body: 'eggs\nmilk\nbread\n' }))
  return { log, mine: Desk.open(log, one), theirs: Desk.open(log, two) }
}

/** Takes in what the others did; commands up to `seq` were made apart from it. */
function sync(desk: Desk, seq = desk.pending.commands.at(-1)?.seq ?? 0): Desk {
  desk.document = advance(desk.document, desk.log.note, [], seq)
  return desk
}

function conflictRecordsIn({ pending }: Desk): readonly unknown[] {
  return pending.commands.map((each) => (each.kind === 'note.change' ? each.receipt : null))
}

test('typing more into the same command keeps its conflict record', () => {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  sync(mine.type('eggs\n', 'oat ')).type('bread', ' and butter').settle()
  expect(log.note).toMatchObject({ body: 'eggs\noat milk x2\nbread and butter\n', conflicts: [{}] })
})

test('the conflict record is on the offline edit, not on later typing', () => {
  const { mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  mine.type('eggs\n', 'oat ').send()
  mine.type('bread', '!')
  expect(conflictRecordsIn(sync(mine, 1))).toEqual([expect.anything(), undefined])
})

test('an earlier edit carries the record when the last one became empty', () => {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').type('x2\n', '', 6).settle()
  mine.type('eggs\n', 'oat ').send()
  sync(mine.type('milk\n', '', 6)).settle()
  expect(log.note).toMatchObject({ body: 'eggs\noat milk x2\n', conflicts: [{}] })
})

test('the record omits the edit when the intervening changes are unknown', () => {
  const { log, mine, theirs } = begun()
  for (const each of mine.type('milk', ' FIRST').send()) log.apply(each)
  mine.type(' FIRST', ' SECOND')
  theirs.catchUp().type('milk', '1'.repeat(recentLengthMax)).settle()
  expect(conflictRecordsIn(sync(mine))).toMatchObject([{ changes: null }])
})

test('a choice whose text another device already wrote still ends the review', () => {
  const { log, mine, theirs } = begun()
  theirs.type('milk', ' x2').settle()
  sync(mine.type('eggs\n', 'oat ')).settle()
  const [conflictRecord] = log.note.conflicts
  const changes = replacing(mine.text.length, 13, 16, '')
  const chosen = resolve(
    mine.document,
    { receipt: conflictRecord?.index ?? 0, as: 'mine', changes },
    mine.now,
  )
  if (!chosen.ok) throw new Error(chosen.error.reason)
  mine.document = chosen.value
  theirs.catchUp().type('milk', '', 3).settle()
  mine.settle()
  expect(log.note).toMatchObject({ body: 'eggs\noat milk\nbread\n', conflicts: [] })
})
