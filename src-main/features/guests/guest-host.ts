import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { logRequest } from '../../core/cluster/catch-up/log-server.ts'
import type { GuestPeers } from '../../core/cluster/guest-peers.ts'
import type { Ticker } from '../../core/cluster/timing/ticker.ts'
import type { Carrier } from '../../core/notes/carrying/carrier.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import { isFromOldRelease } from '../../network/identity/releases.ts'
import type { RequestResult } from '../../network/transport/network.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'
import { Allowance } from './allowance.ts'
import { countBrought } from './bringing.ts'
import { Greeter, type GreeterPorts, type GreetingMember, type Visit } from './greeter.ts'
import type { GuestRecord } from './guest-table.ts'
import {
  carryingRequests,
  erasedRequest,
  helloRequest,
  helloSchema,
  malformed,
  notAllowed,
  notNow,
  readingRequests,
  releaseSchema,
  tooMany,
  tooOld,
} from './protocol.ts'
import { type MessageSocket, RequestChannel, type SocketListener } from './request-channel.ts'
import { ServedCopies, type ServedLog } from './served-copies.ts'

/** Admitted at one time. */
export const guestsMax = 16

/** What serving guests needs of the membership. */
export interface HostingMember extends GreetingMember {
  readonly machine: Pick<StateMachine, 'state' | 'index' | 'hashes'>
  readonly documents: Pick<Documents, 'withPending' | 'flush'>
  readonly peers: Pick<Peers, 'handleFromPeer'>
  readonly carrier: Pick<Carrier, 'onConnectionChange'>
  readonly attachments: Pick<Attachments, 'onPeerConnected'>
  readonly ticker: Pick<Ticker, 'wakeIfIsolated'>
}

export interface GuestHostPorts extends GreeterPorts {
  readonly clock: Clock
  /** Null while the device starts, switches to another group or closes. */
  member(): HostingMember | null
  /** A guest was updated, or has turned out to need an update. */
  changed?(): void
}

interface Connection extends Visit {
  /** A connection never sees the logs of two memberships. */
  readonly member: HostingMember
  stage: 'new' | 'switching' | 'following'
}

/** Serves a device's guests, and enforces their rights [V14]. The caller authenticates them. */
export class GuestHost implements GuestPeers {
  readonly #ports: GuestHostPorts
  readonly #connections = new Map<DeviceId, Connection>()
  readonly #allowances = new Map<DeviceId, Allowance>()
  readonly #served: ServedCopies
  readonly #greeter: Greeter

  constructor(ports: GuestHostPorts) {
    this.#ports = ports
    this.#served = new ServedCopies(ports.table)
    this.#greeter = new Greeter(ports, this.#served, this.#connections)
  }

  /** Call when a membership's files are open, and before it starts. */
  async begin(log: ServedLog): Promise<void> {
    await Promise.all(this.#listAdmitted().map((id) => this.#served.begin(id, log)))
  }

  /** False: the id is or was a guest's or a member's [V16], there are `guestsMax` already, or the device is busy. */
  async admit(id: DeviceId, name: string, tokenHash = ''): Promise<boolean> {
    const { table, member } = this.#ports
    const isFree = table.get(id) === undefined && member()?.machine.state.members.has(id) === false
    if (!isFree || this.#listAdmitted().length >= guestsMax) return false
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
      served: {},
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
        void this.#served.end(id, connection.reach)
        member.carrier.onConnectionChange(id)
      },
    })
    const connection: Connection = { id, channel, member, stage: 'new', reach: 0 }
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
    if (isErasing) {
      for (const { channel } of this.#connections.values())
        void channel.request(erasedRequest, null, 0)
      // Erasing removes the table, so a full disk need not stop it.
      await Promise.allSettled(this.#listAdmitted().map((id) => this.revoke(id)))
    }
    this.disconnectAll()
    if (this.hasAny()) await member.documents.flush()
    for (const id of this.#listAdmitted()) {
      const record = table.get(id)
      if (record?.isRevoked === false) {
        const brought = { ...record.brought, [member.selfId]: countBrought(member, id) }
        await table.put({ ...record, brought })
      }
    }
  }

  /** By their last greeting: a guest gets its update only from this device. One that has never connected holds no notes. */
  listTooOld(): readonly GuestRecord[] {
    return this.#ports.table
      .all()
      .filter(({ isRevoked, lastContact }) => !isRevoked && lastContact !== null)
      .filter(isFromOldRelease)
  }

  isAdmitted(id: DeviceId): boolean {
    return this.#ports.table.get(id)?.isRevoked === false
  }

  hasAny(): boolean {
    return this.#listAdmitted().length > 0
  }

  mayBring(from: DeviceId, author: DeviceId): boolean {
    const record = this.#ports.table.get(from)
    if (record?.turn?.kind === 'overtaken') return false
    return record === undefined || (!record.isRevoked && author === from)
  }

  /** A guest may not bring it under that name [V14], but a move makes it the guest's own. */
  onReturned(from: DeviceId): void {
    if (this.#connections.has(from)) void this.#greeter.turns.requireMove(from)
  }

  online(): readonly DeviceId[] {
    return [...this.#connections.values()].flatMap(({ id, stage, member }) =>
      stage === 'following' && !isCutOff(member) ? id : [],
    )
  }

  async request(to: DeviceId, name: string, body: unknown, ms: number): Promise<RequestResult> {
    const connection = this.#connections.get(to)
    return connection?.channel.request(name, body, ms) ?? fail({ kind: 'unreachable' })
  }

  /** Resolves when it is durable. */
  async #recordFormat(id: DeviceId, reads: number): Promise<void> {
    const { table } = this.#ports
    const record = table.get(id)
    if (record === undefined || record.reads === reads) return
    const saving = table.put({ ...record, reads })
    this.#ports.changed?.()
    await saving
  }

  #listAdmitted(): readonly DeviceId[] {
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
    if (isCutOff(member)) return fail(notNow)
    if (stage === 'new' || (isCarrying && stage !== 'following')) return fail(notNow)
    if (name === logRequest) return this.#readLog(connection, body)
    return member.peers.handleFromPeer(id, name, body)
  }

  async #readLog(connection: Connection, body: unknown): Promise<PeerReply> {
    const { id, member } = connection
    const reply = await member.peers.handleFromPeer(id, logRequest, body)
    connection.reach = Math.max(connection.reach, member.machine.index)
    return reply
  }

  async #greet(connection: Connection, body: unknown): Promise<PeerReply> {
    const { id, member } = connection
    const release = releaseSchema.safeParse(body)
    if (!release.success) return fail(malformed)
    this.#recordFormat(id, release.data.reads).catch(() => undefined) // the table repeats its write
    // Its socket stays open, because an old phone looks for its update when that is welcomed.
    if (isFromOldRelease(release.data)) return fail(tooOld)
    const hello = helloSchema.safeParse(body)
    if (!hello.success) return fail(malformed)
    const { follows } = hello.data
    const greeting = await this.#greeter.answer(connection, hello.data)
    const isFollowing = follows === member.selfId && greeting.verdicts[0]?.kind === 'fits'
    if (isFollowing && connection.stage !== 'following') member.attachments.onPeerConnected()
    if (isFollowing) member.ticker.wakeIfIsolated()
    connection.stage = isFollowing ? 'following' : 'switching'
    return ok(greeting)
  }
}

/** The group gives it no link, so it cannot learn of a revocation that it has lost [V58]. */
function isCutOff({ self }: HostingMember): boolean {
  return self.isFenced || self.isRemoved
}
