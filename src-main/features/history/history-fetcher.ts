/**
 * Copies history files between members. A snapshot carries no history, so a device that has installed one lacks the old versions of
 * its notes. It scans for such notes in the background and fetches their files one at a time. It also serves its own files.
 */

import { z } from 'zod'
import { type DeviceId, isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Message } from '../../../src-shared/i18n/message.ts'
import { AnsweringPeers } from '../../core/cluster/answering-peers.ts'
import type { HostPorts } from '../../core/ports/host-ports.ts'
import type { PeerReply, Peers } from '../../network/transport/peer-requests.ts'
import type { Room } from '../../storage/disk/room.ts'
import { fetchedBytesMax, type History } from '../../storage/history-files/history.ts'
import { versionsLost } from './lost-versions.ts'

export interface HistoryFetcherPorts extends HostPorts<'clock' | 'log'> {
  readonly history: History
  readonly peers: Peers
  readonly room: Pick<Room, 'spare'>
  /** The members of the group, without this device. */
  otherIds(): readonly DeviceId[]
  /** Where this device has backed up. */
  backupFolders(): Promise<readonly string[]>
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

export class HistoryFetcher {
  readonly #ports: HistoryFetcherPorts
  readonly #answering: AnsweringPeers
  #cancelTimer: () => void = () => undefined
  #isScanning = false
  #isClosed = false
  /** The last scan found no peer that has what is missing. */
  #isStalled = false
  /** By note: the members that said in its last fetch that they lack its whole history. */
  readonly #lackedBy = new Map<NoteId, readonly DeviceId[]>()

  constructor(ports: HistoryFetcherPorts) {
    this.#ports = ports
    this.#answering = new AnsweringPeers(ports.peers, ports.clock)
    ports.peers.on(historyRequest, requestSchema, (request) => this.#respond(request))
    ports.history.onGap(() => this.scheduleScan(snapshotScanMs))
  }

  /** Schedules the first scan. It comes early if this device has no history at all, as after joining. */
  begin(): void {
    this.#ports.history
      .isFresh()
      .then((isFresh) => this.scheduleScan(isFresh ? snapshotScanMs : firstScanMs))
      .catch((error: unknown) => this.#logFailure(error))
  }

  onPeerConnected(): void {
    if (this.#isStalled) this.scheduleScan(snapshotScanMs)
  }

  scheduleScan(ms: number): void {
    this.#cancelTimer()
    if (!this.#isClosed) this.#cancelTimer = this.#ports.clock.after(ms, () => void this.#scan())
  }

  close(): void {
    this.#isClosed = true
    this.#cancelTimer()
  }

  get isAnyPeerOnline(): boolean {
    return this.#ports.peers.online().length > 0
  }

  /** Requests one note's history from each member in turn. Resolves to whether the history is complete afterwards. */
  async fetch(id: NoteId): Promise<boolean> {
    const bytesMax = await this.#ports.room.spare('own')
    if (bytesMax <= 0) return false
    const lackedBy: DeviceId[] = []
    for await (const from of this.#answering.each()) {
      const bytes = await this.#read(from, id, bytesMax)
      if (bytes === 'lacking') lackedBy.push(from)
      else if (bytes !== null && (await this.#ports.history.adopt(id, bytes))) {
        this.#lackedBy.delete(id)
        return true
      }
    }
    this.#lackedBy.set(id, lackedBy)
    return false
  }

  /** For a history that is incomplete after a fetch: says that the rest is lost. Null: another member may still have it. */
  async lossOf(id: NoteId): Promise<Message | null> {
    const { otherIds, backupFolders } = this.#ports
    const isLost = otherIds().every((other) => this.#lackedBy.get(id)?.includes(other))
    return isLost ? versionsLost(await backupFolders()) : null
  }

  #logFailure(error: unknown): void {
    this.#ports.log.warn(`app: cannot fetch note history: ${String(error)}`)
  }

  async #respond({ id, from }: z.infer<typeof requestSchema>): Promise<PeerReply> {
    const chunk = await this.#ports.history.readChunk(id, from, chunkBytesMax)
    if (chunk === null) return ok(null)
    return ok({ bytes: chunk.bytes.toBase64(), size: chunk.size })
  }

  async #scan(): Promise<void> {
    if (this.#isScanning) return
    this.#isScanning = true
    try {
      const { isAnyPeerOnline } = this
      const lacking = isAnyPeerOnline ? await this.#ports.history.lacking(notesPerScan) : []
      let found = 0
      for (const id of lacking) if (!this.#isClosed && (await this.fetch(id))) found++
      const isDone = isAnyPeerOnline && lacking.length < notesPerScan && found === lacking.length
      this.#isStalled = !isDone && found === 0
      if (!isDone) this.scheduleScan(found > 0 ? nextScanMs : idleScanMs)
    } catch (error) {
      this.#logFailure(error)
      this.scheduleScan(idleScanMs) // The disk may have room by then.
    } finally {
      this.#isScanning = false
    }
  }

  /** Downloads a history file in chunks. Resolves to null if the member's response is missing, invalid or too large. */
  async #read(
    from: DeviceId,
    id: NoteId,
    bytesMax: number,
  ): Promise<Uint8Array | 'lacking' | null> {
    const chunks: Buffer[] = []
    for (let received = 0; ;) {
      const response = await this.#answering.request(
        from,
        historyRequest,
        { id, from: received },
        chunkTimeoutMs,
      )
      const parsed = response.ok ? responseSchema.safeParse(response.value) : null
      if (parsed?.success !== true) return null
      if (parsed.data === null) return 'lacking'
      if (parsed.data.size > bytesMax) return null
      const chunk = Buffer.from(parsed.data.bytes, 'base64')
      chunks.push(chunk)
      received += chunk.length
      if (received >= parsed.data.size) return Buffer.concat(chunks)
      if (chunk.length === 0 || received > fetchedBytesMax) return null
    }
  }
}
