import { expect, test } from 'vitest'
import { DateWatch } from '../../../src-main/logic/edits/later-date.ts'

/** Each command is its device, its kind, its time and the note's date after it. The watch is that of `b`, on a note of time 1. */
test.each([
  ['keeps the date of a rewrite', 'a change 5 5, b change 6 6, a dates 5 1, b dates 6 5', '1'],
  ['rewrites within a rewrite', 'a change 5 5, b change 6 6, b dates 6 1, a dates 5 1', null],
  ['has corrected the date too early', 'a dates 5 1, b dates 5 5', '1'],
  ['keeps the date of an edit', 'a change 5 5, b change 6 6, b dates 6 5', null],
  ['hides the date of an edit', 'a change 5 5, b change 6 6, b dates 6 1', '5'],
])('[D14] a device that %s', (_what, commands, correction) => {
  const watch = new DateWatch({ updatedAt: '1' })
  for (const command of commands.split(', ')) {
    const [client, kind, at, updatedAt] = command.split(' ')
    watch.follow({ kind: `note.${kind}`, client, at }, { updatedAt }, client === 'b', '9')
  }
  expect(watch.correction).toBe(correction)
})
