/** Turns phones on for a test device, and pairs a phone that runs in this process. Everything stays on loopback. */
import { X509Certificate } from 'node:crypto'
import { resolve } from 'node:path'
import { WebSocket } from 'ws'
import type { Device, DeviceOptions } from '../../src-main/app/device/open-device.ts'
import { Guest } from '../../src-main/app/guest/guest.ts'
import {
  type PhoneListenerOptions,
  startPhoneListener,
} from '../../src-main/entry/serve/phones/phone-listener.ts'
import { HostLink } from '../../src-main/features/guests/host-link.ts'
import type { DialPorts } from '../../src-main/features/guests/host-socket.ts'
import type { Pairing } from '../../src-main/features/guests/link-protocol.ts'
import { pairWithHost } from '../../src-main/features/guests/pair-with-host.ts'
import { noOffload } from '../../src-main/logic/scheduling/offload.ts'
import { Contents } from '../../src-main/storage/contents/contents.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import type { PhonesState } from '../../src-shared/ipc/phones.ts'
import { until, value } from '../app/support/devices.ts'
import type { HeadlessDevice } from './headless-device.ts'
import { LyingDisk } from './lying-disk.ts'
import { unassignedPort } from './tcp-proxy.ts'

/** A device in this process that was opened with `servingPhones`, or a real process. */
export type AnyHost = Pick<Device, 'phones'> | HeadlessDevice

const builtWindow = resolve(import.meta.dirname, '../../dist/renderer')
const nothing = (): void => undefined

/** For `Household.start`. A `HeadlessDevice` needs nothing. */
export function servingPhones(options: Partial<PhoneListenerOptions> = {}): Partial<DeviceOptions> {
  return {
    startPhoneListener: (request) =>
      startPhoneListener({ assets: builtWindow, ...options }, request),
  }
}

async function call(host: HeadlessDevice, method: string, path: string, body?: unknown) {
  const response = await host.call<PhonesState>(method, path, body)
  if (response.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(response.body)}`)
  return response.body
}

export function phonesOf(host: AnyHost): Promise<PhonesState> {
  return 'phones' in host ? host.phones.state() : call(host, 'GET', '/v1/phones')
}

/** Turns the listener on if it is off, on a port that stays free during a restart. */
export async function invitePhone(host: AnyHost) {
  const options = (await phonesOf(host)).listener === null ? { port: await unassignedPort() } : {}
  const { listener, invitation } =
    'phones' in host
      ? value(await host.phones.invite(options))
      : await call(host, 'POST', '/v1/phones/invitation', options)
  return { ...listener, code: invitation.code, origin: `https://127.0.0.1:${listener.port}` }
}

/** Waits until a phone has sent the code, and accepts it. */
export async function confirmPhone(host: AnyHost): Promise<PhonesState> {
  await until('a phone asks', async () => (await phonesOf(host)).asking)
  return 'phones' in host
    ? host.phones.confirm(true)
    : call(host, 'POST', '/v1/phones/answer', { accept: true })
}

/** The certificate that a phone installs, fetched as a phone fetches it. */
export async function rootPemOf({ port }: { readonly port: number }): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${port}/setup/quire-root.crt`)
  return new X509Certificate(Buffer.from(await response.arrayBuffer())).toString()
}

/** Sockets that trust only these roots. */
export function dialPorts(...ca: string[]): DialPorts {
  // `ws` reports the closing of a socket that is still connecting as an error.
  return {
    clock: systemClock,
    openSocket: (url) => new WebSocket(url, { ca }).on('error', nothing),
  }
}

export interface Paired {
  readonly pairing: Pairing
  readonly origin: string
  readonly ports: DialPorts
}

/** Gets a token as a user would, and does not connect. */
export async function pairOnly(host: AnyHost, name = 'Phone'): Promise<Paired> {
  const { origin, code, port } = await invitePhone(host)
  const ports = dialPorts(await rootPemOf({ port }))
  const pairing = pairWithHost(ports, { origin, code, name })
  await confirmPhone(host)
  return { pairing: value(await pairing), origin, ports }
}

export interface TestPhone extends Paired {
  readonly guest: Guest
  readonly link: HostLink
  close(): Promise<void>
}

/** A real guest on a disk in memory. Resolves when it follows its host. */
export async function pairPhone(host: AnyHost, name = 'Phone'): Promise<TestPhone> {
  const paired = await pairOnly(host, name)
  const { pairing, origin, ports } = paired
  const disk = new LyingDisk()
  const guestPorts = {
    disk,
    contents: new Contents({ disk, warn: nothing }),
    clock: systemClock,
    random: systemRandom,
    log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
    offload: noOffload,
    versionFloor: 0,
    events: {
      notes: nothing,
      status: nothing,
      stepped: nothing,
      applied: nothing,
      files: nothing,
      replaced: nothing,
    },
  }
  const guest = value(await Guest.create(guestPorts, pairing))
  const link = new HostLink({
    ...ports,
    random: systemRandom,
    pairing,
    origin,
    lastContact: null,
    guest,
    changed: nothing,
  })
  await until('the phone follows its host', () => guest.isFollowing)
  const close = (): Promise<void> => {
    link.close()
    return guest.close()
  }
  return { ...paired, guest, link, close }
}
