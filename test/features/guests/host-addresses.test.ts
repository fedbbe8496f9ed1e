/** [V28] A phone's link with its stored pairing, on a network where only some addresses lead to the host. */
import { expect, test, vi } from 'vitest'
import { KeptPairing } from '../../../src-main/app/guest/kept-pairing.ts'
import { pairingFile, readPairing } from '../../../src-main/app/guest/pairing-file.ts'
import { keptOriginsMax } from '../../../src-main/features/guests/host-addresses.ts'
import { redialMsMax } from '../../../src-main/features/guests/host-link.ts'
import { dialMsMax } from '../../../src-main/features/guests/host-socket.ts'
import { writeJsonFile } from '../../../src-main/storage/disk/json-file.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { value } from '../../app/support/devices.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { origin, Rig, settled } from './rig.ts'

const nothing = (): void => undefined
const at = (address: string): string => `https://${address}:7847`
const wrong = at('192.168.1.99')
const vpn = at('100.101.102.103')

/** Its storage is as version 0.5.0 wrote it, with this address. */
async function phoneAt(storedOrigin = origin) {
  const rig = await new Rig().start()
  const { id, token, hostName } = await rig.pair()
  const disk = new LyingDisk()
  const state = { lastContact: null, isRevoked: false, hasSynced: true, versionFloor: 0 }
  const record = { id, token, hostName, origin: storedOrigin, ...state }
  await writeJsonFile(disk, { ...pairingFile, version: 1 }, record)
  const routes = new Map([[origin, rig]])
  const openSocket = (url: string) =>
    routes.get(`https://${new URL(url).host}`)?.openSocket(url) ??
    Object.assign(new EventTarget(), { close: nothing })
  const ports = {
    clock: rig.clock,
    random: systemRandom,
    openSocket,
    origin,
    disk,
    log: { warn: nothing },
  }
  const onForgotten = vi.fn()
  const connect = () => ({ receive: nothing, close: nothing })
  const guest = { connect, catchUp: nothing, onForgotten }
  const stored = async () => value(await readPairing(disk))
  let kept: KeptPairing | undefined
  const restart = async (): Promise<void> => {
    await kept?.close()
    kept = new KeptPairing(ports, await stored(), guest, nothing)
    await settled()
  }
  const type = (address: string): Promise<void> => {
    kept.link.reconnect(address)
    return settled()
  }
  const shown = () =>
    Object.fromEntries(kept.status.addresses.map((each) => [each.origin, each.state]))
  await restart()
  return { rig, routes, stored, restart, type, shown, token, onForgotten }
}

test('a wrong address is shown as failed and never stored, and the installed name is dialed next', async () => {
  const { rig, type, shown, stored } = await phoneAt()
  await type(wrong)
  expect(shown()).toEqual({ [origin]: 'idle', [wrong]: 'dialing' })
  expect(await stored()).toMatchObject({ origin, keptOrigins: [] })
  await rig.pass(dialMsMax)
  expect(shown()).toEqual({ [origin]: 'connected', [wrong]: 'unreachable' })
  expect(await stored()).toMatchObject({ origin, keptOrigins: [] })
})

test('the address of another Quire is not stored', async () => {
  const { routes, type, shown, stored } = await phoneAt()
  const other = await new Rig().start()
  await other.invite()
  routes.set(wrong, other)
  await type(wrong)
  expect(shown()).toEqual({ [origin]: 'connected', [wrong]: 'refused' })
  expect(await stored()).toMatchObject({ origin, keptOrigins: [] })
})

test('a wrong address that version 0.5.0 stored is dropped once the installed name answers', async () => {
  const { rig, restart, shown } = await phoneAt(wrong)
  await rig.pass(dialMsMax)
  expect(shown()).toEqual({ [origin]: 'connected' })
  await restart()
  expect(shown()).toEqual({ [origin]: 'connected' })
})

