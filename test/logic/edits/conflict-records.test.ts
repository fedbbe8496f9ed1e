import { expect, test } from 'vitest'
import { withConflictRecord } from '../../../src-main/logic/edits/conflict-records.ts'

/** Three edits, of which the merge has emptied the last two. The conflict is complete with the second. */
function holderAmong(sentCount: number): number {
  const changes = [[1, [0, 'b']], [2], [2]]
  const origin = { base: 1, from: 2, edit: changes[0] }
  const batch = {
    commands: changes.map((each) => ({ kind: 'note.change', changes: each })),
    versions: [{ conflicts: [] }, { conflicts: ['a'] }, { conflicts: ['a'] }],
    offlineMerge: {
      parts: changes.map((written, at) => ({ written, ...(at === 0 && { origin }) })),
      isRemainder: false,
    },
    wasRedone: false,
  }
  return withConflictRecord(batch, sentCount, [2, 2]).findIndex(({ receipt }) => receipt)
}

test('an empty edit holds the conflict record only if it was sent, because any other is dropped', () => {
  expect([0, 1, 2, 3].map(holderAmong)).toEqual([0, 0, 1, 1])
})

test('in a batch behind the last sent command, no edit counts as sent', () => {
  expect(holderAmong(-1)).toBe(0)
})
