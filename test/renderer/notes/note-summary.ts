import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'

export function note(id: string, part: Partial<NoteSummary> = {}): NoteSummary {
  return {
    id,
    title: id,
    titleDerived: true,
    preview: '',
    rev: 1,
    index: 1,
    tags: [],
    trashed: false,
    ...fieldsWithDefaults({}),
    createdAt: '2026-01-01T00:00:00.000Z',
    updatedAt: '2026-01-01T00:00:00.000Z',
    pending: 0,
    reviews: 0,
    durability: { state: 'all', holders: 3, members: 3 },
    ...part,
  }
}
