/** A host's phones on a manual clock and a disk in memory, with sockets in memory in place of the listener. */
import { setImmediate as turn } from 'node:timers/promises'
import { GuestHost } from '../../../src-main/features/guests/guest-host.ts'
import { HostLink } from '../../../src-main/features/guests/host-link.ts'
import type { Pairing } from '../../../src-main/features/guests/link-protocol.ts'
import { pairWithHost } from '../../../src-main/features/guests/pair-with-host.ts'
import type { ListenerRequest } from '../../../src-main/features/guests/phones/listener-port.ts'
import { Phones } from '../../../src-main/features/guests/phones/phones.ts'
import { StoredPhones } from '../../../src-main/features/guests/phones/phones-file.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { value } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

export const origin = 'https://quire-0123456789.local:7847'
const nothing = (): void => undefined

/** Nothing in the rig waits for anything but promises. */
export const settled = (): Promise<void> => turn()

const member = {
  selfId: '7',
  identity: { clusterId: 'ab'.repeat(16) },
  machine: { index: 0, state: { members: new Map([['7', {}]]) } },
  self: { isFenced: false, isRemoved: false },
  carrier: { onConnectionChange: nothing },
}

export class Rig {
  readonly clock = new ManualClock()
  disk = new LyingDisk()
  phones: Phones
  stored: StoredPhones
  guests: GuestHost
  /** The running listener's. */
  request: ListenerRequest | null = null
  starts = 0
  readonly busyPorts = new Set<number>()
  readonly dialed: { url: string; at: number }[] = []
  /** True: the network drops this message, or the closing ('close'). */
  drops: (message: unknown) => boolean = () => false
  collection: string | null = null
  otherCollections: readonly string[] = []
  #hangUps: (() => void)[] = []

  async start(): Promise<this> {
    const { clock, disk } = this
    const log = { warn: nothing }
    const stored = await StoredPhones.open({ disk, clock, log })
    this.stored = stored
    this.guests = new GuestHost({ table: stored, clock, log, member: () => member })
    this.phones = new Phones({
      disk,
      clock,
      log,
      random: systemRandom,
      stored,
      guests: this.guests,
      startListener: async (request) => this.#listen(request),
      peerHost: null,
      member: async () => member,
      name: () => 'Laptop',
      collectionName: () => this.collection,
      otherCollections: () => this.otherCollections,
      changed: nothing,
      record: nothing,
    })
    this.phones.start()
    await settled()
    return this
  }

  /** A power cut, which loses all that was not synced, and the next start. */
  async crash(): Promise<void> {
    const found = this.disk.crash(() => false)
    this.disk.fault = () => ({ kind: 'cut' })
    for (const hangUp of this.#hangUps.splice(0)) hangUp()
    await this.phones.close()
    this.disk = found
    await this.start()
  }

  readonly openSocket = (url: string) => {
    this.dialed.push({ url, at: this.clock.now() })
    const events = new EventTarget()
    const deliver = (message: unknown, act: () => void): void => {
      if (!this.drops(message)) queueMicrotask(act)
    }
    const hangUp = () => deliver('close', () => events.dispatchEvent(new Event('close')))
    this.#hangUps.push(hangUp)
    const session = this.request?.accept({
      mayPair: true,
      proven: nothing,
      send: (data) =>
        deliver(data, () => events.dispatchEvent(new MessageEvent('message', { data }))),
      close: hangUp,
    })
    if (session === undefined) hangUp()
    else deliver('open', () => events.dispatchEvent(new Event('open')))
    return Object.assign(events, {
      send: (data) => deliver(data, () => session.receive(data)),
      close: () => deliver('close', () => session?.close()),
    })
  }

  async invite(): Promise<string> {
    return value(await this.phones.invite()).invitation.code
  }

  ask(code: string, name = 'Phone') {
    return pairWithHost(this, { origin, code, name })
  }

  async pair(name = 'Phone'): Promise<Pairing> {
    const asked = this.ask(await this.invite(), name)
    await settled()
    await this.phones.confirm(true)
    return value(await asked)
  }

  async link(pairing: Pairing, catchUp = nothing, onForgotten = nothing): Promise<HostLink> {
    const guest = { connect: () => ({ receive: nothing, close: nothing }), catchUp, onForgotten }
    const { clock, openSocket } = this
    const ports = { clock, random: systemRandom, openSocket, pairing, origin, guest }
    const link = new HostLink({ ...ports, lastContact: null, changed: nothing })
    await settled()
    return link
  }

  /** In steps, between which the messages are delivered. */
  async pass(ms: number, stepMs = 250): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      this.clock.advance(Math.min(left, stepMs))
      await settled()
    }
  }

  async names(): Promise<string[]> {
    return (await this.phones.state()).phones.map(({ name }) => name)
  }

  #listen(request: ListenerRequest) {
    this.starts++
    const port = request.ports.find((each) => !this.busyPorts.has(each))
    if (port === undefined) return fail({ kind: 'port', message: 'The port is busy.' })
    this.request = request
    const close = async (): Promise<void> => {
      this.request = null
    }
    return ok({ state: { port, proxy: request.proxy }, refresh: async () => undefined, close })
  }
}
