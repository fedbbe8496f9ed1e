/** Steps of tests in which real devices meet without their group. */
import { expect } from 'vitest'
import { get } from '../features/upgrade/observe.ts'
import { onlyWithin } from './circles.ts'
import { type Group, type HeadlessDevice, leaderOf, until } from './headless-device.ts'

export const atOnce = '?wait=0'

export async function textOn(device: HeadlessDevice, id: string): Promise<string> {
  const { draft, body } = await get(device, `/v1/notes/${id}`)
  return draft ?? body
}

export function shows(device: HeadlessDevice, id: string, words: string): Promise<void> {
  return until(`“${words}” on ${device.name}`, async () =>
    (await textOn(device, id)).includes(words),
  )
}

export function hasNoLeader(device: HeadlessDevice): Promise<void> {
  return until(
    `no leader on ${device.name}`,
    async () => (await get(device, '/v1/status')).cluster.leaderId === null,
  )
}

/** Waits until the devices have applied the same entries, and expects one digest of their states. */
export async function expectOneDigest(devices: readonly HeadlessDevice[]): Promise<void> {
  let states = []
  await until('the same applied index', async () => {
    const statuses = await Promise.all(devices.map((device) => get(device, '/v1/status')))
    states = statuses.map(({ diagnostics }) => diagnostics.stateHash)
    return states.every(({ index }) => index === states[0].index)
  })
  expect(states[0].hash).toMatch(/^[0-9a-f]+$/)
  expect(states.map(({ hash }) => hash)).toEqual(states.map(() => states[0].hash))
}

export function isCarried(device: HeadlessDevice, id: string, by: HeadlessDevice): Promise<void> {
  return until(`${by.name} to confirm`, async () => {
    const { durability } = await get(device, `/v1/notes/${id}`)
    return durability.state === 'saved' && durability.carriedBy?.join() === by.deviceId
  })
}

/** Resolves to the file's name, which gets a suffix while no leader can tell that it is free. */
export async function putFile(
  device: HeadlessDevice,
  name: string,
  bytes: Buffer,
): Promise<string> {
  const headers = { authorization: `Bearer ${device.apiFile().token}` }
  const path = `/v1/files/${name}${atOnce}`
  const { status, body } = await device.call<{ path: string }>('PUT', path, undefined, {
    headers,
    body: bytes,
  })
  expect([201, 202]).toContain(status)
  return body.path
}

export function hasFile(device: HeadlessDevice, name: string, bytes: Buffer): Promise<void> {
  return until(`${name} on ${device.name}`, async () =>
    bytes.equals(await device.bytes(`/v1/files/${name}`)),
  )
}

export async function votersOf({ devices }: Pick<Group, 'devices'>): Promise<HeadlessDevice[]> {
  const { members } = await get(await leaderOf(devices), '/v1/status')
  return devices.filter(({ deviceId }) =>
    members.some(({ id, role }) => id === deviceId && role === 'voter'),
  )
}

/** Links the devices, waits until nothing is pending, and returns their notes, which must be equal, by id. */
export async function reunited(group: Pick<Group, 'devices'>, devices = group.devices) {
  await onlyWithin(group, devices)
  return agreed(devices)
}

/** Waits until nothing is pending, and returns the devices' notes, which must be equal, by id. */
export async function agreed(devices: readonly HeadlessDevice[]) {
  await until('the devices to agree', async () => {
    const statuses = await Promise.all(devices.map((device) => get(device, '/v1/status')))
    const isIdle = ({ cluster, outbox }) => cluster.leaderId !== null && outbox.pending === 0
    const applied = new Set(statuses.map(({ cluster }) => cluster.appliedIndex))
    return applied.size === 1 && statuses.every(isIdle)
  })
  const [first, ...others] = await Promise.all(devices.map(notesOn))
  for (const notes of others) expect(notes).toEqual(first)
  return first
}

async function notesOn(device: HeadlessDevice): Promise<Record<string, string>> {
  const { notes } = await get(device, '/v1/notes?limit=200')
  const entries = notes.map(async ({ id }) => [id, (await get(device, `/v1/notes/${id}`)).body])
  return Object.fromEntries(await Promise.all(entries))
}
