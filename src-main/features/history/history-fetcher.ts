import { z } from 'zod'
import type { Clock } from '../../../src-shared/base/clock.ts'
import { type DeviceId, isNoteId, type NoteId } from '../../../src-shared/base/ids.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { AnsweringPeers } from '../../core/cluster/answering-peers.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'
import { fetchedBytesMax, type History } from '../../storage/history-files/history.ts'

export interface HistoryFetcherPorts {
  readonly history: History
  readonly clock: Clock
  readonly log: Log
  readonly peers: Peers
}

export const historyRequest = 'history/read'
/** Bytes of a history file per response. As base64 they fit well within a frame. */
export const chunkBytesMax = 256 * 1024
const chunkTimeoutMs = 10_000
/** Delay of the first scan: after a start, and after a snapshot was installed. */
export const firstScanMs = 30_000
export const snapshotScanMs = 1_000
/** Delay of the next scan: after one that fetched something, and after one that did not. */
export const nextScanMs = 200
export const idleScanMs = 60_000
export const notesPerScan = 64

const requestSchema = z.strictObject({ id: z.string().refine(isNoteId), from: z.int().min(0) })
const responseSchema = z.union([
  z.null(),
  z.strictObject({ bytes: z.base64(), size: z.int().min(0).max(fetchedBytesMax) }),
])

/** A snapshot carries no history, so this fetches it from other members, one note at a time, in the background. */
export class HistoryFetcher {
  readonly #ports: HistoryFetcherPorts
  readonly #answering: AnsweringPeers
  #cancel: () => void = () => undefined
  #isScanning = false
  #isClosed = false
  /** The last scan found no peer that has what is missing. */
  #isStalled = false

  constructor(ports: HistoryFetcherPorts) {
    this.#ports = ports
    this.#answering = new AnsweringPeers(ports.peers, ports.clock)
    ports.peers.on(historyRequest, requestSchema, (request) => this.#respond(request))
  }

  /** Starts early if all history is missing, as after joining. */
  begin(): void {
    this.#ports.history
      .isFresh()
      .then((isFresh) => this.scheduleScan(isFresh ? snapshotScanMs : firstScanMs))
      .catch((error: unknown) => this.#failed(error))
  }

  onPeerConnected(): void {
    if (this.#isStalled) this.scheduleScan(snapshotScanMs)
  }

  scheduleScan(ms: number): void {
    this.#cancel()
    if (!this.#isClosed) this.#cancel = this.#ports.clock.after(ms, () => void this.#scan())
  }

  close(): void {
    this.#isClosed = true
    this.#cancel()
  }

  /** Fetches one note's history now. True: it is complete. */
  async fetch(id: NoteId): Promise<boolean> {
    for await (const from of this.#answering.each()) {
      const bytes = await this.#read(from, id)
      if (bytes !== null && (await this.#ports.history.adopt(id, bytes))) return true
    }
    return false
  }

  #failed(error: unknown): void {
    this.#ports.log.warn(`app: cannot fetch note history: ${String(error)}`)
  }

  async #respond({ id, from }: z.infer<typeof requestSchema>): Promise<PeerReply> {
    const chunk = await this.#ports.history.readChunk(id, from, chunkBytesMax)
    if (chunk === null) return ok(null)
    return ok({ bytes: Buffer.from(chunk.bytes).toString('base64'), size: chunk.size })
  }

  async #scan(): Promise<void> {
    if (this.#isScanning) return
    this.#isScanning = true
    try {
      const isAnyPeerOnline = this.#ports.peers.online().length > 0
      const lacking = isAnyPeerOnline ? await this.#ports.history.lacking(notesPerScan) : []
      let found = 0
      for (const id of lacking) if (!this.#isClosed && (await this.fetch(id))) found++
      const isAll = isAnyPeerOnline && lacking.length < notesPerScan && found === lacking.length
      this.#isStalled = !isAll && found === 0
      if (!isAll) this.scheduleScan(found > 0 ? nextScanMs : idleScanMs)
    } catch (error) {
      this.#failed(error)
    } finally {
      this.#isScanning = false
    }
  }

  /** Reads in chunks, at most `fetchedBytesMax`. Null: the member has no such history, or gave no valid answer. */
  async #read(from: DeviceId, id: NoteId): Promise<Uint8Array | null> {
    const chunks: Buffer[] = []
    for (let have = 0; ; ) {
      const response = await this.#answering.request(
        from,
        historyRequest,
        { id, from: have },
        chunkTimeoutMs,
      )
      const parsed = response.ok ? responseSchema.safeParse(response.value) : null
      if (parsed?.success !== true || parsed.data === null) return null
      const chunk = Buffer.from(parsed.data.bytes, 'base64')
      chunks.push(chunk)
      have += chunk.length
      if (have >= parsed.data.size) return Buffer.concat(chunks)
      if (chunk.length === 0 || have > fetchedBytesMax) return null
    }
  }
}
