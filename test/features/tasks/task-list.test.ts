import { expect, test } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { type TaskPorts, taskPageOf } from '../../../src-main/features/tasks/task-list.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'

test('the tasks of archived notes are listed unless the request leaves them out', async () => {
  const fields = { notebook: null, tags: [], pending: 0, index: 1, createdAt: '' }
  const ports: TaskPorts = {
    candidates: { ids: ['archived', 'current'], otherTasks: 0, cutNotes: [] },
    note: (id) => ({ ...fields, id, title: id, archived: id === 'archived' }) as NoteSummary,
    tasks: async (id) => openTasksOf(`- [ ] ${id}`),
    pause: () => null,
  }
  expect(await taskPageOf(ports, { by: 'note', limit: 9 })).toMatchObject({ total: 2 })
  expect(await taskPageOf(ports, { by: 'note', limit: 9, withoutArchived: true })).toMatchObject({
    tasks: [{ text: 'current' }],
    total: 1,
  })
})

test('tasks are sorted by their times within a day, and can be limited to days or to reminders', async () => {
  const dues = ['05-02', '05-01', '05-01 14:00', '05-01 9:30', '04-30', '05-03 08:00']
  const ports: TaskPorts = {
    candidates: { ids: ['week'], otherTasks: 0, cutNotes: [] },
    note: (id) => ({ id, notebook: null, pending: 0, index: 1, createdAt: '' }) as NoteSummary,
    tasks: async () =>
      openTasksOf(`- [ ] none\n${dues.map((due) => `- [ ] ${due} due: 2027-${due}`).join('\n')}`),
    pause: () => null,
  }
  const listed = async (request: object) =>
    (await taskPageOf(ports, { by: 'due', limit: 9, ...request })).tasks.map(({ text }) => text)
  expect(await listed({ days: { first: '2027-05-01', last: '2027-05-02' } })).toEqual([
    '05-01 9:30',
    '05-01 14:00',
    '05-01',
    '05-02',
  ])
  expect(await listed({ remindsOnly: true })).toEqual(['05-01 9:30', '05-01 14:00', '05-03 08:00'])
})

test('only the agenda places a task on its scheduled day, or on the day to which it is postponed', async () => {
  const ports: TaskPorts = {
    candidates: { ids: ['week'], otherTasks: 0, cutNotes: [] },
    note: (id) => ({ id, notebook: null, pending: 0, index: 1, createdAt: '' }) as NoteSummary,
    tasks: async () =>
      openTasksOf(`- [ ] Pills 💤 2027-05-03 09:00 ⏰ 09:00 🔁 every day 📅 2027-05-01
- [ ] Rent ⏳ 2027-04-01 📅 2027-05-02
- [ ] Sow ⏳ 2027-05-01`),
    pause: () => null,
  }
  const listed = async (request: object) =>
    (await taskPageOf(ports, { by: 'due', limit: 9, ...request })).tasks.map(({ words }) => words)
  const days = { first: '2027-05-01', last: '2027-05-01' }
  expect(await listed({})).toEqual(['Pills', 'Rent', 'Sow'])
  expect(await listed({ days })).toEqual(['Pills'])
  expect(await listed({ agenda: true })).toEqual(['Sow', 'Rent', 'Pills'])
  expect(await listed({ agenda: true, days })).toEqual(['Sow'])
})
