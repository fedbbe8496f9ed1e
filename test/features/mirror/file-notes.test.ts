/** A file that the user opens while the mirror is still taking it in. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { noteOfFile, takingInMsMax } from '../../../src-main/features/mirror/file-notes.ts'
import { household } from '../import/vault.ts'

test.for([
  [takingInMsMax, { kind: 'note', id: 'the note' }],
  [takingInMsMax + 1, { kind: 'waiting' }],
])('a file that gets its note after %i ms is %j', async ([readyAt, expected], context) => {
  const folder = await household(context).newDir()
  const file = join(folder, 'Plan.md')
  writeFileSync(file, 'Plan')
  let now = 0
  const clock = {
    now: () => now,
    after: (ms: number, call: () => void) => {
      now += ms
      queueMicrotask(call)
      return () => undefined
    },
  }
  const mirror = {
    status: { folder, error: null, skipped: [], isUpToDate: false },
    noteAt: () => (now >= readyAt ? 'the note' : null),
  }
  expect(await noteOfFile(mirror, file, clock)).toEqual(expected)
})
