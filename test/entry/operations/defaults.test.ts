/** Requests without optional parameters, over HTTP, where the parameters' own defaults apply. */
import { afterAll, expect, test } from 'vitest'
import { startServer } from '../../../src-main/entry/serve/server.ts'
import { Household } from '../../app/support/devices.ts'

const house = new Household()
const device = await house.start('Laptop')
const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
const server = await startServer({ ...options, beforeResponse: () => undefined })
afterAll(async () => {
  await server.close()
  await house.close()
})

async function send(method: string, path: string, body?: object) {
  const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' }
  const init = { method, headers, body: JSON.stringify(body) }
  return (await fetch(`${server.url}/v1/${path}`, init)).json()
}

const create = async (note: object) => (await send('POST', 'notes', note)).id
const textOf = async (id: string) => (await send('GET', `notes/${id}`)).body

test('a search finds other forms and lists the best first, and a list of notes stays exact', async () => {
  const filler = 'Socks and shirts. '.repeat(40)
  await create({ body: 'Passport\nIn the drawer.', updatedAt: '2026-01-01T00:00:00Z' })
  await create({ body: 'Border\n## Passports\nShow them.', updatedAt: '2026-01-02T00:00:00Z' })
  await create({ body: `Packing\n${filler}Passports.`, updatedAt: '2026-01-03T00:00:00Z' })
  const titles = async (path: string) => (await send('GET', path)).notes.map(({ title }) => title)

  const found = await titles('search?query=passports')
  expect([found.slice(0, 2).sort(), found[2]]).toEqual([['Border', 'Passport'], 'Packing'])
  expect(await titles('search?query=passports&forms=true')).toEqual(found)
  expect(await titles('search?query=passports&forms=false')).toEqual(['Border', 'Packing'])
  const byDate = ['Packing', 'Border']
  expect(await titles('search?query=passports&sort=edited')).toEqual([...byDate, 'Passport'])
  expect(await titles('search?query=passports&forms=false&sort=relevance')).toEqual(byDate)
  expect(await titles('search?query=passports&regex=true')).toEqual(byDate)
  expect(await titles('notes?query=passports')).toEqual(byDate)
})

test('an appended line stays out of a footnote, and gets the note’s line breaks', async () => {
  const body = 'Paper[^1]\r\n\r\n[^1]: Ada\r\n'
  const id = await create({ body })
  await send('POST', `notes/${id}/append`, { text: 'Read\nagain' })
  expect(await textOf(id)).toBe(`${body}\r\nRead\r\nagain\r\n`)
})

test('a string that replaces a number stays a text, and the response’s change undoes that', async () => {
  const body = '---\nzip: 007\n---\nAda\n'
  const id = await create({ body })
  const set = (change: object) => send('POST', `notes/${id}/properties`, { name: 'zip', change })
  const { change } = await set({ kind: 'set', value: '01234' })
  expect(await textOf(id)).toBe('---\nzip: "01234"\n---\nAda\n')
  await set(change)
  expect(await textOf(id)).toBe(body)
})
