import { z } from 'zod'
import type { Clock } from '../../../src-shared/base/clock.ts'
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import { type FileRecord, isHash } from '../../../src-shared/files/file.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'

export interface HoldersPorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly peers: Peers
  /** The last applied log index. */
  applied(): number
  memberIds(): readonly DeviceId[]
  records(): Iterable<FileRecord>
  /** Hashes of the contents on this device; null until they have been listed. */
  here(): ReadonlySet<string> | null
  /** Called when a peer reports a change in what it holds. */
  changed(): void
}

export const lackingRequest = 'files/lacking'
const lossRequest = 'files/lost'
const lackingMs = 10_000
/** Most hashes in one reply. A device that lacks more counts as holding nothing. */
const lackingMax = 5_000
/** Poll interval for a peer that lacks contents. Other peers are polled only after a file command, a new link or a loss. */
export const repollMs = 2_000

const responseSchema = z.strictObject({
  index: z.int().min(0),
  lacks: z.array(z.string().refine(isHash)).max(lackingMax),
  isAll: z.boolean(),
})

interface PeerReport {
  /** The report covers the names up to this log index. */
  readonly index: number
  readonly lacks: ReadonlySet<string>
  readonly isAll: boolean
}

type StoredReport = Omit<z.infer<typeof responseSchema>, 'isAll'>

/** Tracks which device holds which contents, from each device's own report. Without a report, a device counts as holding none. */
export class Holders {
  readonly #ports: HoldersPorts
  readonly #reported = new Map<DeviceId, PeerReport>()
  readonly #requestedAt = new Map<DeviceId, number>()
  /** Peers whose report may be out of date. */
  readonly #doubted = new Set<DeviceId>()
  /** Log index of the latest file command. */
  #newest = 0
  /** Cache key of the last check in which this device lacked nothing. */
  #whole: { readonly newest: number; readonly held: number } | null = null

  constructor(ports: HoldersPorts) {
    this.#ports = ports
    ports.peers.on(lackingRequest, z.null(), () => ok(this.#lacking()))
    ports.peers.on(lossRequest, z.null(), (_, from) => {
      this.#doubted.add(from)
      return ok(null)
    })
  }

  /** Asks all peers anew: one that was away may have lost a content meanwhile. */
  doubt(): void {
    for (const id of this.#reported.keys()) this.#doubted.add(id)
  }

  /** The peer's last report, for storing; null if there is none, or it names more than `max` contents. */
  reportOf(id: DeviceId, max: number): StoredReport | null {
    const report = this.#reported.get(id)
    if (report?.isAll !== true || report.lacks.size > max) return null
    return { index: report.index, lacks: [...report.lacks] }
  }

  /** Takes a report from an earlier run. It counts until the peer can be asked again. */
  remember(id: DeviceId, { index, lacks }: StoredReport): void {
    this.#reported.set(id, { index, lacks: new Set(lacks), isAll: true })
    this.#doubted.add(id)
  }

  /** Makes the peers ask anew, because this device has lost a content. */
  announceLoss(): void {
    const { peers } = this.#ports
    for (const id of peers.online()) void peers.request(id, lossRequest, null, lackingMs)
  }

  /** Records that file names changed at this log index. */
  named(index: number): void {
    this.#newest = Math.max(this.#newest, index)
  }

  has(id: DeviceId, { hash, changedAt }: Pick<FileRecord, 'hash' | 'changedAt'>): boolean {
    if (id === this.#ports.selfId) return this.#ports.here()?.has(hash) ?? false
    const report = this.#reported.get(id)
    return report?.isAll === true && report.index >= changedAt && !report.lacks.has(hash)
  }

  /** True if the device holds the content or has not reported on it yet. */
  mayHave(id: DeviceId, record: Pick<FileRecord, 'hash' | 'changedAt'>): boolean {
    const report = this.#reported.get(id)
    const isReported = report?.isAll === true && report.index >= record.changedAt
    return (id !== this.#ports.selfId && !isReported) || this.has(id, record)
  }

  /** True if this device lacks a content, or the last report of a member that is not away does not cover all contents. */
  isAnyLacking(away: readonly DeviceId[] = []): boolean {
    if (this.#ports.memberIds().some((id) => !away.includes(id) && this.isLacking(id))) return true
    const here = this.#ports.here()
    if (here === null || this.#isWhole(here)) return false
    for (const { hash, state } of this.#ports.records()) {
      if (state !== 'purged' && !here.has(hash)) return true
    }
    this.#whole = { newest: this.#newest, held: here.size }
    return false
  }

  /** Every member is known to hold every content. False in doubt. Takes no time for each file. */
  get isAllHeld(): boolean {
    const { here, memberIds, selfId } = this.#ports
    const held = here()
    if (held === null || !this.#isWhole(held)) return false
    return memberIds().every(
      (id) => id === selfId || (this.#holdsAll(id) && this.#reported.get(id)?.isAll),
    )
  }

  /** The peer's report is up to date, and names nothing that it lacks. */
  #holdsAll(id: DeviceId): boolean {
    const report = this.#reported.get(id)
    return report !== undefined && report.index >= this.#newest && report.lacks.size === 0
  }

  /** There are files, and a member has never reported on them. */
  get isAnyUnreported(): boolean {
    const { memberIds, selfId } = this.#ports
    return this.#newest > 0 && memberIds().some((id) => id !== selfId && !this.#reported.has(id))
  }

  /** The peer's last report does not cover all contents. */
  isLacking(id: DeviceId): boolean {
    const report = this.#reported.get(id)
    if (report === undefined) return false
    if (report.index >= this.#newest) return report.lacks.size > 0
    for (const record of this.#ports.records()) {
      if (record.state === 'active' && !this.has(id, record)) return true
    }
    return false
  }

  /** The last check found nothing missing, and neither names nor contents have changed since. */
  #isWhole(here: ReadonlySet<string>): boolean {
    return this.#whole?.newest === this.#newest && this.#whole.held === here.size
  }

  /** Call once per tick. */
  tick(): void {
    if (this.#newest === 0) return
    const { clock, peers } = this.#ports
    for (const id of peers.online()) {
      const isKnown = this.#holdsAll(id) && !this.#doubted.has(id)
      const requestedAt = this.#requestedAt.get(id) ?? Number.NEGATIVE_INFINITY
      if (isKnown || clock.now() - requestedAt < repollMs) continue
      this.#requestedAt.set(id, clock.now())
      void this.#request(id)
    }
  }

  async #request(id: DeviceId): Promise<void> {
    const response = await this.#ports.peers.request(id, lackingRequest, null, lackingMs)
    const parsed = response.ok ? responseSchema.safeParse(response.value) : null
    if (parsed?.success !== true) return
    const { index, lacks, isAll } = parsed.data
    const before = this.#reported.get(id)
    this.#doubted.delete(id)
    this.#reported.set(id, { index, lacks: new Set(lacks), isAll })
    const isSame =
      before?.lacks.size === lacks.length && lacks.every((hash) => before.lacks.has(hash))
    if (!isSame || before.index < this.#newest) this.#ports.changed()
  }

  #lacking(): z.infer<typeof responseSchema> {
    const here = this.#ports.here()
    const lacks = new Set<string>()
    let isAll = here !== null
    for (const { hash, state } of this.#ports.records()) {
      if (state === 'purged' || here?.has(hash)) continue
      if (lacks.size === lackingMax) isAll = false
      else lacks.add(hash)
    }
    return { index: this.#ports.applied(), lacks: [...lacks], isAll }
  }
}
