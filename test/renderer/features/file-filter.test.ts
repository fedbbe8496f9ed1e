import { expect, test } from 'vitest'
import { filterFiles, sortFiles } from '../../../src-renderer/features/attachments/file-filter.ts'
import type { FileFilter } from '../../../src-renderer/notes/attachment-filter.ts'
import type { ListedFile } from '../../../src-shared/ipc/files.ts'

const files = [
  { path: 'z/scan 10.png', type: 'image/png', size: 5, notes: ['Soup'] },
  { path: 'z/scan 2.pdf', type: 'application/pdf', size: 1, notes: [] },
  { path: 'Cafe\u0301.png', type: 'image/png', size: 9, notes: [] },
  { path: 'old.png', type: 'image/png', size: 2, notes: [], isTrashed: true },
].map((file) => ({ isTrashed: false, ...file })) as unknown as ListedFile[]

const sizes = (list: readonly ListedFile[]) => list.map(({ size }) => size)

test('a canvas or a base that nothing links to is not unused, since it is opened by itself', () => {
  const loose = ['Plan.canvas', 'Books.BASE', 'notes.txt'].map((path) => ({ ...files[1], path }))
  const unused = filterFiles(loose, { choice: 'unused', query: '' }, String)
  expect(unused.map(({ path }) => path)).toEqual(['notes.txt'])
})

test.each<[FileFilter['choice'], string, number[]]>([
  ['all', '', [5, 1, 9]],
  ['pictures', '', [5, 9]],
  ['pdfs', '', [1]],
  ['unused', '', [1, 9]],
  ['trash', '', [2]],
  ['all', ' CAFÉ ', [9]],
  ['all', 'soup', [5]],
  ['unused', 'scan', [1]],
  ['all', 'z/', []],
])('the filter %s with “%s”', (choice, query, expected) => {
  expect(sizes(filterFiles(files, { choice, query }, String))).toEqual(expected)
})

test('PDFs are not listed under other files, and unsearchable ones are listed separately', () => {
  const mixed = [
    { path: 'a.zip', type: 'application/zip' },
    { path: 'b.pdf', search: { state: 'searchable' } },
    { path: 'c.pdf', search: { state: 'pending' } },
    { path: 'd.PDF', type: 'text/html', search: { state: 'not-searchable', reason: 'damaged' } },
    { path: 'e.pdf', search: { state: 'partial', reason: 'too-large' } },
  ].map((file, size) => ({ type: 'application/pdf', isTrashed: false, size, ...file }))
  const chosen = (choice: FileFilter['choice']) =>
    sizes(filterFiles(mixed as ListedFile[], { choice, query: '' }, String))
  expect([chosen('others'), chosen('pdfs'), chosen('unsearchable')]).toEqual([
    [0],
    [1, 2, 3, 4],
    [3, 4],
  ])
})

test('files sort by size, or by name with numbers in their order', () => {
  expect(sizes(sortFiles(files, 'size'))).toEqual([9, 5, 2, 1])
  expect(sizes(sortFiles(files, 'name'))).toEqual([9, 2, 1, 5])
})
