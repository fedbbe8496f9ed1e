import type { MemberNetwork } from '../../src-main/app/membership/membership-options.ts'
import type { Message } from '../../src-main/consensus/raft/message.ts'
import { decodeMessage, encodeMessage } from '../../src-main/consensus/raft/wire/message.ts'
import type { SnapshotReader } from '../../src-main/consensus/replica/ports.ts'
import {
  decodeFrame,
  encodeFrame,
  type PeerFrame,
  type PeerResponse,
} from '../../src-main/network/transport/frame.ts'
import type { Bye, Hello } from '../../src-main/network/transport/hello.ts'
import {
  incarnationAfter,
  judgeHello,
  judgeMessage,
  removedBye,
} from '../../src-main/network/transport/hello-verdict.ts'
import { redialMsMin, suspectMs } from '../../src-main/network/transport/limits.ts'
import type { StatusTable } from '../../src-main/network/transport/member-messages.ts'
import type {
  PeerNetworkOptions,
  RequestFailure,
} from '../../src-main/network/transport/network.ts'
import { PendingRequests } from '../../src-main/network/transport/pending-requests.ts'
import type { Probed } from '../../src-main/network/transport/probe.ts'
import { SnapshotTraffic } from '../../src-main/network/transport/snapshot-traffic.ts'
import type { DeviceId } from '../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/basics/outcome.ts'
import type { Incarnation } from './agenda.ts'

/** What carries bytes between the processes. */
export interface Transport {
  /** It takes part: it meets everybody that it can reach. */
  connectAll(links: Links): void
  /** A message of raft, which may be lost, doubled or late. */
  send(from: Links, message: Message): void
  sendSnapshot(
    from: Links,
    message: Message,
    stream: { readonly reader: SnapshotReader; settled(arrived: boolean): void },
  ): void
  /** As it was of late. */
  roundTripMs(from: number, to: number): number | null
  /** All else comes once and in order over a way that is open. */
  put(from: Links, to: number, frame: Uint8Array): void
}

export interface LinksOptions
  extends Pick<
    PeerNetworkOptions,
    'self' | 'members' | 'incarnations' | 'lastIndex' | 'term' | 'clock' | 'log' | 'events'
  > {
  readonly incarnation: Incarnation
  readonly transport: Transport
  /** Drawn anew at each start. */
  readonly session: string
  /** Of its key. */
  readonly pin: string
  /** A life of another member has introduced itself, and was welcome. */
  onConnected(session: string): void
}

/**
 * A process's simulated network. It uses the real frames, hellos and hello checks, without sockets. An unknown peer's hello is
 * checked before anything else from it is read, as in introductions.ts; what is dropped here would have closed a link there.
 */
export class Links implements MemberNetwork {
  readonly #options: LinksOptions
  /** Whose hello was welcome, by session. */
  readonly #welcome = new Map<string, DeviceId>()
  /** Who was refused is not judged again before this moment. */
  readonly #rejectedUntil = new Map<string, number>()
  readonly #lastReceivedAt = new Map<DeviceId, number>()
  readonly #requests = new Map<DeviceId, PendingRequests>()
  readonly #snapshots: SnapshotTraffic
  #isStarted = false

  constructor(options: LinksOptions) {
    this.#options = options
    this.#snapshots = new SnapshotTraffic(options, (to, frame) => this.#put(to, frame))
  }

  get incarnation(): Incarnation {
    return this.#options.incarnation
  }

  /** Its member takes part. */
  get isStarted(): boolean {
    return this.#isStarted
  }

  start(): void {
    this.#isStarted = true
    this.#options.transport.connectAll(this)
  }

  async close(): Promise<void> {
    this.#isStarted = false
  }

  get session(): string {
    return this.#options.session
  }

  get pin(): string {
    return this.#options.pin
  }

  /** There is somebody who answers. */
  isOnline(id: DeviceId): boolean {
    const lastReceivedAt = this.#lastReceivedAt.get(id) ?? Number.NEGATIVE_INFINITY
    return this.#options.clock.now() - lastReceivedAt < suspectMs
  }

