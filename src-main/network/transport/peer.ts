import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { encodeFrame, type PeerFrame, type WholeFrame } from './frame.ts'
import { FrameParts } from './frame-parts.ts'
import { type Bye, plainBye } from './hello.ts'
import {
  frameBytesMax,
  linksPerPeerMax,
  noResponseMs,
  pingMs,
  silentMs,
  socketBytesMax,
  suspectMs,
} from './limits.ts'
import type { PeerLink } from './link.ts'
import type { PeerNetworkOptions, RequestResult } from './network.ts'
import { PendingRequests } from './pending-requests.ts'
import { RateLimit } from './rate-limit.ts'
import { RoundTrip } from './round-trip.ts'
import { type SendClass, SendQueue } from './send-queue.ts'
import { SendWindow } from './send-window.ts'

export interface PeerHandlers {
  frame(peer: PeerMember, frame: WholeFrame, link: PeerLink): void
  /** The peer has gained a responsive link, or lost the last one. */
  presence(peer: PeerMember, online: boolean): void
  /** The active link has changed. Frames in flight on the old link may be lost. */
  relinked(peer: PeerMember): void
  /** The last link is gone. */
  lost(peer: PeerMember, reason: string): void
}

/**
 * The network state of another member: links, send queue and outstanding requests.
 *
 * Both sides may dial, so there can briefly be two links. The side with the lower id keeps the newest and closes the other with
 * a bye. The newest wins because a device dials only when it has no responsive link. The side with the higher id never closes a
 * duplicate, so the two sides cannot close both links.
 */
export class PeerMember {
  readonly id: DeviceId
  readonly requests: PendingRequests
  readonly #clock: Clock
  readonly #handlers: PeerHandlers
  readonly #isDecider: boolean
  readonly #queue = new SendQueue()
  /** Frames are sent on the last link. */
  #links: PeerLink[] = []
  readonly #rateLimit: RateLimit
  /** Links that the rate limit has paused. */
  readonly #paused = new Set<PeerLink>()
  readonly #sendWindows = new WeakMap<PeerLink, SendWindow>()
  readonly #trip: RoundTrip
  #isPumpScheduled = false
  #isOnline = false
  #lastReceivedAt = 0
  /** Time of our first send since we last received anything from the peer. */
  #awaitingReplySince: number | null = null
  #pingedAt: number | null = null
  #lastSeen: string | null = null
  #left: () => void = () => undefined

  constructor(
    id: DeviceId,
    { self, clock }: Pick<PeerNetworkOptions, 'self' | 'clock'>,
    handlers: PeerHandlers,
  ) {
    this.id = id
    this.#clock = clock
    this.#handlers = handlers
    this.#isDecider = BigInt(self.nodeId) < BigInt(id)
    this.requests = new PendingRequests(clock, self.bootCounter)
    this.#rateLimit = new RateLimit(clock)
    this.#trip = new RoundTrip(clock)
  }

  get hasLink(): boolean {
    return this.#links.length > 0
  }

  /** The peer has a link, and no ping is overdue. */
  get isOnline(): boolean {
    return this.#isOnline
  }

  /** Upper estimate of the round-trip time; null: not measured yet. */
  get roundTripMs(): number | null {
    return this.#trip.ms
  }

  /** Wall time of the last contact; null: never since the start. */
  get lastSeen(): string | null {
    return this.#isOnline ? this.#clock.wall() : this.#lastSeen
  }

