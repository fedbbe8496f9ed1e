/** released.json only grows: scripts rely on every route and field in it. */
import { readFileSync } from 'node:fs'
import { afterAll, expect, test } from 'vitest'
import { startServer } from '../../../src-main/entry/serve/server.ts'
import { applied, Household, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { responseFields } from './released-fields.ts'

interface Released {
  routes: string[]
  fields: Record<string, string>
}

const released: Released = JSON.parse(
  readFileSync(new URL('released.json', import.meta.url), 'utf8'),
)
const house = new Household()
const device = await house.start('Laptop')
afterAll(() => house.close())

test('every released route is still served', async () => {
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  const server = await startServer({ ...options, beforeResponse: () => undefined })
  try {
    for (const route of released.routes) {
      const [method, path = ''] = route.split(' ')
      // No route has this method, so the response lists the methods of the path and runs nothing.
      const response = await fetch(server.url + path.replace(/:\w+|\*/g, 'x'), {
        method: 'OPTIONS',
        headers: { authorization: 'Bearer secret' },
      })
      expect(response.headers.get('allow')?.split(', '), route).toContain(method)
    }
  } finally {
    await server.close()
  }
})

test('every released field of a response is still sent, with its type', () => {
  const now = responseFields()
  for (const [name, fields] of Object.entries(released.fields))
    expect(now[name], name).toEqual(expect.arrayContaining(fields.split('; ')))
})

test('a note without pending edits has neither `pending` nor `draft`', async () => {
  const { id } = applied(await device.notes.create({ body: 'Milk' }, wait))
  const note = await run(device, 'GET /v1/notes/{id}', { id, read: 'local' })
  expect(note).toMatchObject({ body: 'Milk' })
  expect([note.pending, note.draft]).toEqual([undefined, undefined])
})
