import type { Message } from '../../../src-main/consensus/raft/message.ts'
import type { StagedSnapshot } from '../../../src-main/consensus/replica/ports.ts'
import type { Bye, Hello } from '../../../src-main/network/transport/hello.ts'
import { PeerListener } from '../../../src-main/network/transport/listener.ts'
import type { PeerError, StatusTable } from '../../../src-main/network/transport/member-messages.ts'
import type { NameResolver } from '../../../src-main/network/transport/name-resolver.ts'
import type { Incarnations, NetworkEvents } from '../../../src-main/network/transport/network.ts'
import { PeerNetwork } from '../../../src-main/network/transport/peer-network.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { ByteReceiver } from './byte-snapshot.ts'
import { clusterA, credentialFor, member } from './examples.ts'
import type { ManualClock } from './manual-clock.ts'
import { recordingLog } from './recording-log.ts'

export interface Device {
  readonly id: string
  readonly listener: PeerListener
  readonly network: PeerNetwork
  /** "HOST:PORT". */
  readonly address: string
  /** What its member table says; replace and call `network.membersChanged()`. */
  table: MemberRecord[]
  readonly log: ReturnType<typeof recordingLog>
  readonly received: {
    readonly messages: Message[]
    readonly statuses: { from: string; table: StatusTable }[]
    readonly hellos: { from: string; hello: Hello }[]
    readonly presence: { id: string; online: boolean }[]
    readonly unreachable: string[]
    readonly refused: { bye: Bye; known: boolean }[]
    readonly fenced: string[]
    readonly broken: unknown[]
    readonly snapshots: { message: Message; staged: StagedSnapshot }[]
    readonly receivers: ByteReceiver[]
  }
  onRequest: (from: string, name: string, body: unknown) => Promise<Outcome<unknown, PeerError>>
}

export interface DeviceOptions {
  readonly clock: ManualClock
  readonly cluster?: string
  readonly boot?: number
  readonly incarnations?: Incarnations
  readonly lastIndex?: number
  readonly seed?: number
  readonly port?: number
  readonly publicAddress?: string
  /** Typed or named addresses, by member. */
  readonly lasting?: Readonly<Record<string, readonly string[]>>
  readonly resolver?: NameResolver
}

const open: Device[] = []

/** A device on a loopback port of its own, with nobody in its table but itself. */
export async function device(id: string, options: DeviceOptions): Promise<Device> {
  const { clock } = options
  const log = recordingLog()
  const channel = tlsChannel(clock, credentialFor(id), options.resolver)
  const listener = new PeerListener({
    listen: { host: '127.0.0.1', port: options.port ?? 0 },
    hosts: () => [],
    publicAddress: options.publicAddress,
    clock,
    log,
  })
  const listening = await listener.start(channel)
  if (!listening.ok) throw new Error(listening.error.message)
  const received: Device['received'] = {
    messages: [],
    statuses: [],
    hellos: [],
    presence: [],
    unreachable: [],
    refused: [],
    fenced: [],
    broken: [],
    snapshots: [],
    receivers: [],
  }
  const events: NetworkEvents = {
    onMessage: (message) => received.messages.push(message),
    onUnreachable: (lost) => received.unreachable.push(lost),
    onStatus: (from, table) => received.statuses.push({ from, table }),
    onRequest: (from, name, body) => made.onRequest(from, name, body),
    onHello: (from, hello) => received.hellos.push({ from, hello }),
    onPresence: (of, online) => received.presence.push({ id: of, online }),
    onRejected: (bye, known) => received.refused.push({ bye, known }),
    onFenced: (of) => received.fenced.push(of),
    receiveSnapshot: async () => {
      const receiver = new ByteReceiver()
      received.receivers.push(receiver)
      return receiver
    },
    onSnapshot: (message, staged) => received.snapshots.push({ message, staged }),
    onBroken: (error) => received.broken.push(error),
  }
  const made: Device = {
    id,
    listener,
    address: `127.0.0.1:${listener.port}`,
    table: [member(id)],
    log,
    received,
    onRequest: async () => fail({ kind: 'unknown-ask', message: 'No such question.' }),
    network: new PeerNetwork({
      self: {
        clusterId: options.cluster ?? clusterA,
        nodeId: id,
        version: '0.8.0',
        bootCounter: options.boot ?? 1,
        name: `device ${id}`,
        isJoining: false,
      },
      members: () => made.table,
      lastingAddresses: (of) => options.lasting?.[of] ?? [],
      incarnations: options.incarnations ?? new Map(),
      slowdown: () => 1,
      lastIndex: () => options.lastIndex ?? 0,
      term: () => 1,
      listener,
      channel,
      clock,
      atEndOfTurn: setImmediate,
      random: seededRandom(options.seed ?? Number(id)),
      log,
      events,
    }),
  }
  open.push(made)
  return made
}

/** Puts every device, with its address, into every device's member table. */
export function acquaint(...devices: readonly Device[]): void {
  const table = devices.map((each) => member(each.id, { addresses: [each.address] }))
  for (const each of devices) each.table = [...table]
}

export async function start(...devices: readonly Device[]): Promise<void> {
  acquaint(...devices)
  for (const each of devices) each.network.start()
  await until(() => devices.every((each) => isLinkedToAll(each, devices)))
}

function isLinkedToAll(self: Device, all: readonly Device[]): boolean {
  return all.every(({ id }) => id === self.id || self.network.isOnline(id))
}

/** Stops a device like a killed process, without notifying its peers. */
export async function kill(victim: Device): Promise<void> {
  await victim.listener.close()
  await victim.network.close()
}

/** For `afterEach`. */
export async function closeAll(): Promise<void> {
  const devices = open.splice(0)
  await Promise.all(devices.map(({ listener }) => listener.close()))
  await Promise.all(devices.map(({ network }) => network.close()))
}

const turnsMax = 200_000

/** Runs the event loop until the condition holds. The clock does not advance. */
export async function until(holds: () => boolean): Promise<void> {
  for (let turn = 0; turn < turnsMax; turn++) {
    if (holds()) return
    await new Promise((next) => setImmediate(next))
  }
  throw new Error(`it never held: ${holds}`)
}

/** Lets data in transit arrive: a loopback socket needs a few turns of the event loop. */
export async function quiet(turns = 300): Promise<void> {
  for (let turn = 0; turn < turns; turn++) await new Promise((next) => setImmediate(next))
}

/** Advances the clock in steps, and lets the sockets work in between. */
export async function pass(clock: ManualClock, ms: number, step = 250): Promise<void> {
  for (let left = ms; left > 0; left -= step) {
    clock.advance(Math.min(step, left))
    await quiet(20)
  }
}
