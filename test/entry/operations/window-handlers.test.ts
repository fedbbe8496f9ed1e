import { afterEach, expect, test } from 'vitest'
import { operations } from '../../../src-main/entry/operations/operations.ts'
import { MalformedRequest } from '../../../src-main/entry/operations/run-call.ts'
import { type Handlers, handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import type { CallName } from '../../../src-shared/ipc/calls.ts'
import { searchLimitMax, summariesPerRequestMax } from '../../../src-shared/ipc/contract.ts'
import {
  bodyBytesMax,
  codeLengthMax,
  notesPerRequestMax,
  stepsPerPushMax,
} from '../../../src-shared/ipc/schemas.ts'
import { queryLengthMax } from '../../../src-shared/notes/query.ts'
import { tagLengthMax, titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Household, until } from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function opened(): Promise<Handlers> {
  return handlers(await house.start('Laptop'))
}

const noteId = 'ab'.repeat(16)

test('every call of the contract has a handler', async () => {
  expect(Object.keys(await opened()).sort()).toEqual(
    operations.flatMap((row) => ('call' in row ? row.call.name : [])).sort(),
  )
})

test('the list in parts is the whole list, without unknown notes', async () => {
  const calls = await opened()
  for (const year of [2021, 2023, 2022])
    await calls['notes/create']({ body: 'one', updatedAt: `${year}-01-01T00:00:00.000Z` }, 'w')
  const ids = await calls['notes/ids'](null, 'w')
  expect(ids).toEqual((await calls['notes/list'](null, 'w')).map(({ id }) => id))
  const unknown = Array(summariesPerRequestMax - ids.length).fill(noteId)
  const summaries = await calls['notes/summaries']({ ids: [...ids, ...unknown] }, 'w')
  expect(summaries.map(({ updatedAt }) => updatedAt.slice(0, 4))).toEqual(['2023', '2022', '2021'])
})

test('a window creates a note, types in it and finds it again', async () => {
  const calls = await opened()
  const created = await calls['notes/create']({ body: 'one' }, 'w')
  if (!created.ok) throw new Error(created.error.message)
  const { id } = created.value
  const open = await calls['notes/open']({ id }, 'w')
  if (!open.ok) throw new Error(open.error.message)
  const { version } = open.value
  const step = { author: 'w1', changes: [3, [0, ' two']] }
  const pushed = await calls['notes/push']({ id, version, steps: [step] }, 'w')
  expect(pushed).toEqual({ ok: true, value: { version: version + 1 } })
  const late = await calls['notes/push']({ id, version, steps: [step] }, 'w')
  expect(late).toMatchObject({
    ok: false,
    error: { kind: 'behind', missed: { id, version, steps: [step] } },
  })
  const within = { kind: 'all' }
  expect(await calls['notes/search']({ query: 'TWO', within, limit: 5 }, 'w')).toMatchObject({
    hits: [{ id, excerpt: '' }],
    total: 1,
  })
  const inTrash = { query: 'two', within: { kind: 'trash' }, limit: 5 }
  expect(await calls['notes/search'](inTrash, 'w')).toMatchObject({ total: 0, elsewhere: 1 })
  const list = await until('it is committed', async () => {
    const notes = await calls['notes/list'](null, 'w')
    return notes[0]?.pending === 0 ? notes : null
  })
  expect(list).toMatchObject([{ id, title: 'one two' }])
  expect(await calls['notes/close']({ id }, 'w')).toBeNull()
})

test('invalid parameters return an error value from calls that have an error result', async () => {
  const calls = await opened()
  const bad: [CallName, unknown][] = [
    ['notes/open', null],
    ['notes/open', { id: 'x' }],
    ['notes/open', { id: noteId, more: 1 }],
    ['notes/create', { title: 'x'.repeat(titleLengthMax + 1) }],
    ['notes/create', { body: 7 }],
    ['notes/create', { body: 'x'.repeat(bodyBytesMax + 1) }],
    ['notes/edit', { id: noteId, tags: ['x'.repeat(1_000)] }],
    ['notes/edit', { id: noteId, notebook: 'a//b' }],
    ['notes/trash', { ids: Array.from({ length: notesPerRequestMax + 1 }, () => noteId) }],
    ['notes/push', { id: noteId, version: -1, steps: [] }],
    ['notes/push', { id: noteId, version: 0, steps: [{ author: '', changes: [] }] }],
    ['notes/push', { id: noteId, version: 0, steps: [{ author: 'w', changes: ['x'] }] }],
    ['notes/push', { id: noteId, version: 0, steps: [{ author: 'w', changes: [[0, 1]] }] }],
    ['files/add', { run: '1', note: noteId, name: 'a', from: 0, bytes: '!', isLast: true }],
    ['devices/add', { address: 'a', code: '1'.repeat(codeLengthMax + 1), bring: false }],
    ['devices/rename', { id: 'nobody', name: 'x' }],
    ['devices/rename', { id: '12', name: '  ' }],
    ['devices/remove', {}],
  ]
  for (const [name, request] of bad) {
    expect([name, await calls[name](request, 'w')]).toMatchObject([
      name,
      { ok: false, error: { kind: 'malformed' } },
    ])
  }
})

test('invalid parameters reject calls that have no error result', async () => {
  const calls = await opened()
  const bad: [CallName, unknown][] = [
    ['status/get', {}],
    ['notes/list', 1],
    ['notes/summaries', { ids: Array(summariesPerRequestMax + 1).fill(noteId) }],
    ['notes/close', { id: 1 }],
    ['notes/pull', { id: noteId, version: 1.5 }],
    ['notes/search', { query: 'x'.repeat(queryLengthMax + 1), limit: 1 }],
    ['notes/search', { query: 'x', limit: searchLimitMax + 1 }],
    ['devices/consequences', { id: '0' }],
  ]
  for (const [name, request] of bad)
    await expect(calls[name](request, 'w')).rejects.toThrow(MalformedRequest)
})

test('values exactly at a limit are accepted', async () => {
  const calls = await opened()
  const title = await calls['notes/create']({ title: 'x'.repeat(titleLengthMax) }, 'w')
  expect(title.ok).toBe(true)
  const steps = Array.from({ length: stepsPerPushMax }, () => ({ author: 'w', changes: [] }))
  const push = await calls['notes/push']({ id: noteId, version: 0, steps }, 'w')
  expect(push).toMatchObject({ ok: false, error: { kind: 'not-found' } })
  const within = { kind: 'tag', tag: 'x'.repeat(tagLengthMax) }
  const query = { query: 'x'.repeat(queryLengthMax), within, limit: searchLimitMax }
  expect(await calls['notes/search'](query, 'w')).toMatchObject({ hits: [], total: 0 })
})

test('a request for an unknown note returns an error message', async () => {
  const calls = await opened()
  for (const name of ['notes/trash', 'notes/restore', 'notes/purge'] as const) {
    expect(await calls[name]({ ids: [noteId] }, 'w')).toMatchObject({
      ok: false,
      error: {
        kind: 'not-found',
        message: 'This note doesn’t exist.',
        messageI18n: { code: 'note.not-found', params: {}, text: 'This note doesn’t exist.' },
      },
    })
  }
})
