/**
 * Transfers the bytes of attachments, which are not in the log. It fetches the contents that this device lacks, one at a time, from any
 * connected peer that has them, and serves the same requests from peers. It slows down while notes are being edited.
 * It takes small contents first, and none that would take from the disk's reserve [P19].
 */
import { z } from 'zod'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import { type FileRecord, fileBytesMax, isHash } from '../../../src-shared/files/file.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { paceMs } from '../../network/transport/limits.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { widening } from '../../network/transport/send-window.ts'
import { chunkBytes } from '../../storage/contents/content-file.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { IncomingContent } from '../../storage/contents/incoming-content.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { type Room, remeasureBytes } from '../../storage/disk/room.ts'
import { AnsweringPeers } from '../cluster/answering-peers.ts'
import { FetchBacklog, type FileShortage } from './fetch-backlog.ts'

export interface FetcherPorts {
  readonly contents: Contents
  readonly clock: Clock
  readonly log: Log
  readonly peers: Peers
  readonly pipes: Pick<PeerNetwork, 'pipeFrom' | 'pipeTo'>
  readonly room: Pick<Room, 'spare'>
  records(): Iterable<FileRecord>
  /** Selects and orders the files to fetch before any window requests them. By default, all are fetched, the smallest first. */
  readonly prefetched?: ((records: Iterable<FileRecord>) => Iterable<FileRecord>) | undefined
  onFetched(hash: string): void
  /** Called when `lacksRoom` has changed for some content. */
  onRoomChanged(): void
}

export const chunkRequest = 'files/read'
/** Chunk requests in flight: enough to hide the round trip, and a bound on memory. */
export const chunksAhead = 8
const chunkTimeoutMs = 30_000

export const rangeRequest = 'files/range'
/** From this size on, a dedicated connection (a pipe) is worth its setup cost. */
const pipedBytesMin = 4 * 1024 * 1024
/** Size of one range request on a pipe. It adapts to the bandwidth, so that a range does not delay heartbeats too long. */
const rangeBytesStart = 64 * 1024
const rangeBytesMin = 16 * 1024
export const rangeBytesMax = 4 * 1024 * 1024

/** For this long after an edit, the fetcher requests one chunk at a time, pauses `throttlePauseMs` before each and syncs each. */
export const throttleMs = 1_000
export const throttlePauseMs = 160
/** Debounce delay, so that a snapshot or a burst of new files causes only one scan for missing contents. */
export const scanDebounceMs = 200
/** Retry interval while a content is still missing. */
const retryMs = 15_000

const requestSchema = z.strictObject({
  hash: z.string().refine(isHash),
  from: z.int().min(0).max(fileBytesMax),
})

const rangeSchema = requestSchema.extend({ to: z.int().min(0).max(fileBytesMax) })

export class Fetcher {
  readonly #ports: FetcherPorts
  /** Offers each online peer once it has shown that it responds, so that a frozen one holds up no fetch. */
  readonly #answering: AnsweringPeers
  readonly #backlog: FetchBacklog
  #cancelTimer: () => void = () => undefined
  #isScanning = false
  /** Whether the running scan must make another pass. */
  #isDue = false
  #isClosed = true
  /** Hashes that a window is waiting for, latest request first. They are fetched before all others. */
  #requested: readonly string[] = []
  /** The large content that is being fetched. It is preempted when a window requests another, and resumed later. */
  #large: { readonly hash: string; isPreempted: boolean } | null = null
  /** The callers of `fetchNow`. */
  readonly #waiting = new Set<{ readonly hash: string; resume(): void }>()
  #editedAt = Number.NEGATIVE_INFINITY

