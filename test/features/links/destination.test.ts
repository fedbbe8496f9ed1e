import { expect, test } from 'vitest'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'

test('links within an import still work after it has gone into a notebook', () => {
  const imported = (path: string, notebook: string) =>
    namesOf({
      id: path as NoteId,
      title: path,
      createdAt: '2020-01-01T00:00:00.000Z',
      fields: { notebook },
      origin: { path, bom: false, imported: { source: 'Vault', text: '', rev: 1 } },
    })
  const from = imported('Work/Plan.md', 'Old/Work')
  const to = imported('Trip/Rome.md', 'Old/Trip')
  const table = new NameTable().with([from, to])
  for (const name of ['/Trip/Rome.md', '../Trip/Rome.md', 'Trip/Rome.md', 'Rome'])
    expect(table.resolve(from, { form: 'markdown', name })?.note, name).toBe(to)
  expect(table.resolve(from, { form: 'markdown', name: '/Rome.md' })).toBeNull()
})
