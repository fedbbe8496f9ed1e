/**
 * The table of peers, and the module's API on top of it. Most calls are delegated: introductions.ts creates links, peer.ts maintains
 * them, frame-router.ts handles incoming frames, and dialer.ts connects to offline members.
 */

import { assert } from '../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import type { MemberRecord } from '../../../src-shared/members/member.ts'
import type { Message } from '../../consensus/raft/message.ts'
import { encodeMessage } from '../../consensus/raft/wire/message.ts'
import type { SnapshotReader, Transport } from '../../consensus/replica/ports.ts'
import { onOurLinks, parseAddress } from './address.ts'
import { CommitNotices } from './commit-notices.ts'
import { Dialer } from './dialer.ts'
import { encodeFrame, type WholeFrame } from './frame.ts'
import { FrameRouter } from './frame-router.ts'
import { type Bye, type ByeReason, type Hello, plainBye } from './hello.ts'
import { removedBye } from './hello-verdict.ts'
import { Introductions } from './introductions.ts'
import { farewellMs, frameBytesMax, housekeepingMs, statusBytesMax } from './limits.ts'
import type { PeerLink } from './link.ts'
import type { StatusTable } from './member-messages.ts'
import type { ClocksRead, PeerNetworkOptions, RequestResult } from './network.ts'
import { PeerMember } from './peer.ts'
import { PeerAddresses } from './peer-addresses.ts'
import { type PipeIn, type PipeOut, Pipes } from './pipes.ts'
import { type Probed, probe } from './probe.ts'
import type { SendClass } from './send-queue.ts'
import type { SnapshotProgress } from './snapshot-downloader.ts'
import { SnapshotTraffic } from './snapshot-traffic.ts'

/**
 * The transport to the other members: one link to each, redialed by the side that first notices its loss. Incoming messages
 * are checked for sender, receiver and cluster. Undeliverable messages are reported and dropped, because raft retries.
 */
export class PeerNetwork implements Transport {
  readonly #options: PeerNetworkOptions
  readonly #peers = new Map<DeviceId, PeerMember>()
  readonly #addresses: PeerAddresses
  readonly #introductions: Introductions
  readonly #dialer: Dialer
  readonly #snapshots: SnapshotTraffic
  readonly #pipes: Pipes
  readonly #router: FrameRouter
  readonly #notices: CommitNotices
  readonly #clocks = new Map<DeviceId, ClocksRead>()
  /** To be reported at the end of this turn. */
  readonly #unreachable = new Set<DeviceId>()
  #stopHousekeeping: () => void = () => undefined
  #isOpen = false