  lost(id: DeviceId): void {
    if (!this.#lastReceivedAt.delete(id)) return
    this.#requests.get(id)?.failAll('lost')
    this.#snapshots.onLost(id)
  }

  /** What was sent there is lost, or the way is. */
  unreachable(id: DeviceId): void {
    this.lost(id)
    this.#options.events.onUnreachable(id)
  }

  // ---- what there is only where addresses are ----------------------------------------------------------------------

  readonly incoming = null
  hint(): void {}
  onNetworkChanged(): void {}
  wake(): void {}
  roundTripMs(id: DeviceId): number | null {
    return this.#options.transport.roundTripMs(this.incarnation.id, Number(id))
  }
  lastSeen(): null {
    return null
  }
  addressesOf(): readonly string[] {
    return []
  }
  clocksRead(): null {
    return null
  }
  async probe(): Promise<Probed> {
    throw new Error('there are no addresses here')
  }

  // ---- out ---------------------------------------------------------------------------------------------------------

  /** Looks whether it is there. */
  greet(id: DeviceId): void {
    this.#putBytes(id, this.hello())
  }

  /** The first frame of a new link. */
  hello(): Uint8Array {
    const { self, session, lastIndex, term, clock, members } = this.#options
    const hello: Hello = {
      cluster: self.clusterId,
      id: self.nodeId,
      name: self.name,
      version: self.version,
      boot: self.bootCounter,
      session,
      lastIndex: lastIndex(),
      term: term() || null,
      wall: clock.wall(),
      isJoining: self.isJoining,
      addresses: [],
      members: members(),
    }
    return encodeFrame({ kind: 'hello', hello })
  }

  frameOf(message: Message): Uint8Array {
    return encodeFrame({ kind: 'raft', message: encodeMessage(message) })
  }

  send(message: Message): void {
    this.#options.transport.send(this, message)
  }

  sendSnapshot(
    message: Message,
    reader: SnapshotReader,
    settled: (arrived: boolean) => void,
  ): void {
    this.#options.transport.sendSnapshot(this, message, { reader, settled })
  }

  /** Its chunks are frames like all others. */
  stream(message: Message, reader: SnapshotReader, settled: (arrived: boolean) => void): void {
    if (this.isOnline(String(message.to))) return this.#snapshots.send(message, reader, settled)
    // Not in this turn: whoever sends is in the middle of something.
    reader
      .close()
      .catch(() => undefined) // nothing was written
      .finally(() => settled(false))
  }

  request(
    id: DeviceId,
    name: string,
    body: unknown,
    ms: number,
  ): Promise<Outcome<unknown, RequestFailure>> {
    if (!this.isOnline(id)) return Promise.resolve(fail({ kind: 'unreachable' }))
    const requests = this.#requestsOf(id)
    if (requests.isFull) return Promise.resolve(fail({ kind: 'too-many' }))
    const { id: number, response } = requests.open(ms)
    this.#put(id, { kind: 'request', id: number, name, body })
    return response
  }

  /** All bytes come over the links here. */
  async pipeFrom(): Promise<null> {
    return null
  }

  pipeTo(): null {
    return null
  }

  broadcastStatus(table: StatusTable): void {
    const frame = encodeFrame({ kind: 'status', table })
    // As over real links, which stay while two followers at rest have nothing to say to each other.
    for (const id of this.#lastReceivedAt.keys()) this.#putBytes(id, frame)
  }

  /** The removed are told so, and heard no more. Who was a stranger may be a member now. */
  membersChanged(): void {
    this.#rejectedUntil.clear()
    for (const record of this.#options.members()) {
      if (record.removedAt === null || record.id === this.#options.self.nodeId) continue
      if (!this.#forget(record.id)) continue
      this.#put(record.id, { kind: 'bye', bye: removedBye(this.#options.self.nodeId, record) })
    }
  }

  #forget(id: DeviceId): boolean {
    const sessions = [...this.#welcome].filter(([, each]) => each === id)
    for (const [session] of sessions) this.#welcome.delete(session)
    this.lost(id)
    if (sessions.length > 0) this.#snapshots.cut(id)
    return sessions.length > 0
  }

  #put(id: DeviceId, frame: PeerFrame): void {
    this.#putBytes(id, encodeFrame(frame))
  }

  #putBytes(to: DeviceId, frame: Uint8Array): void {
    this.#options.transport.put(this, Number(to), frame)
  }

  #requestsOf(id: DeviceId): PendingRequests {
    const requests =
      this.#requests.get(id) ??
      new PendingRequests(this.#options.clock, this.#options.self.bootCounter)
    this.#requests.set(id, requests)
    return requests
  }

  // ---- in ----------------------------------------------------------------------------------------------------------

  /** A frame has come from another process. Answers how its link would end, with a goodbye; null: it was heard. */
  receive(from: Links, bytes: Uint8Array): Bye | null {
    const { clock } = this.#options
    if ((this.#rejectedUntil.get(from.session) ?? 0) > clock.now()) return null
    if (!this.#welcome.has(from.session)) {
      const bye = this.#connect(from.hello(), from)
      if (bye !== null) {
        this.#rejectedUntil.set(from.session, clock.now() + redialMsMin)
        return bye
      }
    }
    const id = this.#welcome.get(from.session) as DeviceId
    const wasOnline = this.isOnline(id)
    this.#lastReceivedAt.set(id, clock.now())
    if (!wasOnline) this.#options.events.onPresence(id, true)
    const decoded = decodeFrame(bytes)
    const error = decoded.ok ? this.#handleFrame(id, decoded.value, from) : decoded.error
    if (error !== null) throw new Error(`${this.#options.self.nodeId} hears from ${id} ${error}`)
    return null
  }

  /** Somebody introduces itself, for the first time or over a new link. */
  #connect(bytes: Uint8Array, from: Links): Bye | null {
    const { self, session, members, incarnations, events } = this.#options
    const frame = decodeFrame(bytes)
    if (!frame.ok || frame.value.kind !== 'hello') throw new Error('a hello can be read')
    const { hello } = frame.value
    const proof = { pin: from.pin, exported: () => new Uint8Array(0) }
    const judging = {
      self: { ...self, boot: self.bootCounter, session },
      members: members(),
      incarnations,
    }
    const verdict = judgeHello(hello, proof, judging)
    if (verdict.kind === 'reject') return verdict.bye
    const before = incarnations.get(hello.id)
    incarnations.set(hello.id, incarnationAfter(hello, before))
    if (before !== undefined && before.session !== hello.session) {
      this.#snapshots.onRestarted(hello.id)
    }
    this.#welcome.set(hello.session, hello.id)
    this.#options.onConnected(hello.session)
    events.onHello(hello.id, hello)
    this.greet(hello.id)
    return null
  }

  /** It would not have us. Believed only where a member said so, with its own key. */
  onRejected(bye: Bye, from: Links): void {
    const record = this.#options.members().find(({ id }) => id === bye.from)
    this.#options.events.onRejected(bye, record?.removedAt === null && record.pin === from.pin)
  }

  /** Answers what no honest device sends, or null. */
  #handleFrame(id: DeviceId, frame: PeerFrame, from: Links): string | null {
    const { events } = this.#options
    switch (frame.kind) {
      case 'raft':
        return this.#message(id, frame.message)
      case 'status':
        events.onStatus(id, frame.table)
        return null
      case 'request':
        events
          .onRequest(id, frame.name, frame.body)
          .then((response) => this.#respond(id, frame.id, response))
          .catch((error: unknown) => events.onBroken(error))
        return null
      case 'response':
        this.#requests.get(id)?.resolve(frame.id, frame.response)
        return null
      case 'bye':
        this.onRejected({ ...frame.bye, from: id }, from)
        return null
      case 'hello':
        // What was on its way over the link before may be lost.
        this.#snapshots.onRelinked(id)
        return null
      case 'part':
        return 'a part of a frame'
      case 'offer': {
        const message = this.#judged(id, frame.message)
        if (!message.ok) return message.error
        this.#snapshots.onOffer(id, { ...frame, message: message.value })
        return null
      }
      default:
        return this.#snapshots.receive(id, frame)
    }
  }

  #respond(to: DeviceId, id: number, response: PeerResponse): void {
    this.#put(to, { kind: 'response', id, response })
  }

  #message(id: DeviceId, bytes: Uint8Array): string | null {
    const message = this.#judged(id, bytes)
    if (!message.ok) return message.error
    this.#options.events.onMessage(message.value)
    return null
  }

  #judged(id: DeviceId, bytes: Uint8Array): Outcome<Message, string> {
    const { self, term } = this.#options
    const decoded = decodeMessage(bytes)
    if (!decoded.ok) return fail(`a message that cannot be read: ${decoded.error.kind}`)
    const between = { self: BigInt(self.nodeId), peer: BigInt(id), term: term() }
    const error = judgeMessage(decoded.value, between)
    return error === null ? ok(decoded.value) : fail(error)
  }
}
