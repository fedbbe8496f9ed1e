import { expect, test } from 'vitest'
import { TaskList, type TaskPorts } from '../../../src-main/features/tasks/task-list.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'

test('the tasks of archived notes are listed unless the request leaves them out', async () => {
  const fields = { notebook: null, tags: [], pending: 0, index: 1, createdAt: '' }
  const ports: TaskPorts = {
    candidates: async () => ['archived', 'current'],
    note: (id) => ({ ...fields, id, title: id, archived: id === 'archived' }) as NoteSummary,
    tasks: async () => null,
    text: async (id) => `- [ ] ${id}`,
    pause: () => null,
  }
  const list = new TaskList()
  expect(await list.page(ports, { by: 'note', limit: 9 })).toMatchObject({ total: 2 })
  expect(await list.page(ports, { by: 'note', limit: 9, withoutArchived: true })).toMatchObject({
    tasks: [{ text: 'current' }],
    total: 1,
  })
})