  constructor(options: PeerNetworkOptions) {
    this.#options = options
    const { clock, random, listener } = options
    this.#addresses = new PeerAddresses({
      listener,
      others: () => this.#others(),
      isOnline: (id) => this.isOnline(id),
      lastingAddresses: options.lastingAddresses,
    })
    const candidates = () => (this.#isOpen ? this.#addresses.candidates() : null)
    this.#introductions = new Introductions(options, random.bytes(16).toHex(), {
      isSearching: () => candidates() !== null,
      onConnected: (link, hello, isNewIncarnation) =>
        this.#onConnected(link, hello, isNewIncarnation),
      onRejected: (bye, link) => this.#onRejected(bye, link),
    })
    this.#dialer = new Dialer({
      clock,
      random,
      candidates,
      isTaken: (text) => this.#addresses.isTaken(text),
      dial: (address, ms) => this.#introductions.dial(address, ms),
    })
    this.#notices = new CommitNotices((message) => this.#sendNow(message), options.atEndOfTurn)
    this.#pipes = new Pipes(options)
    this.#snapshots = new SnapshotTraffic(options, (to, frame) => {
      this.#peers.get(to)?.sendFrame(frame.kind === 'chunk' ? 'chunk' : 'append', frame)
    })
    this.#router = new FrameRouter(options, this.#snapshots)
  }

  /** Starts accepting and dialing members. */
  start(): void {
    assert(!this.#isOpen, 'a network is started once')
    this.#isOpen = true
    const { listener, clock } = this.#options
    listener.admitMembers({
      knows: (pin) => this.#options.members().some((member) => member.pin === pin),
      refused: (pin) => this.#options.events.onRefusedKey?.(pin),
      accept: (incoming) => this.#introductions.accept(incoming),
      acceptPipe: (pin, stream) => {
        const member = this.#others().find((each) => each.pin === pin)
        if (member === undefined || !this.#peers.get(member.id)?.hasLink) return false
        this.#pipes.accept(member.id, stream)
        return true
      },
    })
    this.#stopHousekeeping = clock.every(housekeepingMs, () => {
      for (const peer of this.#peers.values()) peer.check(this.#options.slowdown())
    })
    this.membersChanged()
  }

  /** Dials new members, and disconnects those that are removed or shut out with a bye. */
  membersChanged(): void {
    if (!this.#isOpen) return
    for (const { id } of [...this.#peers.values()]) {
      const record = this.#record(id)
      if (record === undefined) this.#cut(id, plainBye('unknown-member'))
      else if (record.removedAt !== null) this.#cut(id, removedBye(this.#selfId, record))
      else if (this.#options.isShutOut?.(id)) this.#cut(id, plainBye('closing', this.#selfId))
    }
    for (const { id } of this.#others()) this.#peer(id)
    this.#dialer.refresh()
  }

  /** Adds an address to dial, from discovery or from the user. */
  hint(address: string): void {
    this.#dialer.hint(address)
  }

  /** Call after a network change: pings the existing links and retries failed addresses. */
  onNetworkChanged(): void {
    for (const peer of this.#peers.values()) peer.checkAlive()
    this.#dialer.forgetFailures()
  }

  /** Call after sleep: drops all links, which may be dead, and retries failed addresses. */
  wake(): void {
    for (const peer of this.#peers.values()) peer.terminate('the machine was asleep')
    this.#dialer.forgetFailures()
  }

  send(message: Message): void {
    assert(message.type !== 'MsgSnap', 'a snapshot travels beside its message')
    this.#notices.send(message)
  }

  #sendNow(message: Message): void {
    const id = String(message.to)
    const frame = encodeFrame({ kind: 'raft', message: encodeMessage(message) })
    if (frame.length > frameBytesMax) {
      this.#options.log.error(`net: a ${message.type} of ${frame.length} bytes cannot be sent`)
      return this.#reportUnreachable(id)
    }
    if (this.#peers.get(id)?.send(classOf(message), frame) !== true) this.#reportUnreachable(id)
  }

  sendSnapshot(
    message: Message,
    reader: SnapshotReader,
    settled: (arrived: boolean) => void,
  ): void {
    assert(message.type === 'MsgSnap', 'beside a snapshot travels its own message')
    if (this.#isOpen && this.#peers.get(String(message.to))?.hasLink) {
      return this.#snapshots.send(message, reader, settled)
    }
    // Settles asynchronously, to avoid re-entering the caller.
    const { log } = this.#options
    reader
      .close()
      .catch((error: unknown) => log.warn(`net: cannot close a snapshot: ${String(error)}`))
      .finally(() => settled(false))
  }

  /** Sends the request `name` to a member. Always resolves, at the latest with a timeout. */
  request(id: DeviceId, name: string, body: unknown, timeoutMs: number): Promise<RequestResult> {
    const peer = this.#peers.get(id)
    return peer?.request(name, body, timeoutMs) ?? Promise.resolve(fail({ kind: 'unreachable' }))
  }

  /** Opens a separate connection to receive file bytes from a member; null: use the link instead. */
  async pipeFrom(id: DeviceId): Promise<PipeIn | null> {
    const { zones } = this.#options.listener
    const [text = ''] = this.addressesOf(id).flatMap((each) => onOurLinks(each, zones))
    const address = parseAddress(text)
    const pin = this.#others().find((member) => member.id === id)?.pin ?? null
    if (!this.#peers.get(id)?.hasLink || !address.ok || pin === null) return null
    const pipe = await this.#pipes.from(id, pin, address.value)
    if (this.#peers.get(id)?.hasLink) return pipe
    pipe?.close()
    return null
  }

  /** Null if the member has not opened a pipe to us. */
  pipeTo(id: DeviceId): PipeOut | null {
    return this.#pipes.to(id)
  }

  /** Best effort, to every connected member: never blocks, never retries. */
  broadcastStatus(table: StatusTable): void {
    const frame = encodeFrame({ kind: 'status', table })
    assert(frame.length <= statusBytesMax, 'a status table has at most a row per member')
    for (const peer of this.#peers.values()) peer.send('urgent', frame)
  }

  /** Progress of the incoming snapshot; null if there is none. */
  get incoming(): SnapshotProgress | null {
    return this.#snapshots.incoming
  }

  /** Whether the member has a responsive link. */
  isOnline(id: DeviceId): boolean {
    return this.#peers.get(id)?.isOnline ?? false
  }

  /** Upper estimate of the round-trip time; null: not measured yet. */
  roundTripMs(id: DeviceId): number | null {
    return this.#peers.get(id)?.roundTripMs ?? null
  }

  /** ISO 8601 UTC; null: not since the start. */
  lastSeen(id: DeviceId): string | null {
    return this.#peers.get(id)?.lastSeen ?? null
  }

  /** Where a member was reached or said that it listens, newest first. */
  addressesOf(id: DeviceId): readonly string[] {
    return this.#addresses.of(id)
  }

  /** Both wall clocks at the member's last hello; null if there was none since the start. */
  clocksRead(id: DeviceId): ClocksRead | null {
    return this.#clocks.get(id) ?? null
  }

  /** Checks whether a member is at an address, without sending a hello. */
  probe(address: string, pin: string | null): Promise<Probed> {
    return probe(this.#options, address, pin)
  }

  /** Sends a bye to all members. The listener stays open, because it belongs to the install. */
  async close(): Promise<void> {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#stopHousekeeping()
    this.#dialer.close()
    this.#options.listener.admitMembers(null)
    this.#snapshots.close()
    this.#introductions.close()
    const bye = plainBye('closing', this.#selfId)
    await Promise.all([...this.#peers.values()].map((peer) => peer.leave(bye, farewellMs)))
  }

  /** Closes the links to a device that is no member any more, or is shut out. */
  #cut(id: DeviceId, bye: Bye): void {
    this.#snapshots.cut(id)
    this.#pipes.cut(id)
    this.#peers.get(id)?.close(bye)
    this.#peers.delete(id)
  }

  get #selfId(): DeviceId {
    return this.#options.self.nodeId
  }

  #record(id: DeviceId): MemberRecord | undefined {
    return this.#options.members().find((member) => member.id === id)
  }

  #others(): readonly MemberRecord[] {
    const { members, isShutOut } = this.#options
    return members().filter(
      ({ id, removedAt }) => removedAt === null && id !== this.#selfId && !isShutOut?.(id),
    )
  }

  #peer(id: DeviceId): PeerMember {
    const known = this.#peers.get(id)
    if (known !== undefined) return known
    const peer = new PeerMember(id, this.#options, {
      frame: (from, frame, link) => this.#onFrame(from, frame, link),
      presence: (of, online) => this.#presence(of, online),
      relinked: (of) => this.#snapshots.onRelinked(of.id),
      lost: (of, reason) => this.#onLost(of, reason),
    })
    this.#peers.set(id, peer)
    return peer
  }

  #onConnected(link: PeerLink, hello: Hello, isNewIncarnation: boolean): void {
    const { id } = hello
    this.#addresses.onConnected(link, hello)
    if (hello.wall !== null) {
      this.#clocks.set(id, { theirs: hello.wall, ours: this.#options.clock.wall() })
    }
    const peer = this.#peer(id)
    if (isNewIncarnation) {
      peer.requests.failAll('lost')
      this.#snapshots.onRestarted(id)
    }
    peer.attach(link, this.#selfId, isNewIncarnation)
    this.#options.events.onHello(id, hello)
  }

  #presence(peer: PeerMember, online: boolean): void {
    if (!this.#isOpen) return
    this.#options.log.info(`net: ${peer.id} is ${online ? 'online' : 'offline'}`)
    this.#options.events.onPresence(peer.id, online)
    if (!online) this.#dialer.refresh()
  }

  #onLost(peer: PeerMember, reason: string): void {
    this.#snapshots.onLost(peer.id)
    this.#pipes.cut(peer.id)
    if (!this.#isOpen) return
    this.#options.log.info(`net: lost the connection to ${peer.id}: ${reason}`)
    this.#reportUnreachable(peer.id)
    this.#dialer.refresh()
  }

  /** Reports a bye in which a peer refuses this device. */
  #onRejected(bye: Bye, link: PeerLink): void {
    if (!this.#isOpen || !rejectionReasons.has(bye.reason)) return
    const record = bye.from === null ? undefined : this.#record(bye.from)
    const isKnown = record?.removedAt === null && record.pin === link.proof.pin
    this.#options.events.onRejected(bye, isKnown)
  }

  #onFrame(peer: PeerMember, frame: WholeFrame, link: PeerLink): void {
    if (!this.#isOpen) return
    if (frame.kind === 'bye') return this.#onRejected({ ...frame.bye, from: peer.id }, link)
    const error = this.#router.route(peer, frame)
    if (error === null) return
    this.#options.log.warn(`net: ${peer.id} sent ${error}; connection closed`)
    link.reject(error)
  }

  /** Reports once, in a microtask, to avoid re-entering the caller of `send`. */
  #reportUnreachable(id: DeviceId): void {
    this.#unreachable.add(id)
    if (this.#unreachable.size > 1) return
    queueMicrotask(() => {
      const lost = [...this.#unreachable]
      this.#unreachable.clear()
      if (this.#isOpen) for (const each of lost) this.#options.events.onUnreachable(each)
    })
  }
}

/** Bye reasons that reject this device, not just one link. */
const rejectionReasons: ReadonlySet<ByeReason> = new Set([
  'foreign-cluster',
  'unknown-member',
  'removed',
  'clone',
  'forgetful',
  'wrong-key',
])

/** Elections and acknowledgements are small and urgent; what carries entries waits behind them. */
function classOf(message: Message): SendClass {
  return message.type === 'MsgApp' || message.type === 'MsgProp' ? 'append' : 'urgent'
}
