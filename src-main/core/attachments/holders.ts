/**
 * Tracks which device holds the bytes of which committed files. It polls each peer for the hashes that the peer lacks, and answers such
 * polls. A peer that has not reported counts as holding nothing.
 */
import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { type FileRecord, isHash } from '../../../src-shared/files/file.ts'
import type { RoomShortage } from '../../../src-shared/ipc/status.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import type { PendingPorts } from './pending/ports.ts'

export interface HoldersPorts
  extends Pick<PendingPorts, 'selfId' | 'clock' | 'applied' | 'changed'> {
  readonly peers: Peers
  memberIds(): readonly DeviceId[]
  records(): Iterable<FileRecord>
  /** Hashes of the contents on this device; null until they have been listed. */
  here(): ReadonlySet<string> | null
  /** The disk space that a member lacks. */
  shortageOf(id: DeviceId): RoomShortage | null
  /** This device's limit, and the contents that it leaves to others. Absent: it wants all. */
  choice?(): { readonly bytesMax: number | null; readonly skipped: ReadonlySet<string> }
}

export const lackingRequest = 'files/lacking'
/** Its reply also tells what the peer wants. Release 0.8.0 lacks it, and refuses more fields in the reply to `lackingRequest`. */
export const wantingRequest = 'files/wanting'
const lossRequest = 'files/lost'
const requestTimeoutMs = 10_000
/** Most hashes in one reply. A device that lacks more counts as holding nothing. */
const lackingMax = 5_000
/** Poll interval for a peer that wants contents. Other peers are polled only after a file command, a new connection or an announced change. */
export const repollMs = 2_000
/** The same while nothing changes at a peer that has no room for what it lacks, which may last for months. */
export const noRoomRepollMs = 30_000

const responseSchema = z.object({
  index: z.int().min(0),
  lacks: z.array(z.string().refine(isHash)).max(lackingMax),
  isAll: z.boolean(),
  wanted: z.int().min(0).optional(),
  bytesMax: z.int().min(0).nullable().default(null),
})

/** What a peer means to fetch. */
interface Wish {
  /** The report covers the names up to this log index. */
  readonly index: number
  /** How many of the contents that it lacks it does not skip by choice. */
  readonly wanted: number
  /** Its user's limit; null: none. */
  readonly bytesMax: number | null
  /** When `wanted` last fell. */
  readonly progressAt: number | null
}

interface PeerReport extends Wish {
  readonly lacks: ReadonlySet<string>
  /** Whether `lacks` is complete. If it is not, the report proves nothing. */
  readonly isAll: boolean
}

type StoredReport = Pick<z.infer<typeof responseSchema>, 'index' | 'lacks'>

export class Holders {
  readonly #ports: HoldersPorts
  readonly #reports = new Map<DeviceId, PeerReport>()
  readonly #requestedAt = new Map<DeviceId, number>()
  /** Peers whose report may be out of date. */
  readonly #stale = new Set<DeviceId>()
  /** The peers whose last report repeated the one before, with the number of files that they had no room for then. */
  readonly #unchanged = new Map<DeviceId, number>()
  /** Log index of the latest file command. */
  #lastChangeIndex = 0
  /** Cache key of the last check in which this device lacked nothing. */
  #lastCompleteCheck: { readonly newest: number; readonly held: number } | null = null

