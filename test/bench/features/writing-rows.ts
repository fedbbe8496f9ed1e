/** The features that change notes. Each cell can be repeated. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Answer, Row } from './row.ts'

const article = (n: number) =>
  `<title>Rye ${n}</title><article>${'<p>The second loaf rose more slowly than the first.</p>'.repeat(50)}</article>`
const errandIn = ({ tasks }: Answer, id: string) =>
  tasks.find(({ noteId }: Answer) => noteId === id).key
const status = (n: number) => ({ name: 'status', change: { kind: 'set', value: `step ${n}` } })

function written(dir: string, name: string, text: string): string {
  writeFileSync(join(dir, name), text)
  return join(dir, name)
}

export const writingRows: readonly Row[] = [
  {
    feature: 'a new note',
    call: (call, { n }) => call('notes/create', { body: `# Idea ${n}` }),
    api: (api, { n }) => api('POST /v1/notes', { body: `# Idea ${n}` }),
    command: (quire, { n }) => quire('add', `Idea ${n}`),
    assistant: (tool, { n }) => tool('create_note', { text: `# Idea ${n}` }),
  },
  {
    feature: 'add to a note',
    call: (call, { scratch: { id }, n }) => call('tasks/add', { id, line: `- [ ] Errand ${n}` }),
    api: (api, { scratch, n }) =>
      api(`POST /v1/notes/${scratch.id}/append`, { text: `- [ ] Errand ${n}` }),
    command: (quire, { scratch, n }) => quire('append', scratch.title, `Errand ${n}`),
    assistant: (tool, { scratch, n }) =>
      tool('append_to_note', { note: scratch.title, text: `- [ ] Errand ${n}` }),
  },
  {
    feature: 'edit a note',
    call: async (call, { scratch: { id } }, begin) => {
      const { text, version } = await call('notes/open', { id })
      begin()
      await call('notes/push', {
        id,
        version,
        steps: [{ author: 'bench', changes: [text.length, [0, 'a']] }],
      })
    },
    api: (api, { scratch, n }) =>
      api(`POST /v1/notes/${scratch.id}/replace`, { find: 'Errands', replace: `Errands ${n}` }),
    assistant: (tool, { scratch, n }) =>
      tool('edit_note', { note: scratch.title, find: 'Errands', replace: `Errands ${n}` }),
  },
  {
    feature: 'the daily note',
    call: (call) => call('daily/open', {}),
    api: (api) => api('POST /v1/daily', {}),
    command: (quire, { n }) => quire('today', `Thought ${n}`),
    assistant: (tool) => tool('daily_note'),
  },
  {
    feature: 'check a task',
    call: async (call, { scratch: { id } }, begin) => {
      const key = errandIn(await call('tasks/list', { by: 'note', limit: 100 }), id)
      begin()
      await call('tasks/tick', { id, key, done: true })
    },
    api: async (api, { scratch: { id } }, begin) => {
      const key = errandIn(await api('GET /v1/tasks'), id)
      begin()
      await api(`PATCH /v1/notes/${id}/tasks/${key}`, { done: true })
    },
    assistant: async (tool, { scratch }, begin) => {
      const listed = await tool('list_tasks', { note: scratch.id })
      const task = /"task":"([^"]+)/.exec(listed)[1]
      begin()
      await tool('check_task', { note: scratch.title, task })
    },
  },
  {
    feature: 'set a property',
    call: (call, { scratch: { id }, n }) => call('notes/set-property', { id, ...status(n) }),
    api: (api, { scratch, n }) => api(`POST /v1/notes/${scratch.id}/properties`, status(n)),
    assistant: (tool, { scratch, n }) =>
      tool('set_property', { note: scratch.title, name: 'status', value: `step ${n}` }),
  },
  {
    feature: 'tag a note',
    call: (call, { scratch: { id }, n }) =>
      call('notes/edit', { id, tags: { add: [`step${n}`], remove: [] } }),
    api: (api, { scratch, n }) => api(`POST /v1/notes/${scratch.id}/tags`, { add: [`step${n}`] }),
    assistant: (tool, { scratch, n }) =>
      tool('edit_tags', { note: scratch.title, add: [`step${n}`] }),
  },
  {
    feature: 'move a note',
    call: (call, { scratch: { id }, n }) => call('notes/edit', { id, notebook: `Box ${n}` }),
    api: (api, { scratch, n }) => api(`PATCH /v1/notes/${scratch.id}`, { notebook: `Box ${n}` }),
    assistant: (tool, { scratch, n }) =>
      tool('move_note', { note: scratch.title, notebook: `Box ${n}` }),
  },
  {
    feature: 'trash and restore',
    call: async (call, { scratch }) => {
      await call('notes/trash', { ids: [scratch.id] })
      await call('notes/restore', { ids: [scratch.id] })
    },
    api: async (api, { scratch }) => {
      await api(`DELETE /v1/notes/${scratch.id}`)
      await api(`POST /v1/notes/${scratch.id}/restore`)
    },
    assistant: async (tool, { scratch }) => {
      await tool('trash_note', { note: scratch.title })
      await tool('restore_note', { note: scratch.title })
    },
  },
  {
    feature: 'rename a linked note',
    call: (call, { renamed, n }) => call('links/rename', { id: renamed, name: `Name ${n}` }),
    api: (api, { renamed, n }) => api(`POST /v1/notes/${renamed}/rename`, { name: `Name ${n}` }),
    assistant: (tool, { renamed, n }) => tool('rename_note', { note: renamed, title: `Name ${n}` }),
  },
  ...(['notebook', 'tag'] as const).map((what): Row => {
    const note = (n: number) => ({ body: `Kept ${n}`, notebook: `old${n}`, tags: [`old${n}`] })
    const names = (n: number) => ({ from: `old${n}`, to: `new${n}` })
    return {
      feature: `rename a ${what}`,
      call: async (call, { n }, begin) => {
        await call('notes/create', note(n))
        begin()
        await call('names/rename', { what, ...names(n) })
      },
      api: async (api, { n }, begin) => {
        await api('POST /v1/notes', note(n))
        begin()
        await api(`POST /v1/${what}s/rename`, names(n))
      },
    }
  }),
  {
    feature: 'rename a heading',
    call: async (call, { n }, begin) => {
      const { id } = await call('notes/create', { body: `# Recipe ${n}\n\n## Method` })
      begin()
      await call('links/rename-heading', {
        id,
        heading: { words: 'Method', twins: 0 },
        words: 'Steps',
      })
    },
  },
  {
    feature: 'extract and merge',
    call: async (call, { scratch, n }, begin) => {
      const { id } = await call('notes/create', { title: `Whole ${n}`, body: 'A part.' })
      begin()
      await call('links/extract', { id, from: 0, text: 'A part.', title: `Part ${n}` })
      await call('links/merge', { id, into: scratch.id })
    },
  },
  {
    feature: 'restore a version',
    call: (call, { renamed }) => call('notes/restore-version', { id: renamed, rev: 1 }),
    api: (api, { renamed }) => api(`POST /v1/notes/${renamed}/history/1/restore`),
  },
  {
    feature: 'rename an attachment, and back',
    call: async (call, { file }) => {
      await call('files/rename', { path: file, to: `Moved/${file}` })
      await call('files/rename', { path: `Moved/${file}`, to: file })
    },
    api: async (api, { file }) => {
      await api(`PATCH /v1/files/${file}`, { to: `Moved/${file}` })
      await api(`PATCH /v1/files/Moved/${file}`, { to: file })
    },
  },
  {
    feature: 'a new canvas',
    call: (call, { n }) =>
      call('files/new-text', { kind: 'canvas', name: `Plan ${n}`, text: '{}' }),
  },
  {
    feature: 'clip a saved page',
    call: (call, { n }) => call('clips/create', { html: article(n) }),
    api: (api, { n }) => api('POST /v1/clips', { html: article(n) }),
    command: (quire, { dir, n }) => quire('clip', '--html', written(dir, 'page.html', article(n))),
  },
  {
    feature: 'import one file',
    command: (quire, { dir, n }) => quire('import', written(dir, `Letter ${n}.md`, `Dear ${n}`)),
  },
  {
    feature: 'receive a note from a collection',
    api: (api, { n }) => {
      const now = new Date().toISOString()
      const note = { key: String(n).padStart(32, 'a'), title: `Moved ${n}`, titleDerived: false }
      const rest = { body: 'Here.', tags: [], links: [], createdAt: now, updatedAt: now }
      return api('POST /v1/arrivals', { notes: [{ ...note, ...rest }] })
    },
  },
  {
    feature: 'the changes of assistants',
    call: (call) => call('assistants/list'),
    api: (api) => api('GET /v1/assistants'),
  },
  {
    feature: 'delete permanently',
    call: async (call, { n }, begin) => {
      const { id } = await call('notes/create', { body: `Mistake ${n}` })
      await call('notes/trash', { ids: [id] })
      begin()
      await call('notes/purge', { ids: [id] })
    },
    api: async (api, { n }, begin) => {
      const { id } = await api('POST /v1/notes', { body: `Mistake ${n}` })
      begin()
      await api(`DELETE /v1/notes/${id}?purge=true`)
    },
  },
]
