import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  type Group,
  HeadlessDevice,
  leaderOf,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { unassignedPort } from '../support/tcp-proxy.ts'

let group: Group
beforeAll(async () => {
  group = await startGroup(['Laptop', 'Desktop'])
})
afterAll(() => group?.close())

test('a device that quits with unsynced edits reports them, keeps them, and syncs them after a restart', async () => {
  const laptop = group.device(0)
  const desktop = group.device(1)
  const { body: note } = await laptop.call<{ id: string }>('POST', '/v1/notes', { body: 'one' })
  await until('the other has it', async () => {
    return (await desktop.call('GET', `/v1/notes/${note.id}`)).status === 200
  })
  await desktop.end('SIGKILL')
  const put = await laptop.call('PUT', `/v1/notes/${note.id}?wait=0`, { body: 'one, and more' })
  expect(put.status).toBe(202)
  expect(await laptop.end('SIGTERM')).toBe(0)
  expect(laptop.errors).toContain(
    '1 edit is only on this device. It is saved here and will sync the next time Quire connects to Desktop.',
  )
  await laptop.start()
  const { body: status } = await laptop.call<StatusBody>('GET', '/v1/status')
  expect(status.outbox.pending).toBe(1)
  await desktop.start()
  await until('the other has the edit', async () => {
    const { body } = await desktop.call<{ body: string }>('GET', `/v1/notes/${note.id}`)
    return body.body === 'one, and more'
  })
})

test('adding a device while the leader is stopped is 409, and the same code works afterwards', async () => {
  const leader = await leaderOf(group.devices)
  const other = leader === group.device(0) ? group.device(1) : group.device(0)
  const nas = await new HeadlessDevice('NAS', join(other.dataDir, '../NAS')).start()
  try {
    const { body: pairing } = await nas.call('POST', '/v1/pairing')
    leader.signal('SIGSTOP')
    const rejected = await other.call<{ detail: string }>('POST', '/v1/devices', pairing)
    leader.signal('SIGCONT')
    expect(rejected.status).toBe(409)
    expect(rejected.body.detail).toContain('The code is still valid.')
    // Both may name the woken leader just before it steps down. A commit shows that the group works again.
    expect((await other.call('POST', '/v1/notes?wait=60000', { body: 'Back' })).status).toBe(201)
    // On a busy machine the leader's confirmation can still be late, which leaves the code valid once more.
    let added = rejected
    await until('an answer that is final', async () => {
      added = await other.call<{ detail: string }>('POST', '/v1/devices', pairing)
      return !added.body.detail?.includes('The code is still valid.')
    })
    expect(added).toMatchObject({ status: 201 })
  } finally {
    await nas.end('SIGKILL')
  }
})

test('a device reuses its HTTP port after any exit, and picks another when it is taken', async () => {
  const dataDir = join(group.device(0).dataDir, '../Box')
  // Only the first start names a port. The system could give one that it had chosen to another test between two starts.
  const named = ['--api-port', String(await unassignedPort())]
  const first = await new HeadlessDevice('Box', dataDir, named).start()
  const { api } = first.ready
  const box = new HeadlessDevice('Box', dataDir)
  const blocker = createServer()
  try {
    await first.end('SIGKILL')
    expect((await box.start()).ready.api).toBe(api)
    expect(await box.end('SIGTERM')).toBe(0)
    expect((await box.start()).ready.api).toBe(api)
    await box.end('SIGTERM')
    const port = Number(new URL(api).port)
    await new Promise<void>((resolve) => blocker.listen(port, '127.0.0.1', resolve))
    expect((await box.start()).ready.api).not.toBe(api)
  } finally {
    await box.end('SIGKILL')
    blocker.close()
  }
})
