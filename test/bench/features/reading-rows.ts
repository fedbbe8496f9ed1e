/** The features that change nothing. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { firstFolder } from './copies.ts'
import { pages } from './pages.ts'
import type { Row } from './row.ts'

export const baseView = `filters:
  and:
    - file.inFolder("${firstFolder}")
views:
  - type: table
    name: Notes
    order: [file.name, aliases, permalink]
    limit: 50
`
const dataview = `TABLE file.inlinks FROM "${firstFolder}" SORT file.name LIMIT 50`
const all = { kind: 'all' }
const dataNotes = true
const someDays = Array.from({ length: 28 }, (_, at) => `2026-02-${String(at + 1).padStart(2, '0')}`)

function searching(query: (title: string) => string, option?: 'regex' | 'files'): Row {
  const flag = option === undefined ? {} : { [option]: true }
  return {
    feature: '',
    call: (call, { hub }) =>
      call('notes/search', { query: query(hub.title), within: all, limit: 50, ...flag }),
    api: (api, { hub }) =>
      api(
        `GET /v1/search?${new URLSearchParams({ query: query(hub.title), limit: '50', ...flag })}`,
      ),
    command: (quire, { hub }) =>
      quire('search', query(hub.title), '--limit', '50', ...(option ? [`--${option}`] : [])),
    ...(option === undefined && {
      assistant: (tool, { hub }) => tool('search_notes', { query: query(hub.title) }),
    }),
  }
}

function querying(feature: string, language: string, source: string): Row {
  return {
    feature,
    call: (call) => call('views/query', { source, language, offset: 0, limit: 50 }),
    api: (api) => api('POST /v1/views/query', { source, language }),
    command: (quire, { dir }) => {
      writeFileSync(join(dir, 'query'), source)
      return quire('view', join(dir, 'query'), '--language', language)
    },
    assistant: (tool) => tool('run_query', { query: source, language }),
  }
}

const view: Row = {
  ...querying('a view', 'base', baseView),
  page: pages.view,
  command: (quire, { view }) => quire('view', view.title),
  assistant: (tool, { view }) => tool('run_view', { note: view.title }),
}

const backlinks: Row = {
  feature: 'backlinks',
  page: pages.backlinks,
  call: (call, { hub: { id } }) => call('links/backlinks', { id, limit: 50 }),
  api: (api, { hub }) => api(`GET /v1/notes/${hub.id}/links`),
  assistant: (tool, { hub }) => tool('list_backlinks', { note: hub.title }),
}

const past: Row = {
  feature: 'go back in time',
  isNotOnPhone: true,
  page: pages.past,
  call: async (call, { at }) => {
    await call('past/pending-since')
    const { index } = await call('past/moment', { at })
    return call('past/first', { index })
  },
  api: (api, { at }) => api(`GET /v1/notes?limit=50&at=${at}`),
}

export const readingRows: readonly Row[] = [
  {
    feature: 'the list',
    page: pages.open,
    call: (call) => call('notes/first'),
    api: (api) => api('GET /v1/notes?limit=50'),
    command: (quire) => quire('list', '--limit', '50'),
    assistant: (tool) => tool('list_notes'),
  },
  {
    feature: 'the list of a notebook',
    api: (api) => api(`GET /v1/notes?limit=50&notebook=${firstFolder}`),
    command: (quire) => quire('list', '--limit', '50', '--notebook', firstFolder),
    assistant: (tool) => tool('list_notes', { notebook: firstFolder }),
  },
  {
    feature: 'a note',
    page: pages.switchNote,
    call: async (call, { hub: { id } }) => {
      await call('notes/open', { id })
      await call('links/shared-name', { id })
      await call('notes/close', { id })
    },
    api: (api, { hub }) => api(`GET /v1/notes/${hub.id}`),
    command: (quire, { hub }) => quire('show', hub.title),
    assistant: (tool, { hub }) => tool('read_note', { note: hub.title }),
  },
  {
    feature: 'a note by its name',
    page: pages.switcher,
    call: (call, { hub }) => call('links/names', { query: hub.title.slice(0, 4), limit: 20 }),
    api: (api, { hub }) => api(`GET /v1/lookup?name=${hub.title}`),
  },
  { feature: 'aliases', call: (call) => call('links/aliases') },
  { feature: 'canvases and bases', call: (call) => call('files/openable', { dataNotes }) },
  {
    feature: 'notebooks',
    api: (api) => api('GET /v1/notebooks'),
    assistant: (tool) => tool('list_notebooks'),
  },
  {
    feature: 'tags',
    call: (call) => call('links/tags'),
    api: (api) => api('GET /v1/tags'),
    assistant: (tool) => tool('list_tags'),
  },
  { ...searching((title) => title), feature: 'search', page: pages.search },
  { ...searching((title) => `"the ${title}"`), feature: 'search for a phrase' },
  { ...searching(() => 'quixo\\w+ zebra', 'regex'), feature: 'search for a pattern' },
  { ...searching((title) => title, 'files'), feature: 'search in files' },
  {
    ...searching((title) => `${title}qz`),
    feature: 'search with a typo',
    call: (call, { hub }) => call('notes/suggest', { query: `${hub.title}qz`, within: all }),
  },
  backlinks,
  {
    feature: 'links',
    call: (call, { scratch, hub }) =>
      call('links/resolve', { from: scratch.id, links: [{ form: 'wiki', name: hub.title }] }),
    assistant: (tool, { hub }) => tool('list_links', { note: hub.title }),
  },
  {
    feature: 'unlinked mentions',
    call: (call, { hub: { id } }) => call('links/mentions', { id, limit: 50 }),
  },
  {
    feature: 'the graph of a note',
    page: pages.localGraph,
    call: (call, { hub: { id } }) => call('links/graph', { id, depth: 1 }),
  },
  {
    feature: 'the whole graph',
    page: pages.graph,
    call: (call) => call('links/graph', { id: null, depth: 1 }),
  },
  { feature: 'property names', call: (call) => call('links/property-names') },
  {
    feature: 'property values',
    call: (call) => call('links/property-values', { name: 'aliases', except: null }),
  },
  {
    feature: 'tasks',
    page: pages.tasks,
    call: (call) => call('tasks/list', { by: 'due', limit: 100 }),
    api: (api) => api('GET /v1/tasks?limit=100'),
    command: (quire) => quire('tasks', '--limit', '100'),
    assistant: (tool) => tool('list_tasks'),
  },
  {
    feature: 'done tasks',
    isNew: true,
    call: (call) => call('tasks/done', { words: '', notebook: '', tag: '' }),
  },
  view,
  querying('a Dataview query', 'dataview', dataview),
  querying('a task query', 'tasks', 'not done\nlimit 50'),
  {
    feature: 'an inline query',
    call: (call, { hub }) => {
      const request = { source: 'this.file.name', language: 'inline', this: { note: hub.id } }
      return call('views/query', { ...request, offset: 0, limit: 1 })
    },
  },
  {
    feature: 'the properties of a view',
    call: (call) => call('views/properties', { source: baseView }),
  },
  { feature: 'a new row of a view', call: (call) => call('views/draft', { source: baseView }) },
  { feature: 'the calendar', call: (call) => call('daily/noted', { days: someDays }) },
  {
    feature: 'the previous daily note',
    call: (call) => call('daily/neighbor', { from: null, today: '2026-02-14', side: 'before' }),
  },
  {
    feature: 'history',
    page: pages.history,
    call: async (call, { hub: { id } }) => {
      const { versions } = await call('notes/history', { id, cursor: null })
      return call('notes/version', { id, rev: versions[0].rev })
    },
    api: async (api, { hub }) => {
      const { versions } = await api(`GET /v1/notes/${hub.id}/history`)
      return api(`GET /v1/notes/${hub.id}/history/${versions[0].rev}`)
    },
  },
  {
    feature: 'where a text came from',
    call: (call, { scratch: { id } }) => call('history/origins', { id, from: 0, text: 'Errands' }),
  },
  {
    feature: 'conflicts',
    call: (call, { hub: { id } }) => call('notes/reviews', { id }),
    api: (api, { hub }) => api(`GET /v1/notes/${hub.id}/receipts`),
  },
  { feature: 'deleted text', api: (api) => api('GET /v1/history/search?query=quixotic') },
  { feature: 'moments to go back to', call: (call) => call('past/bursts') },
  past,
  {
    feature: 'a note in the past',
    call: (call, { index, hub: { id } }) => call('past/note', { index, id }),
    api: (api, { at, hub }) => api(`GET /v1/notes/${hub.id}?at=${at}`),
  },
  {
    feature: 'search in the past',
    call: (call, { index, hub }) => call('past/search', { index, query: hub.title }),
    api: (api, { at, hub }) => api(`GET /v1/notes?limit=50&at=${at}&query=${hub.title}`),
  },
  {
    feature: 'changes since a moment',
    isNew: true,
    call: async (call, { index }) => {
      await call('past/changes', { index, scope: all })
      await call('past/file-changes', { index, scope: all })
    },
  },
  {
    feature: 'attachments',
    page: pages.attachments,
    call: (call) => call('files/list'),
    api: (api) => api('GET /v1/files'),
  },
  {
    feature: 'the attachments of a note',
    call: (call, { hub }) => call('files/thumbnails', { ids: [hub.id] }),
    api: (api, { hub }) => api(`GET /v1/files?note=${hub.id}`),
  },
  {
    feature: 'unused attachments',
    call: (call) => call('files/past'),
    api: (api) => api('GET /v1/files?unused=true'),
  },
  {
    feature: 'an attachment',
    call: (call, { file }) => call('files/info', { path: file }),
    api: (api, { file }) => api(`GET /v1/files/${file}`),
  },
  {
    feature: 'an attachment by its name',
    call: (call, { hub }) => call('files/names', { query: 'ic', from: hub.id }),
  },
  { feature: 'quotes of a file', call: (call, { file }) => call('files/quotes', { path: file }) },
  {
    feature: 'export a note',
    call: (call, { hub }) => call('files/missing', { ids: [hub.id] }),
    api: (api, { hub }) => api('POST /v1/export', { ids: [hub.id] }),
  },
  {
    feature: 'preview a move to a collection',
    call: (call, { hub }) => call('moves/preview', { ids: [hub.id], isCopy: false }),
  },
  {
    feature: 'status',
    call: (call) => call('status/get'),
    api: (api) => api('GET /v1/status'),
    command: (quire) => quire('status'),
  },
  { feature: 'metrics', api: (api) => api('GET /v1/metrics') },
  {
    feature: 'activity',
    call: (call) => call('activity/list', { limit: 100 }),
    api: (api) => api('GET /v1/activity'),
    command: (quire) => quire('activity'),
  },
  {
    feature: 'text in pictures',
    call: (call) => call('pictures/status'),
    api: (api) => api('GET /v1/picture-text'),
    command: (quire) => quire('pictures'),
  },
  {
    feature: 'deleted data',
    call: (call) => call('deleted-data/status'),
    api: (api) => api('GET /v1/deleted-data'),
    command: (quire) => quire('erase-deleted', '--check'),
  },
  { feature: 'export as Word', isNew: true, isNotOnPhone: true, page: pages.word },
  { feature: 'a website of the first copy', isNew: true, isNotOnPhone: true, page: pages.website },
]

export const rowsAfterStart: readonly Row[] = [
  { ...searching((title) => title), feature: 'search' },
  backlinks,
  view,
  past,
].map(({ feature, call }) => ({
  feature: `${feature}, after a start`,
  isOnce: true,
  isAfterStart: true,
  call,
}))
