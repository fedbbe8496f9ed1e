import { expect, test } from 'vitest'
import { judgeDeleted } from '../../../src-main/features/pairing/migration/migrate-deletions.ts'
import type { Migration } from '../../../src-main/features/pairing/migration/migration.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { at, change, create, Log, noteId, one, two } from '../../logic/replicated/commands.ts'

const later = '2026-11-21T10:00:00.000Z'

/** Our commands follow the split. The group has deleted a note that this device created under its former id. */
function verdictOn(commands: NoteCommand[]) {
  const log = new Log()
  for (const command of commands) log.apply(command)
  const steps = commands.map((command, before) => {
    return { kind: 'step', index: before + 1, term: 1, command, removed: '' }
  })
  const from = { state: log.state, frames: async () => steps }
  const split = { isRelated: true, index: 0, indexMax: 0, isKnown: true, mayBeCopy: false }
  const seqs = { [two]: { seq: 1, at, rev: 1, index: 1 } }
  const tombstone = { id: noteId, index: 2, client: two, seq: 2, seqs }
  return judgeDeleted({ from, split } as unknown as Migration, tombstone)
}

test('[E25] a creation that was sent again under a new id does not bring a deleted note back', async () => {
  expect(await verdictOn([create({ client: one })])).toBe('unchanged')
})

test('[E25] another creation, or an edit after the same one, does', async () => {
  expect(await verdictOn([create({ at: later })])).toBe('edited')
  expect(await verdictOn([create(), change({ at: later })])).toBe('edited')
})
