import { expect, test } from 'vitest'
import { eagerScanLengthMax, NoteLinks } from '../../../src-main/core/attachments/note-links.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { create, Log, noteId } from '../../logic/replicated/commands.ts'

const named = { source: '', path: 'a.png', hash: 'a'.repeat(64), size: 1, type: 'image/png' }
const file: FileRecord = { ...named, state: 'active', client: '1', at: '', changedAt: 1 }

function noteWith(body: string): Note {
  const log = new Log()
  log.apply(create({ body }))
  return log.note
}

test('a note is linked to the files it mentions, also when the first file is added later', () => {
  let files: readonly FileRecord[] = []
  const notes = [noteWith('![](a.png) ![](b.png)')]
  const links = new NoteLinks(
    () => files.length > 0,
    () => new FileNames(files),
    () => notes,
  )
  links.reset()
  expect(links.filesOf(noteId)).toEqual([])
  files = [file]
  expect(links.filesOf(noteId)).toEqual([file])
  links.onApplied(noteWith('no picture any more'))
  expect(links.filesOf(noteId)).toEqual([])
  links.onApplied(noteWith(`![](a.png)${' '.repeat(eagerScanLengthMax)}`))
  expect(links.filesOf(noteId), 'a long text has time').toEqual([])
  links.scanChanged()
  expect(links.filesOf(noteId)).toEqual([file])
  links.onPurged(noteId)
  expect(links.filesOf(noteId)).toEqual([])
})

test('notes that mention files are indexed right after a start', () => {
  const log = new Log()
  log.apply(create({ body: '![](a.png)' }))
  const links = new NoteLinks(
    () => true,
    () => new FileNames([file]),
    () => [log.note],
  )
  links.reset()
  expect([...links.noteIds()]).toEqual([noteId])
})

test('a note is listed if the first file is found only after the notes, as a pending one is at a start', () => {
  let files: readonly FileRecord[] = []
  const links = new NoteLinks(
    () => files.length > 0,
    () => new FileNames(files),
    () => [noteWith('![](a.png)')],
  )
  links.reset()
  expect([...links.noteIds()]).toEqual([])
  files = [file]
  expect([...links.noteIds()]).toEqual([noteId])
})
