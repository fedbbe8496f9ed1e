import { afterAll, expect, test } from 'vitest'
import { onlyWithin, separable } from '../support/circles.ts'
import {
  type Group,
  type HeadlessDevice,
  leaderOf,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { hasFile } from '../support/meetings.ts'

/** Two isolated devices, in a group that is too large for them to be a majority. */

let group: Group
afterAll(() => group?.close())

async function statusOf(device: HeadlessDevice): Promise<StatusBody> {
  return (await device.call<StatusBody>('GET', '/v1/status')).body
}

async function putFile(device: HeadlessDevice, name: string, bytes: Buffer): Promise<void> {
  const headers = { authorization: `Bearer ${device.apiFile().token}` }
  const put = await device.call('PUT', `/v1/files/${name}`, undefined, { headers, body: bytes })
  expect(put.status).toBe(201)
}

test('of five devices, two that are alone pass on a missed note with its attachment', async () => {
  group = await startGroup(['One', 'Two', 'Three', 'Four', 'Five'], separable)
  const leader = await leaderOf(group.devices)
  const { members } = await statusOf(leader)
  const [giver, taker] = group.devices.filter(({ deviceId }) =>
    members.some(({ id, role }) => id === deviceId && role === 'learner'),
  )
  const home = group.devices.filter((each) => each !== taker)
  await onlyWithin(group, home)
  const map = Buffer.alloc(5_000, 'map')
  await putFile(leader, 'map.png', map)
  const body = 'The way there: ![](map.png)'
  const made = await leader.call<{ id: string }>('POST', '/v1/notes', { body })
  const path = `/v1/notes/${made.body.id}`
  await hasFile(giver, 'map.png', map)
  await until('the note on the giver', async () => (await giver.call('GET', path)).status === 200)
  expect((await taker.call('GET', path)).status).toBe(404)
  // A learner forgets its leader only after some silence.
  await until('the taker to have no leader', async () => {
    return (await statusOf(taker)).cluster.leaderId === null
  })

  await onlyWithin(group, [giver, taker])
  await hasFile(taker, 'map.png', map)
  await until('the note on the taker', async () => (await taker.call('GET', path)).status === 200)
  expect((await taker.call('GET', path)).body).toMatchObject({ body })
  expect((await taker.call('GET', `${path}/history/1`)).body).toMatchObject({ body })
  await until('the note to be safe', async () => {
    const note = await taker.call<{ durability: { state: string } }>('GET', path)
    return note.body.durability.state === 'safe'
  })
  expect((await statusOf(taker)).cluster.leaderId).toBe(null)

  await onlyWithin(group, group.devices)
  await leaderOf(group.devices)
})
