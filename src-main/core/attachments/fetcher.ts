/**
 * Fetches the contents of attachments that this device lacks, from any connected peer that has them. It takes small contents first,
 * several at a time, and none that would take from the disk's reserve [P19].
 */
import { type FileRecord, fileBytesMax } from '../../../src-shared/files/file.ts'
import type { PeerNetwork } from '../../network/transport/peer-network.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { chunkBytes } from '../../storage/contents/content-file.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { IncomingContent } from '../../storage/contents/incoming-content.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { type Room, remeasureBytes } from '../../storage/disk/room.ts'
import { AnsweringPeers } from '../cluster/answering-peers.ts'
import { chunksAhead, Downloads, pipedBytesMin } from './downloads.ts'
import { FetchBacklog, type FileShortage } from './fetch-backlog.ts'
import type { PendingPorts } from './pending/ports.ts'

export interface FetcherPorts extends Pick<PendingPorts, 'clock' | 'log'> {
  readonly contents: Contents
  readonly peers: Peers
  readonly pipes: Pick<PeerNetwork, 'pipeFrom'>
  readonly room: Pick<Room, 'spare'>
  records(): Iterable<FileRecord>
  /** Selects and orders the files to fetch before any window requests them. By default, all are fetched, the smallest first. */
  readonly prefetched?: ((records: Iterable<FileRecord>) => Iterable<FileRecord>) | undefined
  /** Whether the content is fetched only for `fetchNow`, and then tried once. Call `relist` when that changes. */
  isHeldBack?(hash: string): boolean
  onFetched(hash: string): void
  /** Called when `lacksRoom` has changed for some content. */
  onRoomChanged(): void
}

/** Debounce delay, so that a snapshot or a burst of new files causes only one scan for missing contents. */
export const scanDebounceMs = 200
/** Retry interval while a content is still missing. */
const retryMs = 15_000

export class Fetcher {
  readonly backlog: FetchBacklog
  readonly downloads: Downloads
  readonly #ports: FetcherPorts
  /** Offers each online peer once it has shown that it responds, so that a frozen one holds up no fetch. */
  readonly #answering: AnsweringPeers
  #cancelTimer: () => void = () => undefined
  #isScanning = false
  /** Whether the running scan must make another pass. */
  #isDue = false
  /** Whether the running pass must end after its present content, because its list is out of date. */
  #isListOld = false
  #isClosed = true
  /** Hashes that a window is waiting for, latest request first. They are fetched before all others. */
  #requested: readonly string[] = []
  /** The large content that is being fetched. It is preempted when a window requests another, and resumed later. */
  #large: { readonly hash: string; isPreempted: boolean } | null = null
  /** The callers of `fetchNow`. */
  readonly #waiting = new Set<{ readonly hash: string; resume(): void }>()

  constructor(ports: FetcherPorts) {
    this.#ports = ports
    this.#answering = new AnsweringPeers(ports.peers, ports.clock)
    this.backlog = new FetchBacklog(ports.clock)
    this.downloads = new Downloads({
      clock: ports.clock,
      peers: this.#answering,
      pipes: ports.pipes,
      append: (incoming, bytes, syncStepBytes) => this.#append(incoming, bytes, syncStepBytes),
      isInterrupted: () => this.#isInterrupted,
    })
  }

  start(): void {
    this.#isClosed = false
    this.backlog.endPause()
    this.scheduleScan()
  }