test('a right address that version 0.5.0 stored outlasts a time without the host', async () => {
  const { rig, routes, restart, stored } = await phoneAt(vpn)
  routes.clear()
  await rig.pass(3 * dialMsMax)
  routes.set(vpn, rig)
  await restart()
  expect(await stored()).toMatchObject({ origin: vpn, keptOrigins: [vpn] })
})

test('an address without a port gets the installed one, not that of a wrong address', async () => {
  const { rig, routes, type, shown } = await phoneAt('https://192.168.1.99:1234')
  routes.set(vpn, rig)
  await type('100.101.102.103')
  expect(shown()).toEqual({ [origin]: 'idle', [vpn]: 'connected' })
})

test('an address that is typed while the host is off is dialed until it answers', async () => {
  const { rig, routes, type, shown } = await phoneAt()
  routes.clear()
  await type(vpn)
  await rig.pass(2 * dialMsMax)
  expect(shown()).toEqual({ [origin]: 'unreachable', [vpn]: 'unreachable' })
  routes.set(vpn, rig)
  await rig.pass(redialMsMax)
  expect(shown()[vpn]).toBe('connected')
})

test('a phone goes between its home and a VPN by itself', async () => {
  const { rig, routes, type, restart, shown } = await phoneAt()
  routes.set(vpn, rig)
  await type(vpn)
  for (const reachable of [origin, vpn, origin]) {
    routes.clear()
    routes.set(reachable, rig)
    await restart()
    await rig.pass(dialMsMax)
    expect(shown()[reachable]).toBe('connected')
  }
})

test('one address over the limit replaces the one that answered longest ago', async () => {
  const { rig, routes, type, stored } = await phoneAt()
  const typed = Array.from({ length: keptOriginsMax + 1 }, (_, index) => at(`10.0.0.${index + 1}`))
  for (const address of typed) {
    routes.set(address, rig)
    await type(address)
  }
  expect((await stored()).keptOrigins).toEqual(typed.slice(1).reverse())
})

test.each([
  [{ kind: 'welcome', hostName: 'Stranger' }],
  [{ kind: 'revoked' }],
  [{ kind: 'unknown' }],
  [{ kind: 'proof', proof: '0'.repeat(64) }],
])('a stranger at a typed address gets no token, and its %j counts for nothing', async (answer) => {
  const { routes, type, shown, stored, token, onForgotten } = await phoneAt()
  const socket = new EventTarget()
  const emit = (event: Event) => queueMicrotask(() => socket.dispatchEvent(event))
  const send = vi.fn(() => emit(new MessageEvent('message', { data: JSON.stringify(answer) })))
  const openSocket = () => {
    emit(new Event('open'))
    return Object.assign(socket, { send, close: nothing })
  }
  routes.set(wrong, { openSocket })
  await type(wrong)
  expect(send).toHaveBeenCalledOnce()
  expect(JSON.stringify(send.mock.calls)).not.toContain(token)
  expect(shown()).toEqual({ [origin]: 'connected', [wrong]: 'refused' })
  expect(await stored()).toMatchObject({ keptOrigins: [], isRevoked: false, hostName: 'Laptop' })
  expect(onForgotten).not.toHaveBeenCalled()
})

test('[V23] a phone is forgotten only if a known address says so, and no other welcomes it', async () => {
  const { rig, routes, type, restart, shown, onForgotten } = await phoneAt()
  const restored = await new Rig().start()
  await restored.invite()
  routes.set(vpn, rig)
  await type(vpn)
  routes.set(vpn, restored)
  await restart()
  expect(shown()).toEqual({ [origin]: 'connected', [vpn]: 'refused' })
  routes.clear()
  await restart()
  await rig.pass(3 * dialMsMax)
  expect(onForgotten).not.toHaveBeenCalled()
  routes.set(origin, restored)
  await rig.pass(3 * dialMsMax)
  expect(onForgotten).toHaveBeenCalled()
  routes.set(origin, rig)
  await rig.pass(3 * dialMsMax)
  expect(shown()[origin]).toBe('connected')
})
