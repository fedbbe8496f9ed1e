import type { ExportedNote } from '../../../src-main/core/note-files/export-paths.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { originAt } from '../../logic/replicated/commands.ts'

export function exampleNote(number: number, parts: Partial<ExportedNote> = {}): ExportedNote {
  const time = `2026-01-01T00:00:${String(number % 60).padStart(2, '0')}.000Z`
  const id = String(number).padStart(32, '0')
  return {
    id,
    title: null,
    body: `# Note ${number}`,
    rev: 1,
    tags: [],
    ...fieldsWithDefaults({}),
    origin: null,
    createdAt: time,
    updatedAt: time,
    ...parts,
  }
}

export function from(path: string, bom = false): Pick<ExportedNote, 'origin' | 'notebook'> {
  return { origin: originAt(path, bom), notebook: notebookOfPath(path) }
}
