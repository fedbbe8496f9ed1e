/** Finding deleted text on real devices, over HTTP and as a window. */

import { afterEach, expect, test, vi } from 'vitest'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { startServer } from '../../../../src-main/entry/serve/server.ts'
import {
  DeletedSearch,
  deletedMatchesMax,
} from '../../../../src-main/features/history/deleted/search.ts'
import { tracedLengthMax } from '../../../../src-shared/ipc/history-limits.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../../app/support/devices.ts'
import { notesOn, run, versionsOf } from '../../../app/support/operations.ts'
import { importLoose } from '../../import/loose-files.ts'

let household = new Household()

afterEach(async () => {
  vi.restoreAllMocks()
  await household.close()
  household = new Household()
})

async function written(device, first: string, ...bodies: string[]) {
  const { id } = applied(await device.notes.create({ body: first }, wait))
  for (const body of bodies) applied(await device.notes.putText(id, { body, baseRev: null }, wait))
  return id
}

const progressOn = (device) => run(device, 'history/search-progress', null)

async function search(device, query: string) {
  await run(device, 'history/search', { query })
  await until('the search ends', async () => (await progressOn(device)).state === 'done')
  return (await progressOn(device)).matches.map(({ noteId }) => noteId)
}

test('the route finds deleted text, rejects bad input, and stops when its client goes', async () => {
  const device = await household.start('Laptop')
  const id = await written(device, 'Café Süd\nTea', 'Café Süd\nTea\nJam', 'Tea\nJam')
  await written(device, 'Café Süd', 'Café Süd, still')
  await notesOn(device).trash(id, wait)
  const server = await startServer({
    device,
    port: 0,
    token: 'secret',
    assets: '',
    log: device.log,
    beforeResponse: () => undefined,
  })
  const get = (query: string, signal?: AbortSignal) =>
    fetch(`${server.url}/v1/history/search?${query}`, {
      headers: { authorization: 'Bearer secret' },
      signal,
    })
  try {
    const { at, deviceId } = value(await versionsOf(device).read(id, 2))
    expect(await (await get('query=cafe+sud')).json()).toEqual({
      matches: [
        {
          noteId: id,
          rev: 2,
          at,
          deviceId,
          excerpt: 'Café Süd',
          deleted: expect.objectContaining({ rev: 3 }),
        },
      ],
      hasMore: false,
      complete: true,
    })
    const longest = `query=${'a'.repeat(queryLengthMax)}`
    const most = `query=a&limit=${deletedMatchesMax}`
    for (const query of [longest, most]) expect((await get(query)).status).toBe(200)
    for (const query of ['', 'query=+', `${longest}a`, `query=a&limit=${deletedMatchesMax + 1}`])
      expect((await get(query)).status).toBe(400)

    const client = new AbortController()
    const cancel = vi.spyOn(DeletedSearch.prototype, 'cancel')
    const { history } = await device.member()
    const read = vi.spyOn(history, 'read').mockImplementationOnce(async (note) => {
      client.abort()
      await until('it is canceled', () => cancel.mock.calls.length > 0)
      return Object.getPrototypeOf(history).read.call(history, note)
    })
    await expect(get('query=cafe', client.signal)).rejects.toThrow()
    await until('the search ends', () => cancel.mock.calls.length > 1)
    expect(read).toHaveBeenCalledTimes(1)
  } finally {
    await server.close()
  }
})

test('what was deleted permanently is not found, even while that waits for the group', async () => {
  const laptop = await household.start('Laptop')
  const desktop = await household.start('Desktop')
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  const ids: string[] = []
  for (let n = 0; n < 4; n++) ids.push(await written(laptop, 'a secret', 'a'))
  const edited = await written(laptop, 'b secret')
  expect(await search(laptop, 'secret')).toHaveLength(4)
  applied(await notesOn(laptop).purge(ids[0], wait))
  applied(await versionsOf(laptop).forget(ids[1], 2, wait))
  await household.stop(desktop)
  value(await notesOn(laptop).purge(ids[2], { ms: 0 }))
  value(await versionsOf(laptop).forget(ids[3], 2, { ms: 0 }))
  expect((await progressOn(laptop)).matches).toEqual([])
  for (const id of ids)
    expect((await run(laptop, 'history/put-back', { id, query: 'secret' })).ok).toBe(false)
  // A deletion that waits for the group is found, and put back.
  value(await laptop.notes.putText(edited, { body: 'b', baseRev: null }, { ms: 0 }))
  expect(await search(laptop, 'secret')).toEqual([edited])
  expect(value(await run(laptop, 'history/put-back', { id: edited, query: 'secret' }))).toEqual({
    from: 1,
    to: 8,
  })
  expect(await search(laptop, 'secret')).toEqual([])
  laptop.windowClosed('test')
  await until('its search is gone', async () => (await progressOn(laptop)) === null)
})

test('imported text is known as such, and a selection has a limit', async () => {
  const device = await household.start('Laptop')
  const files = [{ path: 'a.md', bytes: Buffer.from('x'.repeat(tracedLengthMax + 1)) }]
  value(await importLoose(device, '', files))
  const [{ id }] = await device.notes.all()
  const text = await until('it is committed', () => textOf(device, id))
  const origins = (text: string) =>
    handlers(device)['history/origins']({ id, from: 0, text }, 'test')
  expect(value(await origins(text.slice(1)))).toMatchObject([
    { kind: 'imported', version: { rev: 1 } },
  ])
  const { versions } = value(await run(device, 'notes/history', { id, cursor: null }))
  expect(versions).toMatchObject([{ rev: 1, isImported: true }])
  expect(errorOf(await origins(text)).kind).toBe('malformed')
})
