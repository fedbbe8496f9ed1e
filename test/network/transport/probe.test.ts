import { createServer as createPlainServer } from 'node:http'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { handshakeMs } from '../../../src-main/network/transport/limits.ts'
import { probe } from '../../../src-main/network/transport/probe.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { credentialFor, member } from './examples.ts'
import { ManualClock } from './manual-clock.ts'
import { closeAll, device, quiet } from './network-scene.ts'

afterEach(closeAll)

/** As member 2 looks for member 1. */
async function tried(address: string, clock = new ManualClock(), self = '2') {
  return probe(
    { channel: tlsChannel(clock, credentialFor(self)), clock },
    address,
    credentialFor('1').pin,
  )
}

async function members() {
  const a = await device('1', { clock: new ManualClock() })
  a.table = [member('1'), member('2')]
  a.network.start()
  return a
}

test('probing a running member succeeds and sends it nothing else', async () => {
  const a = await members()
  expect(await tried(a.address)).toBe('answers')
  await quiet()
  expect(a.received.hellos).toEqual([])
  expect(a.received.refused).toEqual([])
})

test('a different device at the address is distinguished from the expected one', async () => {
  const b = await device('3', { clock: new ManualClock() })
  b.table = [member('3'), member('2')]
  b.network.start()
  expect(await tried(b.address)).toBe('somebody-else')
})

test('a probe from a non-member is rejected', async () => {
  const a = await members()
  expect(await tried(a.address, new ManualClock(), '4')).toBe('turns-away')
})

test('a closed port, a silent host and an invalid address each give their own result', async () => {
  const visitors: Socket[] = []
  const server = createServer((visitor) => visitors.push(visitor)).listen(0, '127.0.0.1')
  await new Promise((settle) => server.once('listening', settle))
  const at = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const clock = new ManualClock()
  const silent = tried(at, clock)
  await quiet()
  clock.advance(handshakeMs)
  expect(await silent).toBe('silent')
  for (const visitor of visitors) visitor.destroy()
  await new Promise((settle) => server.close(settle))
  expect(await tried(at)).toBe('refused')
  expect(await tried('nowhere')).toBe('no-way')
})

test('a service without TLS is reported as another program', async () => {
  const server = createPlainServer((_request, response) => response.end('hello'))
  server.listen(0, '127.0.0.1')
  await new Promise((settle) => server.once('listening', settle))
  expect(await tried(`127.0.0.1:${(server.address() as AddressInfo).port}`)).toBe('not-ours')
  await new Promise((settle) => server.close(settle))
})

test('a device of another group is another device, not a member that rejects this one', async () => {
  const stranger = await device('3', { clock: new ManualClock() })
  stranger.network.start()
  expect(await tried(stranger.address)).toBe('somebody-else')
})
