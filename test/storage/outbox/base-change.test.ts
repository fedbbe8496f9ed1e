import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { BaseChange } from '../../../src-main/logic/edits/pending.ts'
import { wholeLengthMax } from '../../../src-main/storage/outbox/known-notes.ts'
import { replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { cases } from '../../support/volume.ts'
import { noteId, nothingOf, opened, pendingNote } from './examples.ts'

const id = noteId(1)

/** Few letters and places, so that a text often comes back. Its length stays, so that a wrong change would fit. */
const step = fc.record({
  letter: fc.option(fc.constantFrom('a', 'b')),
  at: fc.nat(2),
  isKnown: fc.constantFrom(true, true, true, false),
  put: fc.constantFrom('skipped', 'idle', 'queued', 'awaited', 'awaited', 'refused'),
})

test('the base text is restored whether changes were passed, repeated, skipped or rejected', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 30 }), async (steps) => {
      const disk = new LyingDisk()
      const { outbox } = await opened(disk, 5 * wholeLengthMax)
      let baseText = 'a'.repeat(wholeLengthMax + 1)
      let change: BaseChange | null = null
      for (const { letter, at, isKnown, put } of steps) {
        if (letter !== null) {
          const changes = replacing(baseText.length, at, at + 1, letter)
          change = isKnown ? { from: baseText, changes: [changes] } : null
          baseText = splice(baseText, changes)
        }
        if (put === 'skipped') continue
        disk.fault = async ({ verb }) =>
          put === 'refused' && verb === 'write' ? { kind: 'fail', failure: 'full' } : null
        const pending =
          put === 'idle' ? nothingOf(id, baseText) : pendingNote(id, { baseText, sentCount: 1 })
        const putting = outbox.put(pending, change).catch(() => undefined)
        await (put === 'queued' ? null : putting)
        if (put === 'awaited') expect((await opened(disk)).pending).toEqual([pending])
      }
    }),
    cases(),
  )
})
