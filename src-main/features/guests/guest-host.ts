import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { OutdatedGuest } from '../../core/cluster/format-notice.ts'
import type { GuestPeers } from '../../core/cluster/guest-peers.ts'
import type { Carrier } from '../../core/notes/carrying/carrier.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { RequestResult } from '../../network/transport/network.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'
import { Allowance } from './allowance.ts'
import type { GuestTable } from './guest-table.ts'
import { broughtOf } from './moving.ts'
import {
  carryingRequests,
  firstGuestFormat,
  type Greeting,
  helloRequest,
  helloSchema,
  notAllowed,
  notNow,
  readingRequests,
  tooMany,
} from './protocol.ts'
import { type MessageSocket, RequestChannel, type SocketListener } from './request-channel.ts'

/** Admitted at one time. */
export const guestsMax = 16

/** What serving guests needs of the membership. */
export interface HostingMember {
  readonly selfId: DeviceId
  readonly identity: Pick<Identity, 'clusterId'>
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Pick<Documents, 'withPending' | 'flush'>
  readonly peers: Pick<Peers, 'handleFromPeer'>
  readonly carrier: Pick<Carrier, 'onConnectionChange'>
  readonly attachments: Pick<Attachments, 'onPeerConnected'>
}

export interface GuestHostPorts {
  readonly table: GuestTable
  readonly clock: Clock
  readonly log: Log
  /** Null while the device starts, switches to another group or closes. */
  member(): HostingMember | null
}

interface Connection {
  readonly id: DeviceId
  readonly channel: RequestChannel
  /** A connection never sees the logs of two memberships. */
  readonly member: HostingMember
  stage: 'new' | 'moving' | 'following'
}

/** Serves a device's guests, and enforces their rights [V14]. The caller authenticates them. */
export class GuestHost implements GuestPeers {
  readonly #ports: GuestHostPorts
  readonly #connections = new Map<DeviceId, Connection>()
  readonly #allowances = new Map<DeviceId, Allowance>()

  constructor(ports: GuestHostPorts) {
    this.#ports = ports
  }

