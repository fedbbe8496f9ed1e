import { afterEach, expect } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../../app/support/devices.ts'
import { membersOn } from '../../../app/support/operations.ts'
import { testWithLoopbackAddresses as test } from '../../../support/skipping.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** All of them stopped, and started again where nobody knows them to be. */
async function moved(names: readonly string[]): Promise<readonly Device[]> {
  const dirs: string[] = []
  const devices: Device[] = []
  for (const name of names) {
    const dir = await house.newDir()
    const device = await house.start(name, dir)
    if (devices[0] !== undefined) await house.pair(devices[0], device)
    dirs.push(dir)
    devices.push(device)
  }
  await house.settled(devices)
  for (const device of devices) await house.stop(device)
  return Promise.all(
    names.map((name, at) =>
      house.start(name, dirs[at], {
        listen: { host: `127.0.0.${at + 2}`, port: 0 },
        collectionName: () => name,
      }),
    ),
  )
}

test('disconnected members given two addresses reconnect and pass them on to the third', async () => {
  const [a, b, c] = (await moved(['A', 'B', 'C'])) as [Device, Device, Device]
  expect((await a.status()).cluster.leaderId).toBe(null)
  for (const { id, peerAddress } of [b, c]) {
    const { detail } = value(await membersOn(a).reach(id, peerAddress))
    expect(detail).toMatch(/^[BC] is (already )?connected/)
  }
  await house.settled([a, b, c])
  const { id } = applied(await c.notes.create({ body: 'together' }, wait))
  await until('the note is on B', async () => (await textOf(b, id)) === 'together')
})

test('a typed address gives a distinct error for another device, no response, a bad address and an unknown member', async () => {
  const [a, b, c] = (await moved(['A', 'B', 'C'])) as [Device, Device, Device]
  expect(errorOf(await membersOn(a).reach(b.id, c.peerAddress))).toMatchObject({
    kind: 'unreachable',
    message: `Another device is at ${c.peerAddress}, not B.`,
  })
  expect(value(await membersOn(a).reach(b.id, '127.0.0.9:9')).detail).toContain(
    'keep trying this address',
  )
  expect(errorOf(await membersOn(a).reach(b.id, 'somewhere'))).toMatchObject({ kind: 'malformed' })
  expect(errorOf(await membersOn(a).reach(a.id, b.peerAddress))).toMatchObject({
    kind: 'unknown-device',
  })
  expect(errorOf(await membersOn(a).reach('99', b.peerAddress))).toMatchObject({
    kind: 'unknown-device',
  })
})

test('entering the code of a lost member reconnects it with its name and vote', async () => {
  const [a, b] = (await moved(['A', 'B'])) as [Device, Device]
  const before = b.id
  const { code, address } = value(await b.pairing.open())
  // Their collections have different names, but nothing is merged.
  const request = { ref: null, address, code: code ?? '', bring: false, checkCollections: true }
  expect(value(await a.pairing.add(request))).toEqual({ deviceId: before, reconnected: true })
  await house.settled([a, b])
  expect(b.id).toBe(before)
  expect(await b.pairing.state()).toMatchObject({
    state: 'joined',
    detail: expect.stringContaining('connected again'),
  })
})