  /** Adds a link whose hello was accepted. `isNewIncarnation`: the peer has restarted, so its older links are dead. */
  attach(link: PeerLink, self: DeviceId, isNewIncarnation: boolean): void {
    const older = this.#links
    this.#links = [...older, link]
    this.#queue.restart()
    const sendWindow = new SendWindow(this.#clock)
    this.#sendWindows.set(link, sendWindow)
    const parts = new FrameParts()
    link.listen({
      onActivity: () => this.#onActivity(),
      marked: (mark) => {
        if (mark < 0) return this.#trip.onPong(mark)
        sendWindow.onPong(mark)
        this.#schedulePump()
      },
      frame: (frame) => this.#frame(frame, parts, link),
      closed: (reason) => this.#onClosed(link, reason),
    })
    for (const old of older) {
      if (isNewIncarnation) old.terminate('the other device restarted')
      else if (this.#isDecider) old.close(plainBye('superseded', self))
    }
    if (older.length >= linksPerPeerMax) older[0]?.terminate('too many links')
    this.#onActivity()
    this.#handlers.relinked(this)
    this.#measure()
    this.#schedulePump()
  }

  /** False if the frame is dropped: there is no link, or the queue is full. */
  send(kind: SendClass, frame: Uint8Array): boolean {
    if (!this.hasLink || !this.#queue.push(kind, frame)) return false
    this.#schedulePump()
    return true
  }

  sendFrame(kind: SendClass, frame: PeerFrame): boolean {
    return this.send(kind, encodeFrame(frame))
  }

  /** Always resolves, at the latest with a timeout. */
  request(name: string, body: unknown, timeoutMs: number): Promise<RequestResult> {
    if (!this.hasLink) return Promise.resolve(fail({ kind: 'unreachable' }))
    if (this.requests.isFull) return Promise.resolve(fail({ kind: 'too-many' }))
    const { id, response } = this.requests.open(timeoutMs)
    const frame = encodeFrame({ kind: 'request', id, name, body: body ?? null })
    if (frame.length > frameBytesMax) this.requests.fail(id, { kind: 'too-large' })
    else if (!this.send('append', frame)) this.requests.fail(id, { kind: 'too-many' })
    return response
  }

  /** Call once a second: pings silent links and closes dead ones. */
  check(slowdown: number): void {
    if (!this.hasLink) return
    this.#measure(slowdown)
    const now = this.#clock.now()
    if (now - this.#lastReceivedAt >= silentMs) return this.terminate('silent')
    const awaitedMs = this.#awaitingReplySince === null ? 0 : now - this.#awaitingReplySince
    if (this.#pingedAt === null) {
      if (now - this.#lastReceivedAt < pingMs && awaitedMs < noResponseMs) return
      this.checkAlive()
    } else if (now - this.#pingedAt >= suspectMs - noResponseMs) this.#setOnline(false)
  }

  #measure(slowdown = 1): void {
    const mark = this.#trip.due(slowdown)
    if (mark !== null) this.#links.at(-1)?.mark(mark)
  }

  /** Pings the peer. Without a prompt response it counts as offline and is redialed. */
  checkAlive(): void {
    if (!this.hasLink || this.#pingedAt !== null) return
    this.#pingedAt = this.#clock.now()
    for (const link of this.#links) link.ping()
  }

  close(bye: Bye): void {
    for (const link of this.#links) link.close(bye)
  }

  /** Sends a bye and resolves when all links are closed, by force after `ms`. */
  async leave(bye: Bye, ms: number): Promise<void> {
    if (!this.hasLink) return
    const closed = new Promise<void>((settle) => {
      this.#left = settle
    })
    this.close(bye)
    const stopClock = this.#clock.after(ms, () => this.terminate('timed out while closing'))
    await closed
    stopClock()
  }

  terminate(reason: string): void {
    for (const link of [...this.#links]) link.terminate(reason)
  }

  #frame(frame: PeerFrame, parts: FrameParts, link: PeerLink): void {
    const pauseMs = this.#rateLimit.take()
    if (pauseMs > 0 && !this.#paused.has(link)) {
      this.#paused.add(link)
      link.pause()
      this.#clock.after(pauseMs, () => {
        this.#paused.delete(link)
        link.resume()
      })
    }
    if (frame.kind !== 'part') return this.#handlers.frame(this, frame, link)
    const whole = parts.add(frame)
    if (!whole.ok) link.reject(whole.error)
    else if (whole.value !== null) this.#handlers.frame(this, whole.value, link)
  }

  #onActivity(): void {
    this.#lastReceivedAt = this.#clock.now()
    this.#awaitingReplySince = null
    this.#pingedAt = null
    if (!this.#isOnline) this.#setOnline(true)
  }

  #setOnline(isOnline: boolean): void {
    if (this.#isOnline === isOnline || (isOnline && !this.hasLink)) return
    if (!isOnline) this.#lastSeen = this.#clock.wall()
    this.#isOnline = isOnline
    this.#handlers.presence(this, isOnline)
  }

  #onClosed(link: PeerLink, reason: string): void {
    const wasActive = this.#links.at(-1) === link
    this.#links = this.#links.filter((each) => each !== link)
    if (this.hasLink) {
      if (wasActive) this.#queue.restart()
      if (wasActive) this.#handlers.relinked(this)
      return this.#schedulePump()
    }
    this.#queue.clear()
    this.#awaitingReplySince = null
    this.#pingedAt = null
    this.requests.failAll('lost')
    this.#setOnline(false)
    this.#handlers.lost(this, reason)
    this.#left()
  }

  /** Sends in a microtask, so that the frames of one turn go out in one write. */
  #schedulePump(): void {
    if (this.#isPumpScheduled || this.#queue.isEmpty) return
    this.#isPumpScheduled = true
    queueMicrotask(() => {
      this.#isPumpScheduled = false
      this.#pump()
    })
  }

  #pump(): void {
    const link = this.#links.at(-1)
    const sendWindow = link && this.#sendWindows.get(link)
    if (link === undefined || sendWindow === undefined || !link.isOpen) return
    link.cork()
    while (link.bufferedBytes < socketBytesMax) {
      const urgent = this.#queue.shiftUrgent()
      const frame = urgent ?? (sendWindow.hasRoom ? this.#queue.shift(sendWindow.partBytes) : null)
      if (frame === null) break
      this.#awaitingReplySince ??= this.#clock.now()
      link.send(frame, () => this.#schedulePump())
      const mark = urgent === null ? sendWindow.recordSent(frame.length) : null
      if (mark !== null) link.mark(mark)
    }
    link.uncork()
  }
}
