import { expect, test } from 'vitest'
import { type CommandTable, createCommands } from '../../../src-renderer/commands/commands.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import { commands as entries } from '../../../src-shared/ipc/commands.ts'

/** The given commands, and one that does nothing for each of the others. */
function commandsWith(table: CommandTable, missing: string | null = null) {
  const others = entries.filter(({ id }) => !(id in table)).map(({ id }) => [id, () => undefined])
  const notices = createNotices()
  const tables = [table, Object.fromEntries(others)]
  return {
    ...createCommands(tables, { notices, missing: () => missing, isNoteComing: () => false }),
    notices,
  }
}

test('the window does not start if a command has no action, or two', () => {
  const all = Object.fromEntries(entries.map(({ id }) => [id, () => undefined]))
  const ports = { notices: createNotices(), missing: () => null, isNoteComing: () => false }
  expect(() => createCommands([{ ...all, 'tab.new': undefined }], ports)).toThrow('tab.new')
  expect(() => createCommands([all, { 'note.pin': () => undefined }], ports)).toThrow('note.pin')
})

test('a disabled command does not run, and a notice says why', () => {
  const ran: string[] = []
  const { run, notices } = commandsWith({
    'tab.new': () => void ran.push('new'),
    'tab.close': { run: () => ran.push('close'), disabledReason: () => 'Only one tab is open.' },
  })
  run('tab.new')
  expect(notices.get()).toBeNull()
  run('tab.close')
  expect(ran).toEqual(['new'])
  expect(notices.get()?.text).toBe('Only one tab is open.')
})

test('a missing note is reported before the command’s own reason, unless it needs none now', () => {
  const run = (): void => undefined
  const { disabledReason } = commandsWith(
    {
      'note.trash': { run, disabledReason: () => 'This note is already in Trash.' },
      'edit.undo': { run, needsNothing: () => true },
    },
    'Open a note first.',
  )
  expect(disabledReason('note.trash')).toBe('Open a note first.')
  expect(disabledReason('edit.undo')).toBeNull()
  expect(disabledReason('note.new')).toBeNull()
})

test('a command has the label of its row, unless it gives its own', () => {
  const { labelOf } = commandsWith({ 'note.pin': { run: () => undefined, label: () => 'Unpin' } })
  expect([labelOf('note.pin'), labelOf('tab.new')]).toEqual(['Unpin', 'New tab'])
})