  constructor(ports: HoldersPorts) {
    this.#ports = ports
    ports.peers.on(wantingRequest, z.null(), () => ok(this.#buildReport()))
    ports.peers.on(lackingRequest, z.null(), () => {
      const { index, lacks, isAll } = this.#buildReport()
      return ok({ index, lacks, isAll })
    })
    ports.peers.on(lossRequest, z.null(), (_, from) => {
      this.#stale.add(from)
      return ok(null)
    })
  }

  /** Has all peers polled again, because one may have lost a content while it was disconnected. */
  markReportsStale(): void {
    for (const id of this.#reports.keys()) this.#stale.add(id)
  }

  /** The peer's last report, for storing; null if there is none, or it names more than `max` contents. */
  reportOf(id: DeviceId, max: number): StoredReport | null {
    const report = this.#reports.get(id)
    if (report?.isAll !== true || report.lacks.size > max) return null
    return { index: report.index, lacks: [...report.lacks] }
  }

  /** Restores a report from an earlier run. It counts until the peer can be polled again. */
  remember(id: DeviceId, { index, lacks }: StoredReport): void {
    const wish = { index, wanted: lacks.length, bytesMax: null, progressAt: null }
    this.#reports.set(id, { ...wish, lacks: new Set(lacks), isAll: true })
    this.#stale.add(id)
  }

  /** Null: the peer has not reported. */
  wishOf(id: DeviceId): Wish | null {
    return this.#reports.get(id) ?? null
  }

  /** A host that had skipped the content has fetched it for its phone, and announces that only to members. */
  onFetched(hash: string): void {
    for (const [id, { lacks }] of this.#reports) if (lacks.has(hash)) this.#stale.add(id)
  }

  /** Tells the peers to poll again, because this device has lost a content, or skips other ones than before. */
  announceChange(): void {
    const { peers } = this.#ports
    for (const id of peers.online()) void peers.request(id, lossRequest, null, requestTimeoutMs)
  }

  /** Records that file names changed at this log index. */
  onTableChanged(index: number): void {
    this.#lastChangeIndex = Math.max(this.#lastChangeIndex, index)
  }

  has(id: DeviceId, { hash, changedAt }: Pick<FileRecord, 'hash' | 'changedAt'>): boolean {
    if (id === this.#ports.selfId) return this.#ports.here()?.has(hash) ?? false
    const report = this.#reports.get(id)
    return report?.isAll === true && report.index >= changedAt && !report.lacks.has(hash)
  }

  /** True if the device holds the content or has not reported on it yet. */
  mayHave(id: DeviceId, record: Pick<FileRecord, 'hash' | 'changedAt'>): boolean {
    const report = this.#reports.get(id)
    const isReported = report?.isAll === true && report.index >= record.changedAt
    return (id !== this.#ports.selfId && !isReported) || this.has(id, record)
  }

  /** True if this device or a member that is not away may lack a content that it wants. */
  isAnyLacking(away: readonly DeviceId[] = []): boolean {
    if (this.#ports.memberIds().some((id) => !away.includes(id) && this.isLacking(id))) return true
    return this.countMissing() > 0
  }

  /** Whether any member, this device included, skips a content by choice. */
  get isAnySkipping(): boolean {
    return this.#ports.memberIds().some((id) => this.isSkipping(id))
  }

  isSkipping(id: DeviceId): boolean {
    if (id === this.#ports.selfId) return (this.#ports.choice?.().skipped.size ?? 0) > 0
    const report = this.#reports.get(id)
    return report !== undefined && report.wanted < report.lacks.size
  }

  /** How many contents this device lacks and wants; 0 until they have been listed. */
  countMissing(): number {
    const here = this.#ports.here()
    if (here === null || this.#isStillComplete(here)) return 0
    const missing = this.#missing()
    if (missing.length === 0)
      this.#lastCompleteCheck = { newest: this.#lastChangeIndex, held: here.size }
    return this.#countWanted(missing)
  }

  #countWanted(missing: readonly string[]): number {
    const skipped = this.#ports.choice?.().skipped
    return missing.filter((hash) => !skipped?.has(hash)).length
  }

  /** Whether every member is known to hold every content. It does not loop over the files, but relies on the last `countMissing`. */
  get isAllHeld(): boolean {
    const { here, memberIds, selfId } = this.#ports
    const held = here()
    if (held === null || !this.#isStillComplete(held)) return false
    return memberIds().every(
      (id) =>
        id === selfId ||
        (this.#wantsNothing(id) && !this.isSkipping(id) && this.#reports.get(id)?.isAll),
    )
  }

  /** Whether the peer's report is up to date, and it lacks only what it skips. */
  #wantsNothing(id: DeviceId): boolean {
    const report = this.#reports.get(id)
    return report !== undefined && report.index >= this.#lastChangeIndex && report.wanted === 0
  }

  /** Whether there are files on which some member has never reported. */
  get isAnyUnreported(): boolean {
    const { memberIds, selfId } = this.#ports
    return (
      this.#lastChangeIndex > 0 && memberIds().some((id) => id !== selfId && !this.#reports.has(id))
    )
  }

  /** Whether the peer has reported, and its last report does not confirm every content that it may want. */
  isLacking(id: DeviceId): boolean {
    const report = this.#reports.get(id)
    if (report === undefined) return false
    if (report.index >= this.#lastChangeIndex) return report.wanted > 0
    const records = Iterator.from(this.#ports.records())
    return records.some((record) => record.state === 'active' && !this.has(id, record))
  }

  /** Whether the last check found nothing missing here, and neither names nor contents have changed since. */
  #isStillComplete(here: ReadonlySet<string>): boolean {
    return (
      this.#lastCompleteCheck?.newest === this.#lastChangeIndex &&
      this.#lastCompleteCheck.held === here.size
    )
  }

  /** Call once per tick. */
  tick(): void {
    if (this.#lastChangeIndex === 0) return
    const { clock, peers } = this.#ports
    for (const id of peers.online()) {
      const isKnown = this.#wantsNothing(id) && !this.#stale.has(id)
      const requestedAt = this.#requestedAt.get(id) ?? Number.NEGATIVE_INFINITY
      if (isKnown || clock.now() - requestedAt < this.#repollMsOf(id)) continue
      this.#requestedAt.set(id, clock.now())
      void this.#poll(id)
    }
  }

  #repollMsOf(id: DeviceId): number {
    const files = this.#ports.shortageOf(id)?.files ?? 0
    const report = this.#reports.get(id)
    const isCurrent = !this.#stale.has(id) && (report?.index ?? 0) >= this.#lastChangeIndex
    const hasNothingToFetch = report?.isAll === false || (report?.wanted ?? 0) <= files
    const isStuck = files > 0 && hasNothingToFetch && this.#unchanged.get(id) === files
    return isCurrent && isStuck ? noRoomRepollMs : repollMs
  }

  async #poll(id: DeviceId): Promise<void> {
    const { peers, clock } = this.#ports
    // Before the request, so that a change that is announced meanwhile is not forgotten.
    this.#stale.delete(id)
    let response = await peers.request(id, wantingRequest, null, requestTimeoutMs)
    if (!response.ok && response.error.kind === 'rejected')
      response = await peers.request(id, lackingRequest, null, requestTimeoutMs)
    const parsed = response.ok ? responseSchema.safeParse(response.value) : null
    if (parsed?.success !== true) return void this.#stale.add(id)
    const { index, lacks, isAll, bytesMax, wanted = lacks.length } = parsed.data
    const before = this.#reports.get(id)
    const progressAt = wanted < (before?.wanted ?? 0) ? clock.now() : (before?.progressAt ?? null)
    this.#reports.set(id, { index, lacks: new Set(lacks), isAll, wanted, bytesMax, progressAt })
    const isSame =
      before?.wanted === wanted &&
      before.lacks.size === lacks.length &&
      lacks.every((hash) => before.lacks.has(hash))
    this.#unchanged.set(id, isSame ? (this.#ports.shortageOf(id)?.files ?? 0) : 0)
    if (!isSame || before.index < this.#lastChangeIndex) this.#ports.changed()
  }

  #buildReport(): z.infer<typeof responseSchema> {
    const lacks = this.#missing()
    const isAll = this.#ports.here() !== null && lacks.length <= lackingMax
    return {
      index: this.#ports.applied(),
      lacks: lacks.slice(0, lackingMax),
      isAll,
      wanted: this.#countWanted(lacks),
      bytesMax: this.#ports.choice?.().bytesMax ?? null,
    }
  }

  #missing(): readonly string[] {
    const here = this.#ports.here()
    const missing = new Set<string>()
    for (const { hash, state } of this.#ports.records())
      if (state !== 'purged' && !here?.has(hash)) missing.add(hash)
    return [...missing]
  }
}