  constructor(ports: FetcherPorts) {
    this.#ports = ports
    this.#answering = new AnsweringPeers(ports.peers, ports.clock)
    this.#backlog = new FetchBacklog(ports.clock)
    const { contents, peers, pipes } = ports
    peers.on(chunkRequest, requestSchema, async ({ hash, from }) =>
      ok(await contents.read(hash, from, from + chunkBytes)),
    )
    peers.on(rangeRequest, rangeSchema, async ({ hash, from, to }, member) => {
      const pipe = pipes.pipeTo(member)
      const into = new Uint8Array(chunkBytes)
      for (let at = from; at < to; at += chunkBytes) {
        const chunk = await contents.read(hash, at, Math.min(to, at + chunkBytes), into)
        if (chunk === null || !(await pipe?.(chunk))) return fail(cannotSend)
      }
      return ok(null)
    })
  }

  start(): void {
    this.#isClosed = false
    this.#backlog.endPause()
    this.scheduleScan()
  }

  scheduleScan(ms: number = scanDebounceMs): void {
    this.#cancelTimer()
    if (!this.#isClosed) this.#cancelTimer = this.#ports.clock.after(ms, () => void this.#scan())
  }

  /** Moves these contents to the front of the queue. */
  prioritize(hashes: readonly string[]): void {
    const hasNewRequest = hashes.some((hash) => !this.#requested.includes(hash))
    if (hasNewRequest && this.#large !== null && !hashes.includes(this.#large.hash)) {
      this.#large.isPreempted = true
      this.#isDue = true
    }
    this.#requested = [...new Set([...hashes, ...this.#requested])].slice(0, requestedMax)
    this.scheduleScan(0)
  }

  /** Resolves when the content has arrived, or an attempt at it has failed. */
  fetchNow(hash: string): Promise<void> {
    if (this.#isClosed) return Promise.resolve()
    return new Promise((resume) => {
      this.#waiting.add({ hash, resume })
      this.prioritize([hash])
      void this.#scan() // A scan that is ending must go round again before it resumes its callers.
    })
  }

  /** Resolves the calls of `fetchNow` for this hash, or all of them if none is given. */
  #resume(hash?: string): void {
    for (const waiter of this.#waiting) {
      if ((hash ?? waiter.hash) !== waiter.hash) continue
      this.#waiting.delete(waiter)
      waiter.resume()
    }
  }

  /** Whether the content is missing because it does not fit. */
  lacksRoom(hash: string): boolean {
    return this.#backlog.lacksRoom(hash)
  }

  /** Measures the disk, and fetches what fits by now. */
  async measureShortage(): Promise<FileShortage | null> {
    if (await this.#measure()) this.scheduleScan()
    return this.#backlog.shortage
  }

  /** Throttles fetching for a moment, so that file transfers do not delay edits. */
  throttle(): void {
    this.#editedAt = this.#ports.clock.now()
  }

  close(): void {
    this.#isClosed = true
    this.#cancelTimer()
    this.#resume()
  }

  async #scan(): Promise<void> {
    this.#isDue = true
    if (this.#isScanning) return
    this.#isScanning = true
    try {
      let isComplete = true
      while (this.#isDue && !this.#isClosed) {
        this.#isDue = false
        isComplete = await this.#fetchAll()
      }
      if (!isComplete) this.scheduleScan(retryMs)
    } catch (error) {
      this.#ports.log.error(`files: ${String(error)}`)
      this.scheduleScan(retryMs)
    } finally {
      this.#isScanning = false
      this.#resume()
    }
  }

  /** Tries each missing content once, if it fits. Returns false if any is still missing. */
  async #fetchAll(): Promise<boolean> {
    const { peers } = this.#ports
    const { missing, queue } = await this.#listMissing()
    const nextHash = () =>
      this.#requested.find((hash) => missing.has(hash)) ?? queue.keys().next().value
    let isComplete = true
    for (const hash of missing.keys()) {
      if (this.#backlog.fits(hash)) continue
      isComplete = false
      missing.delete(hash)
      queue.delete(hash)
    }
    while (!this.#isClosed && peers.online().length > 0) {
      const next = nextHash()
      if (next === undefined) break
      const size = missing.get(next) ?? 0
      const fits = this.#backlog.fits(next)
      this.#large = !fits || size < pipedBytesMin ? null : { hash: next, isPreempted: false }
      if (!fits || !(await this.#fetch(next, size))) isComplete = false
      if (fits) await this.#measure()
      missing.delete(next)
      queue.delete(next)
      if (this.#isInterrupted) break // the next round resumes it
      this.#resume(next)
    }
    this.#large = null
    return isComplete && nextHash() === undefined
  }

  /** `missing`: the sizes of the contents that this device lacks. `queue`: those to fetch unasked, in order. */
  async #listMissing(): Promise<{ missing: Map<string, number>; queue: Set<string> }> {
    const { contents, records, prefetched } = this.#ports
    const here = await contents.hashes()
    const missing = new Map<string, number>()
    for (const { hash, size, state } of records()) {
      if (state !== 'purged' && !here.has(hash)) missing.set(hash, size)
    }
    const wanted = prefetched
      ? Array.from(prefetched(records()), ({ hash }) => hash)
      : [...missing].sort(([, a], [, b]) => a - b).map(([hash]) => hash)
    await this.#updateBacklog(missing)
    return { missing, queue: new Set(wanted.filter((hash) => missing.has(hash))) }
  }

  /** A partial file counts as room for its content. If room is short, one that cannot be finished now gives way. */
  async #updateBacklog(missing: ReadonlyMap<string, number>): Promise<void> {
    const { contents, room, onRoomChanged } = this.#ports
    let spare = await room.spare('fetched')
    const mayBeShort = missing.size > 0 && spare < fileBytesMax
    const partials = new Map(mayBeShort ? await contents.partials() : [])
    const needed = (hash: string, size: number) => Math.max(0, size - (partials.get(hash) ?? 0))
    const isShort = [...missing].some(([hash, size]) => needed(hash, size) > spare)
    for (const hash of isShort ? partials.keys() : []) {
      const size = missing.get(hash)
      if (size !== undefined && needed(hash, size) <= spare) continue
      await contents.discardPartial(hash)
      partials.delete(hash)
      spare = await room.spare('fetched')
    }
    const left = new Map(Array.from(missing, ([hash, size]) => [hash, needed(hash, size)]))
    if (this.#backlog.replace(left, spare)) onRoomChanged()
  }

  /** Returns whether other contents fit than before. */
  async #measure(): Promise<boolean> {
    const hasChanged = this.#backlog.setSpare(await this.#ports.room.spare('fetched'))
    if (hasChanged && !this.#isClosed) this.#ports.onRoomChanged()
    return hasChanged
  }

  get #isInterrupted(): boolean {
    return this.#isClosed || this.#large?.isPreempted === true
  }

  /** Tries one peer after another, each from where the last one stopped. Returns true once the content is verified and durable. */
  async #fetch(hash: string, size: number): Promise<boolean> {
    const { contents, log, onFetched } = this.#ports
    let incoming: IncomingContent | null = null
    try {
      incoming = await contents.receive(hash, size)
      if (incoming === null) return false
      for await (const from of this.#answering.each()) {
        if (size - incoming.at >= pipedBytesMin) await this.#readPiped(from, hash, incoming, size)
        await this.#read(from, hash, incoming, size)
        if (!incoming.isComplete) continue
        if (await incoming.finish()) {
          this.#backlog.onFetched(hash, size)
          onFetched(hash)
          return true
        }
        log.warn(`files: the data from ${from} does not match hash ${hash}`)
      }
    } catch (error) {
      if (!(error instanceof DiskFailed)) throw error
      log.warn(`files: ${error.message}`)
      if (error.failure === 'full') await this.#giveUp(hash, size, incoming)
    } finally {
      incoming?.release()
    }
    return false
  }

  /** Edits need the disk space more than a partial file does. */
  async #giveUp(hash: string, size: number, incoming: IncomingContent | null): Promise<void> {
    await incoming?.discard().catch(() => undefined)
    this.#backlog.onProgress(hash, size)
    await this.#measure()
    if (!this.#backlog.fits(hash)) return
    this.#backlog.onRefused(size)
    this.#ports.onRoomChanged()
  }

  /** Rejects like a full disk once the rest no longer fits, because another program has taken the room. */
  async #append(incoming: IncomingContent, bytes: Uint8Array, isSynced: boolean): Promise<void> {
    const { hash, size, at } = incoming
    await incoming.append(bytes, isSynced)
    this.#backlog.onProgress(hash, size - incoming.at)
    const isDue = Math.floor(incoming.at / remeasureBytes) > Math.floor(at / remeasureBytes)
    if (!isDue || incoming.isComplete) return
    await this.#measure()
    if (!this.#backlog.fits(hash)) throw new DiskFailed('full', hash, 'the rest no longer fits')
  }

  /** Reads as much as the peer provides, with pipelined requests over the regular link. */
  async #read(
    from: DeviceId,
    hash: string,
    incoming: IncomingContent,
    size: number,
  ): Promise<void> {
    const peers = this.#answering
    const requestChunk = async (at: number): Promise<Uint8Array | null> => {
      const response = await peers.request(from, chunkRequest, { hash, from: at }, chunkTimeoutMs)
      return response.ok && response.value instanceof Uint8Array ? response.value : null
    }
    const inFlight: Promise<Uint8Array | null>[] = []
    let offset = incoming.at
    while (!incoming.isComplete && !this.#isInterrupted) {
      const isThrottled = await this.#pauseIfThrottled()
      while (inFlight.length < (isThrottled ? 1 : chunksAhead) && offset < size) {
        inFlight.push(requestChunk(offset))
        offset += chunkBytes
      }
      const chunk = await inFlight.shift()
      const isNext = chunk?.length === Math.min(chunkBytes, size - incoming.at)
      if (!isNext || chunk === undefined) return
      await this.#append(incoming, chunk, isThrottled)
    }
  }

  /**
   * Reads over a dedicated connection, receiving the next range while the previous one is written. If the pipe fails, `#read`
   * fetches the rest.
   */
  async #readPiped(
    from: DeviceId,
    hash: string,
    incoming: IncomingContent,
    size: number,
  ): Promise<void> {
    const { clock, pipes } = this.#ports
    const pipe = await pipes.pipeFrom(from)
    if (pipe === null) return
    let buffer = new Uint8Array(rangeBytesMax)
    let spare = new Uint8Array(rangeBytesMax)
    let offset = incoming.at
    let rangeBytes = rangeBytesStart
    const next = async (): Promise<Uint8Array | null> => {
      if (offset === size || this.#isInterrupted) return null
      const bytesMax = (await this.#pauseIfThrottled())
        ? Math.min(rangeBytes, chunkBytes)
        : rangeBytes
      const bytes = buffer.subarray(0, Math.min(bytesMax, size - offset))
      const range = { hash, from: offset, to: offset + bytes.length }
      const requestedAt = clock.now()
      const filling = pipe.fill(bytes)
      void this.#answering
        .request(from, rangeRequest, range, chunkTimeoutMs)
        .then((response) => response.ok || pipe.close())
      if (!(await filling)) return null
      // The next range doubles if this one arrived well within `paceMs`, and halves if it took longer than `paceMs`.
      const adapted = rangeBytes * widening(clock.now() - requestedAt, paceMs)
      rangeBytes = Math.max(rangeBytesMin, Math.min(rangeBytesMax, adapted))
      offset = range.to
      ;[buffer, spare] = [spare, buffer]
      return bytes
    }
    try {
      for (let bytes = await next(); bytes !== null; ) {
        const [following] = await Promise.all([
          next(),
          this.#append(incoming, bytes, this.#isThrottled),
        ])
        bytes = following
      }
    } finally {
      pipe.close()
    }
  }

  get #isThrottled(): boolean {
    return this.#ports.clock.now() - this.#editedAt < throttleMs
  }

  /** If a note was edited recently, pauses and returns true. */
  async #pauseIfThrottled(): Promise<boolean> {
    const { clock } = this.#ports
    const isThrottled = this.#isThrottled
    if (isThrottled) await sleep(clock, throttlePauseMs)
    return isThrottled
  }
}

const cannotSend: PeerError = { kind: 'not-given', message: 'This file can’t be sent this way.' }

/** The most hashes that have priority at one time. */
const requestedMax = 1_000
