import { buffer } from 'node:stream/consumers'
import { setImmediate as turn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { FilesOut } from '../../../src-main/core/attachments/exported-files.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { exampleNote } from '../../core/note-files/example-notes.ts'

const pond = { source: '', path: 'pond.png', state: 'active', hash: 'a', at: '' } as FileRecord
const files: FilesOut = {
  records: [pond],
  isHere: async () => true,
  async *stream() {
    yield Buffer.from('water lilies')
  },
}

test('an export can pause after any note, in every phase, and then writes the same zip', async () => {
  const read = new Set<number>()
  const notes = Array.from({ length: 24 }, (_, at) => {
    const note = exampleNote(at, { body: `# Plan: ${at % 7}\n\n[[Plan: 3]] ![](pond.png)` })
    return Object.defineProperty(note, 'origin', {
      get: () => {
        read.add(at)
        return null
      },
    })
  })
  const atOnce = await buffer(zipOfNotes(notes, files))
  read.clear()
  let readMax = 0
  const pause = (): Promise<void> => {
    readMax = Math.max(readMax, read.size)
    read.clear()
    return turn()
  }
  expect(await buffer(zipOfNotes(notes, files, undefined, pause))).toEqual(atOnce)
  expect(readMax).toBeGreaterThan(0)
  expect(readMax).toBeLessThanOrEqual(2)
})
