/** The small case of huge-notes.test.ts: as objects, the tree of this note would not fit into the heap. */
import { expect, onTestFinished, test } from 'vitest'
import { noteTasksMax } from '../../src-shared/markdown/limits.ts'
import { quire } from '../entry/cli/support.ts'
import { connectAssistant } from '../entry/mcp/support.ts'
import { startSmallDevice } from './huge-notes.ts'

test('a note with more tasks than are listed is saved on a small heap, and the answers say so', async () => {
  const { device, call } = await startSmallDevice(128)
  const body = `- [ ] First\n${'- [x] Done\n'.repeat(noteTasksMax + 20_000)}- [ ] Last [[Plan]]`
  const { id } = await call('POST', '/v1/notes?wait=60000', { title: 'Log', body })

  expect((await call('GET', '/v1/notes')).notes).toMatchObject([{ id, cut: ['tasks'] }])
  expect((await call('GET', `/v1/notes/${id}/links`)).links).toMatchObject([{ text: '[[Plan]]' }])
  const page = await call('GET', '/v1/tasks')
  expect(page).toMatchObject({ tasks: [{ text: 'First' }], total: 1, cutNotes: [id] })

  const { stderr } = await quire(['--data-dir', device.dataDir, 'tasks'])
  expect(stderr).toContain('Only the first 50,000 tasks of the note')
  const assistant = await connectAssistant(device.dataDir)
  onTestFinished(() => assistant.close())
  expect(await assistant.call('list_tasks', {})).toMatchObject({ partlyReadNotes: [id] })
})
