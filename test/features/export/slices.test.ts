import { buffer } from 'node:stream/consumers'
import { setImmediate as turn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { ExportedFiles } from '../../../src-main/core/attachments/exported-files.ts'
import {
  exportedNotes,
  type NoteAccess,
  outlinesOf,
  parsedHereLengthMax,
} from '../../../src-main/core/note-files/note-outlines.ts'
import { zipOfNotes } from '../../../src-main/features/export/write-zip.ts'
import { pendingCreation } from '../../../src-main/logic/edits/creation.ts'
import { noOffload, type Offload } from '../../../src-main/logic/scheduling/offload.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { exampleNote } from '../../core/note-files/example-notes.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const pond = { source: '', path: 'pond.png', state: 'active', hash: 'a', at: '' } as FileRecord
const files: ExportedFiles = {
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

test.each([
  [parsedHereLengthMax, 0],
  [parsedHereLengthMax + 1, 2],
])(
  'a text of %i characters goes to another thread %i times, for the same zip',
  async (length, times) => {
    const { id, createdAt } = exampleNote(1)
    const body = '# Plan: May\n\n[[Plan: May]] ![](pond.png)\n\n'.padEnd(length, 'Feed the fish. ')
    const head = { noteId: id, client: '1', seq: 1, at: createdAt }
    const content = { title: null, body, tags: [], fields: {}, origin: null, createdAt }
    const creation = pendingCreation({ kind: 'note.create', ...head, ...content })
    const source: NoteAccess = {
      ids: () => [id],
      note: () => undefined,
      pending: () => creation,
      whole: () => expect.unreachable(),
    }
    let runs = 0
    const offload: Offload = {
      ...noOffload,
      run: async (work, ...args) => {
        runs++
        return structuredClone(work(...args))
      },
    }
    const { outlines, whole } = await outlinesOf(source, [pond], new ManualClock(), offload)
    const zip = await buffer(zipOfNotes(outlines, files, whole))
    expect(runs).toBe(times)
    expect(zip).toEqual(await buffer(zipOfNotes(exportedNotes(source), files)))
  },
)

test('an attachment that cannot be read fails the export', async () => {
  async function* stream(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('water')
    throw new Error('a bad sector')
  }
  await expect(buffer(zipOfNotes([exampleNote(1)], { ...files, stream }))).rejects.toThrow('sector')
})
