import { afterAll, expect, test } from 'vitest'
import { deliver, saved, sealedShipments } from '../../../app/support/carried.ts'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { unassignedPort } from '../../../support/tcp-proxy.ts'

const house = new Household()
afterAll(() => house.close())

async function starter(name: string) {
  const dir = await house.newDir()
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  return () => house.start(name, dir, { listen })
}

test('a name that is used again after an offline rename keeps its notes, though another device commits carried edits first', async () => {
  const startA = await starter('A')
  const startB = await starter('B')
  const startC = await starter('C')
  let a = await startA()
  let b = await startB()
  let c = await startC()
  await house.pair(a, b)
  await house.settled([a, b])
  await house.pair(a, c)
  await house.settled([a, b, c])
  applied(await a.notes.create({ body: 'Roses', notebook: 'Garden', tags: ['old'] }, wait))
  const moved = applied(await a.notes.create({ body: 'Moved' }, wait)).id
  await until('B and C have both', async () => (await textOf(b, moved)) && textOf(c, moved))
  await Promise.all([house.stop(a), house.stop(b)])
  await until('nobody leads', async () => (await c.status()).cluster.leaderId === null)

  value(await c.notes.create({ body: 'Before', notebook: 'Garden' }, saved))
  await run(c, 'POST /v1/notebooks/rename', { from: 'Garden', to: 'Yard' })
  await run(c, 'POST /v1/tags/rename', { from: 'old', to: 'new' })
  value(await c.notes.create({ body: 'Again', notebook: 'Garden/Beds' }, saved))
  value(await c.notes.create({ body: 'Tagged', tags: ['old'] }, saved))
  value(await c.notes.edit(moved, { notebook: 'Garden' }, saved))
  value(await c.notes.create({ body: 'Elsewhere', notebook: 'Home' }, saved))
  const shipments = await sealedShipments(c)
  await house.stop(c)

  const drained = (device) =>
    until('all is sent', async () => (await device.status()).outbox.pending === 0)
  const places = async (device) =>
    (await device.notes.all()).map(({ title, notebook, tags }) => [title, notebook, ...tags]).sort()
  b = await startB()
  await deliver(shipments, b)
  a = await startA()
  await drained(b)
  expect((await places(b)).map(([title]) => title)).toEqual(
    expect.arrayContaining(['Before', 'Elsewhere']),
  )
  c = await startC()
  await drained(c)
  expect(await places(c)).toEqual([
    ['Again', 'Garden/Beds'],
    ['Before', 'Yard'],
    ['Elsewhere', 'Home'],
    ['Moved', 'Garden'],
    ['Roses', 'Yard', 'new'],
    ['Tagged', null, 'old'],
  ])
})
