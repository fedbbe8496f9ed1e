/** `notes/set-property` on real devices. */
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { handlers } from '../../src-main/entry/operations/window-handlers.ts'
import { startServer } from '../../src-main/entry/serve/server.ts'
import {
  changedItemsMax,
  propertyNameLengthMax,
} from '../../src-shared/properties/property-change.ts'
import { DeskWindow } from './support/desk-window.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'
import { run, versionsOf } from './support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const to = (value) => ({ kind: 'set', value })
const items = (add: string[], remove: string[] = []) => ({ kind: 'items', add, remove })
const note = (yaml: string) => `---\n${yaml}\n---\n# Dune\n`
const request = (device: Device, id: string, name: string, change) =>
  handlers(device)['notes/set-property']({ id, name, change }, 'w')
const set = async (...args: Parameters<typeof request>) =>
  value<{ change: unknown }, unknown>(await request(...args))
const create = async (device: Device, body: string, more = {}) =>
  applied(await device.notes.create({ body, ...more }, wait)).id
const agreed = (devices: readonly Device[], id: string) =>
  until('both agree', async () => {
    const [one, other] = await Promise.all(devices.map((device) => textOf(device, id)))
    return one === other && one
  })

test('a change shows in an open editor, enters the history and can be undone', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, note("status: 'todo' # soon"))
  const window = await DeskWindow.open(device, id)
  const { change } = await set(device, id, 'Status', to('done'))
  await until('the window shows it', () => window.text === note("status: 'done' # soon"))
  await until('it is committed', () => textOf(device, id))
  await set(device, id, 'Status', change)
  await until(
    'it is undone',
    async () => (await textOf(device, id)) === note("status: 'todo' # soon"),
  )
  expect(value(await versionsOf(device).read(id, 2))).toMatchObject({
    text: note("status: 'done' # soon"),
  })
  window.close()
})

test('the note’s tags and title follow its properties', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, note('tags: [old, kept]'), { tags: ['old'] })
  await set(device, id, 'tags', items(['new'], ['old']))
  await set(device, id, 'title', to('Arrakis'))
  const read = await run(device, 'GET /v1/notes/{id}', { id, read: 'local' })
  expect(read.title).toBe('Arrakis')
  expect([...new Set([...read.tags, ...read.inlineTags])].sort()).toEqual(['kept', 'new'])
})

test('a request is rejected for invalid YAML, a nested value, or beyond its limits', async () => {
  const device = await house.start('Laptop')
  const broken = await create(device, note('a: ['))
  const id = await create(device, note('a:\n  b: 1'))
  const error = (kind: string, text = '') => ({
    error: { kind, message: expect.stringContaining(text) },
  })
  expect(await request(device, broken, 'b', to(1))).toMatchObject(
    error('does-not-fit', 'valid YAML'),
  )
  expect(await request(device, id, 'a', to(1))).toMatchObject(error('does-not-fit', 'nested'))
  const name = 'n'.repeat(propertyNameLengthMax)
  const many = Array.from({ length: changedItemsMax }, () => 'x')
  await set(device, id, name, items(many))
  expect(await request(device, id, `${name}n`, to(1))).toMatchObject(error('malformed'))
  expect(await request(device, id, name, items([...many, 'y']))).toMatchObject(error('malformed'))
})

test('a request reports when it changed nothing, and every undo that it returns is accepted', async () => {
  const device = await house.start('Laptop')
  const long = Array.from({ length: 250 }, (_, at) => `item ${at}`)
  const body = note(`shelf: ""\nkit: [rope, 2.50]\nlong: [${long.join(',')}]`)
  const id = await create(device, body)
  expect(await set(device, id, 'kit', items([], ['tent']))).toMatchObject({ unchanged: true })
  for (const [name, change] of [
    ['shelf', to('top')],
    ['kit', items([], ['2.5'])],
    ['long', to(null)],
    ['long', { kind: 'remove' }],
  ] as const) {
    const written = await set(device, id, name, change)
    expect(written).not.toHaveProperty('unchanged')
    await set(device, id, name, written.change)
    await until('it is undone', async () => (await textOf(device, id)) === body)
  }
})

test('the route responds with the change that undoes the request', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, note('year: 1964'))
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  const server = await startServer({ ...options, beforeResponse: () => undefined })
  try {
    const response = await fetch(`${server.url}/v1/notes/${id}/properties`, {
      method: 'POST',
      headers: { authorization: 'Bearer secret', 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'year', change: to(1965) }),
    })
    expect(await response.json()).toEqual({
      id,
      rev: 2,
      index: expect.any(Number),
      change: to(1964),
    })
    expect(await textOf(device, id)).toBe(note('year: 1965'))
  } finally {
    await server.close()
  }
})

type Edits = readonly (readonly [name: string, change: unknown])[]
const rows: readonly {
  body: string
  here: Edits
  there: Edits
  results: RegExp
  conflicts: number
}[] = [
  {
    body: note('status: todo\nrating: 3\ngenres: [a, b]'),
    here: [
      ['status', to('done')],
      ['genres', items(['c'], ['a'])],
    ],
    there: [
      ['rating', to(5)],
      ['genres', items(['d'], ['b'])],
    ],
    results: /^---\nstatus: done\nrating: 5\ngenres: \[(c, d|d, c)\]\n---\n# Dune\n$/,
    conflicts: 0,
  },
  {
    body: 'Dune',
    here: [['a', to(1)]],
    there: [['b', to(2)]],
    results: /^---\n(a: 1\nb: 2|b: 2\na: 1)\n---\nDune$/,
    conflicts: 0,
  },
  {
    body: note('status: todo'),
    here: [['status', to('done')]],
    there: [['status', to('doing')]],
    results: /^---\nstatus: (done|doing)\n---\n# Dune\n$/,
    conflicts: 1,
  },
]

async function twoDevices() {
  const dirs = [await house.newDir(), await house.newDir()] as const
  const here = await house.start('Here', dirs[0])
  const there = await house.start('There', dirs[1])
  await house.pair(here, there)
  await house.settled([here, there])
  const ids: string[] = []
  for (const { body } of rows) ids.push(await create(here, body))
  for (const id of ids) await agreed([here, there], id)
  return { here, there, dirs, ids }
}

function editAll(device: Device, ids: readonly string[], side: 'here' | 'there') {
  return Promise.all(
    rows.flatMap((row, at) => row[side].map((edit) => set(device, ids[at]!, ...edit))),
  )
}

test('two offline devices edit cells of one row and move cards: both edits are kept, and a conflict is listed', async () => {
  const { dirs, ids, ...first } = await twoDevices()
  await house.stop(first.there)
  await editAll(first.here, ids, 'here')
  await house.stop(first.here)
  const there = await house.start('There', dirs[1])
  await editAll(there, ids, 'there')
  const here = await house.start('Here', dirs[0])
  for (const [at, id] of ids.entries()) {
    expect(await agreed([here, there], id)).toMatch(rows[at]!.results)
    expect(value(await versionsOf(here).reviews(id))).toHaveLength(rows[at]!.conflicts)
  }
})

test('two online devices that write at the same moment never mix values or repeat a key', async () => {
  const { here, there, ids } = await twoDevices()
  await Promise.all([editAll(here, ids, 'here'), editAll(there, ids, 'there')])
  for (const [at, id] of ids.entries())
    expect(await agreed([here, there], id)).toMatch(rows[at]!.results)
})
