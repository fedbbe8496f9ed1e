import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { SnapshotMetadata } from '../../../consensus/raft/entry.ts'
import type {
  Journal,
  Log,
  SnapshotReceiver,
  StagedSnapshot,
} from '../../../consensus/replica/ports.ts'
import { snapshotChunkBytes, snapshotIdleMs } from '../../../network/transport/limits.ts'
import type { PeersPorts } from '../../../network/transport/peer-requests.ts'
import { snapshotRequest } from './log-server.ts'

/** Chunk requests in flight: enough to hide the round trip, and a bound on memory. */
const chunksAhead = 4

export interface SnapshotFetcherPorts {
  readonly journal: Pick<Journal, 'receiveSnapshot'>
  readonly peers: Pick<PeersPorts, 'request'>
  readonly log: Log
  isWanted(from: DeviceId, index: number): boolean
}

interface Download {
  readonly from: DeviceId
  readonly index: number
  readonly receiver: SnapshotReceiver
  offset: number
}

/** `interrupted`: it may be tried again at once. `failed`: the bytes were damaged, or could not be stored. */
export type SnapshotFetch = StagedSnapshot | 'interrupted' | 'failed'

/** Fetches one snapshot at a time [G3]. An interrupted download continues if the same peer offers the same snapshot again. */
export class SnapshotFetcher {
  readonly #ports: SnapshotFetcherPorts
  #download: Download | null = null
  #isFetching = false

  constructor(ports: SnapshotFetcherPorts) {
    this.#ports = ports
  }

  async fetch(from: DeviceId, metadata: SnapshotMetadata): Promise<SnapshotFetch> {
    const { journal, log, isWanted } = this.#ports
    const { index } = metadata
    if (this.#isFetching || !isWanted(from, index)) return 'interrupted'
    if (this.#download?.from !== from || this.#download.index !== index) this.discard()
    this.#isFetching = true
    try {
      this.#download ??= {
        from,
        index,
        offset: 0,
        receiver: await journal.receiveSnapshot(metadata),
      }
      if (!(await this.#read(this.#download))) return 'interrupted'
      const staged = await this.#download.receiver.finish()
      this.#download = null
      return staged
    } catch (error) {
      log.warn(`app: cannot store snapshot ${index} from ${from}: ${String(error)}`)
      this.#drop()
      return 'failed'
    } finally {
      this.#isFetching = false
    }
  }

  /** Deletes what an interrupted download has left. */
  discard(): void {
    if (!this.#isFetching) this.#drop()
  }

  #drop(): void {
    const { log } = this.#ports
    this.#download?.receiver
      .discard()
      .catch((error: unknown) => log.warn(`app: cannot discard a snapshot: ${String(error)}`))
    this.#download = null
  }

  /** True: all bytes are written. */
  async #read(download: Download): Promise<boolean> {
    const { peers, isWanted } = this.#ports
    const { from, index, receiver } = download
    const requestChunk = async (offset: number): Promise<Uint8Array | null> => {
      const response = await peers.request(from, snapshotRequest, { index, offset }, snapshotIdleMs)
      return response.ok && response.value instanceof Uint8Array ? response.value : null
    }
    // Most snapshots of a small collection fit in the first chunk.
    const inFlight = [requestChunk(download.offset)]
    for (;;) {
      const chunk = (await inFlight.shift()) ?? null
      if (chunk === null || chunk.length > snapshotChunkBytes || !isWanted(from, index))
        return false
      const isLast = chunk.length < snapshotChunkBytes
      while (!isLast && inFlight.length < chunksAhead) {
        inFlight.push(requestChunk(download.offset + (inFlight.length + 1) * snapshotChunkBytes))
      }
      if (chunk.length > 0) await receiver.write(download.offset, chunk)
      download.offset += chunk.length
      if (isLast) return true
    }
  }
}
