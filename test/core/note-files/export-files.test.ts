import { expect, test } from 'vitest'
import { exportFiles } from '../../../src-main/core/note-files/export-files.ts'
import type { ExportedNote } from '../../../src-main/core/note-files/export-paths.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'

test('an exported file never collides with a folder or the manifest, and is never placed below a file', () => {
  const note = { body: '', origin: null } as ExportedNote
  const expected = ['a', 'a/b.png', 'quire.json', 'work']
  const records = expected.map((path) => ({ source: '', path, state: 'active' }) as FileRecord)
  const paths = exportFiles([{ path: 'Work/n.md', note }], records).map(({ path }) => path)
  expect(paths).toEqual(['2/a/b.png', '2/quire.json', '2/work', 'a'])
})