  /** False: the id is or was a guest's or a member's [V16], there are `guestsMax` already, or the device is busy. */
  async admit(id: DeviceId, name: string, tokenHash = ''): Promise<boolean> {
    const { table, member } = this.#ports
    const isFree = table.get(id) === undefined && member()?.machine.state.members.has(id) === false
    if (!isFree || this.#admitted().length >= guestsMax) return false
    // It has most likely just loaded its app from this device. Otherwise its greeting corrects this.
    const reads = commandVersion
    await table.put({
      id,
      name,
      tokenHash,
      reads,
      lastContact: null,
      isRevoked: false,
      brought: {},
    })
    return true
  }

  /** Takes effect at once, and resolves when that is durable. Edits that the guest has handed over still count. */
  async revoke(id: DeviceId): Promise<void> {
    const { table } = this.#ports
    const record = table.get(id)
    const saving = record && table.put({ ...record, isRevoked: true, brought: {} })
    this.#connections.get(id)?.channel.close()
    await saving
  }

  /** Serves an authenticated guest over this socket, in place of its former one. Null: it is refused, and the socket closed. */
  connect(id: DeviceId, socket: MessageSocket): SocketListener | null {
    const { clock, log } = this.#ports
    const member = this.#ports.member()
    if (member === null || !this.isAdmitted(id) || member.machine.state.members.has(id)) {
      socket.close()
      return null
    }
    this.#connections.get(id)?.channel.close()
    const channel = new RequestChannel({
      socket,
      clock,
      log,
      answer: (name, body, bytes) =>
        this.#allowanceOf(id).take(bytes) ? this.#answer(connection, name, body) : fail(tooMany),
      closed: () => {
        this.#connections.delete(id)
        member.carrier.onConnectionChange(id)
      },
    })
    const connection: Connection = { id, channel, member, stage: 'new' }
    this.#connections.set(id, connection)
    return channel
  }

  disconnectAll(): void {
    for (const { channel } of [...this.#connections.values()]) channel.close()
  }

  /**
   * Call when the membership takes no more edits, and before another replaces it. Records which edits of each guest go along to the
   * next group. Erasing takes none along, and revokes all guests.
   */
  async leave(member: HostingMember, isErasing: boolean): Promise<void> {
    const { table } = this.#ports
    // Erasing removes the table, so a full disk need not stop it.
    if (isErasing) await Promise.allSettled(this.#admitted().map((id) => this.revoke(id)))
    this.disconnectAll()
    if (this.hasAny()) await member.documents.flush()
    for (const id of this.#admitted()) {
      const record = table.get(id)
      if (record?.isRevoked === false) {
        const brought = { ...record.brought, [member.selfId]: broughtOf(member, id) }
        await table.put({ ...record, brought })
      }
    }
  }

  /** Resolves when it is durable. */
  async recordFormat(id: DeviceId, reads: number): Promise<void> {
    const { table } = this.#ports
    const record = table.get(id)
    if (record !== undefined && record.reads !== reads) await table.put({ ...record, reads })
  }

  /** The guests that cannot read the newest format. One that has never connected holds no notes, and does not count. */
  outdated(): readonly OutdatedGuest[] {
    return this.#ports.table.all().flatMap(({ name, isRevoked, lastContact, reads }) => {
      const format = reads ?? (lastContact === null ? commandVersion : firstGuestFormat)
      return isRevoked || format >= commandVersion ? [] : { name, reads: format }
    })
  }

  isAdmitted(id: DeviceId): boolean {
    return this.#ports.table.get(id)?.isRevoked === false
  }

  hasAny(): boolean {
    return this.#admitted().length > 0
  }

  mayBring(from: DeviceId, author: DeviceId): boolean {
    const record = this.#ports.table.get(from)
    return record === undefined || (!record.isRevoked && author === from)
  }

  online(): readonly DeviceId[] {
    return [...this.#connections.values()].flatMap(({ id, stage }) =>
      stage === 'following' ? id : [],
    )
  }

  async request(to: DeviceId, name: string, body: unknown, ms: number): Promise<RequestResult> {
    const connection = this.#connections.get(to)
    return connection?.channel.request(name, body, ms) ?? fail({ kind: 'unreachable' })
  }

  #admitted(): readonly DeviceId[] {
    return this.#ports.table.all().flatMap(({ id, isRevoked }) => (isRevoked ? [] : id))
  }

  #allowanceOf(id: DeviceId): Allowance {
    const allowance = this.#allowances.get(id) ?? new Allowance(this.#ports.clock)
    this.#allowances.set(id, allowance)
    return allowance
  }

  #answer(connection: Connection, name: string, body: unknown): PeerReply | Promise<PeerReply> {
    const { id, member, stage } = connection
    const isCarrying = carryingRequests.has(name)
    const isListed = name === helloRequest || isCarrying || readingRequests.has(name)
    if (!isListed) return fail(notAllowed)
    if (member !== this.#ports.member()) return fail(notNow)
    if (name === helloRequest) return this.#greet(connection, body)
    if (stage === 'new' || (isCarrying && stage !== 'following')) return fail(notNow)
    return member.peers.handleFromPeer(id, name, body)
  }

  #greet(connection: Connection, body: unknown): PeerReply {
    const { id, member } = connection
    const hello = helloSchema.safeParse(body)
    if (!hello.success) return fail({ kind: 'malformed', message: 'The request is malformed.' })
    const { follows, reads } = hello.data
    this.recordFormat(id, reads).catch(() => undefined) // the table repeats its write
    const isFollowing = follows === member.selfId
    if (isFollowing && connection.stage !== 'following') member.attachments.onPeerConnected()
    connection.stage = isFollowing ? 'following' : 'moving'
    const brought = isFollowing ? undefined : this.#ports.table.get(id)?.brought[follows]
    // While anything is pending here, what the host brought along may not be in the log yet.
    const isSettled = [...member.documents.withPending()].length === 0
    const move = brought && isSettled ? { index: member.machine.index, brought } : null
    const { selfId: hostId, identity } = member
    return ok({ hostId, clusterId: identity.clusterId, move } satisfies Greeting)
  }
}