  scheduleScan(ms: number = scanDebounceMs): void {
    this.#cancelTimer()
    if (!this.#isClosed) this.#cancelTimer = this.#ports.clock.after(ms, () => void this.#scan())
  }

  /** Like `scheduleScan`, but does not wait for a running scan to work through its list. */
  relist(): void {
    this.#isListOld = true
    this.#isDue = true
    this.scheduleScan()
  }

  /** Whether a caller of `fetchNow` waits for the content. */
  isAwaited(hash: string): boolean {
    return [...this.#waiting].some((waiter) => waiter.hash === hash)
  }

  /** Puts these contents at the front of the queue. */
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
      if (this.#ports.isHeldBack?.(hash)) this.#isListOld = true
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

  /** Measures the disk, and fetches what fits by now. Null: every missing content fits, and the reserve is whole. */
  async measureShortage(): Promise<FileShortage | null> {
    if (await this.#measure()) this.scheduleScan()
    return this.backlog.shortage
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
      let needsRetry = false
      while (this.#isDue && !this.#isClosed) {
        this.#isDue = false
        const timer = this.#cancelTimer // A scan that is scheduled meanwhile comes sooner than a retry.
        needsRetry = !(await this.#fetchAll()) && timer === this.#cancelTimer
      }
      if (needsRetry) this.scheduleScan(retryMs)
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
    this.#isListOld = false
    const { missing, queue } = await this.#listMissing()
    const nextHash = () =>
      this.#requested.find((hash) => missing.has(hash)) ?? queue.keys().next().value
    let isComplete = true
    for (const hash of missing.keys()) {
      if (this.backlog.fits(hash)) continue
      isComplete = false
      missing.delete(hash)
      queue.delete(hash)
    }
    // A disk may refuse bytes that seem to fit, so no more are tried at a time than have just arrived in a row.
    let arrived = 0
    while (!this.#isClosed && peers.online().length > 0) {
      const next = nextHash()
      if (next === undefined) break
      const size = missing.get(next) ?? 0
      const fits = this.backlog.fits(next)
      this.#large = !fits || size < pipedBytesMin ? null : { hash: next, isPreempted: false }
      const group = this.#groupOf(next, missing, queue.keys().take(Math.min(arrived, chunksAhead)))
      const fetching = group.map((hash) => fits && this.#fetch(hash, missing.get(hash) ?? 0))
      arrived = (await Promise.all(fetching)).includes(false) ? 0 : arrived + group.length
      if (arrived === 0) isComplete = false
      if (fits) await this.#measure()
      for (const hash of group) {
        missing.delete(hash)
        queue.delete(hash)
      }
      if (this.#isInterrupted) break // the next round resumes it
      for (const hash of group) this.#resume(hash)
      if (this.#isListOld) break
    }
    this.#large = null
    return isComplete && nextHash() === undefined
  }

  /** Contents of one chunk travel together, like the chunks of a longer one. One goes alone beside typing, for a window, or if room is short. */
  #groupOf(next: string, sizes: ReadonlyMap<string, number>, first: Iterable<string>): string[] {
    if (this.downloads.isTyping || this.#requested.includes(next)) return [next]
    const group = [...first].filter((hash) => (sizes.get(hash) ?? 0) <= chunkBytes)
    return group.includes(next) && this.backlog.fitTogether(group) ? group : [next]
  }

  /** `missing`: the sizes of the contents that this device lacks and wants. `queue`: those to fetch unasked, in order. */
  async #listMissing(): Promise<{ missing: Map<string, number>; queue: Set<string> }> {
    const { contents, records, prefetched, isHeldBack } = this.#ports
    const here = await contents.hashes()
    const missing = new Map<string, number>()
    for (const { hash, size, state } of records()) {
      if (state === 'purged' || here.has(hash)) continue
      if (!isHeldBack?.(hash) || this.isAwaited(hash)) missing.set(hash, size)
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
    if (this.backlog.replace(left, spare)) onRoomChanged()
  }

  /** Returns whether other contents fit than before. */
  async #measure(): Promise<boolean> {
    const hasChanged = this.backlog.setSpare(await this.#ports.room.spare('fetched'))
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
        await this.downloads.download(from, incoming)
        if (!incoming.isComplete) continue
        if (await incoming.finish()) {
          this.backlog.onFetched(hash, size)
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
    this.backlog.onProgress(hash, size)
    await this.#measure()
    if (!this.backlog.fits(hash)) return
    this.backlog.onRefused(size)
    this.#ports.onRoomChanged()
  }

  /** Rejects like a full disk once the rest no longer fits, because another program has taken the room. */
  async #append(
    incoming: IncomingContent,
    bytes: Uint8Array,
    syncStepBytes?: number,
  ): Promise<void> {
    const { hash, size, at } = incoming
    await incoming.append(bytes, syncStepBytes)
    this.backlog.onProgress(hash, size - incoming.at)
    const isDue = Math.floor(incoming.at / remeasureBytes) > Math.floor(at / remeasureBytes)
    if (!isDue || incoming.isComplete) return
    await this.#measure()
    if (!this.backlog.fits(hash)) throw new DiskFailed('full', hash, 'the rest no longer fits')
  }
}

/** The most hashes that have priority at one time. */
const requestedMax = 1_000
