import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { encodeMessage } from '../../../consensus/raft/wire/message.ts'
import type { Journal, SnapshotReader } from '../../../consensus/replica/ports.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import {
  logIndexMax,
  snapshotBytesMax,
  snapshotChunkBytes,
  snapshotIdleMs,
} from '../../../network/transport/limits.ts'
import type { PeerError } from '../../../network/transport/member-messages.ts'
import type { PeerReply, Peers } from '../../../network/transport/peer-requests.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { appendBytesMax } from '../timing/raft-settings.ts'

/** Request for what is applied after an index. The response is an encoded `Committed`, or null if there is nothing. */
export const logRequest = 'log/read'
/** Request for a chunk of the snapshot that `logRequest` named. A short chunk is the last. */
export const snapshotRequest = 'log/snapshot'

/** What is applied after this index is always given as a snapshot. */
const beforeAnyLog = -1

const indexSchema = z.int().min(0).max(logIndexMax)
const logSchema = z.object({ after: indexSchema })
const snapshotSchema = z.object({
  index: indexSchema,
  offset: z.int().min(0).max(snapshotBytesMax),
})

export interface LogServerPorts extends HostPorts<'clock' | 'log'> {
  readonly replica: Pick<Replica, 'appliedAfter' | 'snapshot'>
  readonly journal: Pick<Journal, 'openSnapshot' | 'openFlatSnapshot'>
  readonly peers: Peers
  mayGiveTo(id: DeviceId): boolean
  /** Up to this index, the log may hold deleted text that this peer should not download; 0: it gets all. */
  withheldUpTo(id: DeviceId): number
  /** The index of the member's addition; 0 for a guest. A member rejects an earlier snapshot. */
  addedAt(id: DeviceId): number
}

/** An open reader keeps its files, so a transfer outlasts newer snapshots. */
interface Upload {
  readonly index: number
  readonly reader: Promise<SnapshotReader | null>
  stopClock(): void
}

/** Serves applied entries, or the snapshot that has replaced them, to members that have no leader. */
export class LogServer {
  readonly #ports: LogServerPorts
  readonly #uploads = new Map<DeviceId, Upload>()

  constructor(ports: LogServerPorts) {
    this.#ports = ports
    const { peers, mayGiveTo } = ports
    peers.on(logRequest, logSchema, ({ after }, from) =>
      mayGiveTo(from) ? this.#read(from, after) : fail(notGiven),
    )
    peers.on(snapshotRequest, snapshotSchema, ({ index, offset }, from) =>
      mayGiveTo(from) ? this.#chunk(from, index, offset) : fail(notGiven),
    )
  }

  close(): void {
    for (const id of [...this.#uploads.keys()]) this.#end(id)
  }

  #read(to: DeviceId, after: number): PeerReply | Promise<PeerReply> {
    const { replica, withheldUpTo, addedAt } = this.#ports
    const committed = replica.appliedAfter(after, BigInt(to), appendBytesMax)
    const isSnapshot = committed?.type === 'MsgSnap'
    const withheld = after === 0 || isSnapshot ? withheldUpTo(to) : 0
    if (withheld > 0) return this.#offerSnapshot(to, withheld)
    const isTooEarly = isSnapshot && (committed.snapshot?.metadata.index ?? 0) < addedAt(to)
    if (isTooEarly) return this.#offerSnapshot(to, addedAt(to))
    if (!isSnapshot) this.#end(to)
    return ok(committed && encodeMessage(committed))
  }

  /** Takes a snapshot first, unless the newest one reaches `index` [V24]. */
  async #offerSnapshot(to: DeviceId, index: number): Promise<PeerReply> {
    const { replica, log } = this.#ports
    const newest = (): PeerReply => {
      const offer = replica.appliedAfter(beforeAnyLog, BigInt(to), appendBytesMax)
      const isNewEnough = offer !== null && (offer.snapshot?.metadata.index ?? 0) >= index
      return isNewEnough ? ok(encodeMessage(offer)) : fail(notGiven)
    }
    try {
      if (!newest().ok) await replica.snapshot()
    } catch (error) {
      log.warn(`app: cannot take a snapshot for ${to}: ${String(error)}`)
    }
    return newest()
  }

  async #chunk(to: DeviceId, index: number, offset: number): Promise<PeerReply> {
    const upload = this.#uploadTo(to, index)
    try {
      const reader = await upload.reader
      if (reader?.metadata.index === index && this.#uploads.get(to) === upload) {
        const length = Math.min(snapshotChunkBytes, reader.size - offset)
        return ok(length > 0 ? await reader.chunk(offset, length) : new Uint8Array(0))
      }
    } catch (error) {
      this.#ports.log.warn(`app: cannot read snapshot ${index} for ${to}: ${String(error)}`)
    }
    if (this.#uploads.get(to) === upload) this.#end(to)
    return fail(notGiven)
  }

  #uploadTo(id: DeviceId, index: number): Upload {
    const { journal, clock, withheldUpTo } = this.#ports
    if (this.#uploads.get(id)?.index !== index) this.#end(id)
    const upload = this.#uploads.get(id) ?? {
      index,
      reader: withheldUpTo(id) > 0 ? journal.openFlatSnapshot() : journal.openSnapshot(),
      stopClock: () => undefined,
    }
    upload.stopClock()
    upload.stopClock = clock.after(snapshotIdleMs, () => this.#end(id))
    this.#uploads.set(id, upload)
    return upload
  }

  #end(id: DeviceId): void {
    const upload = this.#uploads.get(id)
    if (upload === undefined) return
    this.#uploads.delete(id)
    upload.stopClock()
    upload.reader
      .then((reader) => reader?.close())
      .catch((error: unknown) => this.#ports.log.warn(`app: closing a snapshot: ${String(error)}`))
  }
}

const notGiven: PeerError = { kind: 'not-given', message: 'This device cannot send its log now.' }
