import { afterAll, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'

const house = new Household()
afterAll(() => house.close())

const create = async (device, note) => applied(await device.notes.create(note, wait)).id

test('mentions are the first by title at every limit, and say whether they are all counted', async () => {
  const device = await house.start('Laptop')
  const id = await create(device, { title: 'Rye' })
  const bodies = ['`rye`', 'Buy rye.', '[[Rye]]', 'A dryer.', 'Rye again.', 'Nothing.']
  for (let at = 17; at >= 0; at--)
    await create(device, { title: `Day ${at}`, body: bodies[at % bodies.length] })
  const all = await run(device, 'links/mentions', { id, limit: 99 })
  expect(all.notes.map(({ title }) => title)).toEqual(
    [1, 4, 7, 10, 13, 16].map((at) => `Day ${at}`),
  )
  for (let limit = 0; limit <= 7; limit++) {
    const { notes, total, mayHaveMore } = await run(device, 'links/mentions', { id, limit })
    expect(notes).toEqual(all.notes.slice(0, limit))
    if (mayHaveMore) expect(total).toBeGreaterThan(limit)
    else expect(total).toBe(6)
  }
  expect((await run(device, 'links/mentions', { id, limit: 1 })).mayHaveMore).toBe(true)
})

test('the links of a note can be listed without its backlinks', async () => {
  const device = await house.start('Desktop')
  const id = await create(device, { title: 'Rye', body: 'See [[Wheat]].' })
  await create(device, { title: 'Wheat', body: 'Not [[Rye]].' })
  const listed = async (option) =>
    value(await run(device, 'GET /v1/notes/{id}/links', { id, ...option }))
  const whole = await listed({})
  expect(whole.backlinks).toHaveLength(1)
  expect(await listed({ backlinks: false })).toEqual({ ...whole, backlinks: [] })
})

test('a note that was read for the index is read anew after each kind of change', async () => {
  const device = await house.start('Tablet')
  const id = await create(device, { body: '---\ntitle: Rye\n---\n' })
  const { notes } = (await device.member()).links
  const committed = async (writing) => {
    applied(await writing)
    await until('the commit', async () => (await device.status()).outbox.pending === 0)
    return notes.note(id)
  }
  expect(notes.note(id)).toBe(notes.note(id))
  const retitled = run(device, 'PUT /v1/notes/{id}', { id, body: '# Wheat' }, wait)
  expect(await committed(retitled)).toMatchObject({ title: 'Wheat', text: '# Wheat' })
  const tagged = run(device, 'POST /v1/notes/{id}/tags', { id, add: ['grain'] }, wait)
  expect(await committed(tagged)).toMatchObject({ tags: ['grain'] })
  const trashed = run(device, 'DELETE /v1/notes/{id}', { id }, wait)
  expect(await committed(trashed)).toMatchObject({ trashed: true })
})
