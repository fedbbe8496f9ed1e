/** [P23] Decides which large contents this device leaves to others, if its user has set a limit. Nothing is stored, and nothing is removed. */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import type { Holders, HoldersPorts } from './holders.ts'

/** What the device's user has chosen. */
export interface SizeChoice {
  /** Null: all attachments are fetched. */
  bytesMax(): number | null
  /** Whether the user has marked the member as lost. */
  isLost(id: DeviceId): boolean
}

export interface SkippingPorts
  extends Pick<
    HoldersPorts,
    'selfId' | 'clock' | 'memberIds' | 'records' | 'here' | 'shortageOf' | 'changed'
  > {
  readonly peers: { online(): readonly DeviceId[] }
  readonly sizeChoice?: SizeChoice | undefined
  readonly holders: Pick<Holders, 'has' | 'mayHave' | 'wishOf' | 'announceChange'>
  /** The pending files that peers have handed over. They wait for this device to confirm the bytes. */
  carried(): Iterable<FileRecord>
  /** Whether the member's files are known to be an older copy, or to have lost data. */
  isDistrusted?(id: DeviceId): boolean
  readonly guests?: { isAdmitted(id: DeviceId): boolean }
  /** Called when a content is no longer held back, or newly so. */
  onQueueChanged(): void
}

const decideMs = 1_000
/** A member that is expected to fetch a content may be offline for this long, as at a restart or the end of a join. */
export const absentMsMax = 60_000
/** It may fetch nothing for this long. */
export const stalledMsMax = 10 * 60_000

interface Decision {
  readonly bytesMax: number | null
  /** Enough other devices hold these. */
  readonly skipped: ReadonlySet<string>
  /** Enough others are about to, so these wait. With the time since when. */
  readonly deferred: ReadonlyMap<string, number>
}

export class Skipping {
  readonly #ports: SkippingPorts
  #last: Decision = { bytesMax: null, skipped: new Set(), deferred: new Map() }
  #dueAt = Number.NEGATIVE_INFINITY
  /** When each member was last online, or else first known. */
  readonly #seenAt = new Map<DeviceId, number>()
  #isReportOutdated = false
  #isQueueOutdated = false

  constructor(ports: SkippingPorts) {
    this.#ports = ports
  }

  get bytesMax(): number | null {
    return this.#ports.sizeChoice?.bytesMax() ?? null
  }

  /** The missing contents that this device does not want. */
  get skipped(): ReadonlySet<string> {
    return this.#decision.skipped
  }

  /** Whether the content is fetched only on request, for good or for now. */
  isHeldBack(hash: string): boolean {
    const { skipped, deferred } = this.#decision
    return skipped.has(hash) || deferred.has(hash)
  }

  /** Call when names have changed, or bytes have come or gone. What the other devices do is noticed within `decideMs`. */
  invalidate(): void {
    this.#dueAt = Number.NEGATIVE_INFINITY
  }

  /** Call once per tick. */
  tick(): void {
    const { holders, onQueueChanged, changed } = this.#ports
    this.#decideIfDue()
    if (this.#isReportOutdated) holders.announceChange()
    if (this.#isQueueOutdated) onQueueChanged()
    if (this.#isReportOutdated || this.#isQueueOutdated) changed()
    this.#isReportOutdated = false
    this.#isQueueOutdated = false
  }

  get #decision(): Decision {
    this.#decideIfDue()
    return this.#last
  }

  #decideIfDue(): void {
    const before = this.#last
    const { bytesMax } = this
    if (bytesMax === null && before.bytesMax === null) return
    const now = this.#ports.clock.now()
    if (now < this.#dueAt && bytesMax === before.bytesMax) return
    this.#dueAt = now + decideMs
    this.#last = this.#decide(bytesMax)
    const heldBack = ({ skipped, deferred }: Decision) => new Set([...skipped, ...deferred.keys()])
    this.#isQueueOutdated ||= !areSame(heldBack(before), heldBack(this.#last))
    this.#isReportOutdated ||=
      bytesMax !== before.bytesMax || !areSame(before.skipped, this.#last.skipped)
  }

  #decide(bytesMax: number | null): Decision {
    const { selfId, clock, memberIds, peers, holders, sizeChoice, isDistrusted } = this.#ports
    const now = clock.now()
    const others = memberIds().filter((id) => id !== selfId)
    for (const id of others)
      if (!this.#seenAt.has(id) || peers.online().includes(id)) this.#seenAt.set(id, now)
    const trusted = others.filter((id) => !sizeChoice?.isLost(id) && !isDistrusted?.(id))
    const needed = others.length === 1 ? 1 : 2
    const skipped = new Set<string>()
    const deferred = new Map<string, number>()
    for (const [hash, record] of bytesMax === null ? [] : this.#listLarge(bytesMax)) {
      const holding = trusted.filter((id) => holders.has(id, record))
      const since = this.#last.deferred.get(hash) ?? now
      const coming = trusted.filter(
        (id) => !holding.includes(id) && this.#isExpected(id, record, since),
      )
      // A phone's file reaches the others only through its host.
      const isWithOthers =
        holding.length > 0 ||
        (!this.#ports.guests?.isAdmitted(record.client) &&
          coming.some((id) => holders.mayHave(id, record)))
      if (holding.length >= needed) skipped.add(hash)
      else if (isWithOthers && holding.length + coming.length >= needed) deferred.set(hash, since)
    }
    return { bytesMax, skipped, deferred }
  }

  /** The missing contents above the limit, each with its oldest record, which most reports cover. */
  #listLarge(bytesMax: number): ReadonlyMap<string, FileRecord> {
    const { records, carried } = this.#ports
    const here = this.#ports.here()
    const large = new Map<string, FileRecord>()
    const required = new Set(Array.from(carried(), ({ hash }) => hash))
    for (const record of here === null ? [] : records()) {
      const { hash, size, state, changedAt } = record
      if (size <= bytesMax || state === 'purged' || here?.has(hash)) continue
      // Canvases and view specs are merged and converted, which takes their bytes.
      if (isEditedInQuire(record)) required.add(hash)
      if (changedAt < (large.get(hash)?.changedAt ?? Number.POSITIVE_INFINITY))
        large.set(hash, record)
    }
    for (const hash of required) large.delete(hash)
    return large
  }

  /** Whether the member is about to confirm the content. Of two that would both skip it, the one with the higher limit fetches it. */
  #isExpected(id: DeviceId, record: FileRecord, since: number): boolean {
    const { selfId, clock, holders, shortageOf } = this.#ports
    const wish = holders.wishOf(id)
    const now = clock.now()
    if (now - (this.#seenAt.get(id) ?? now) >= absentMsMax) return false
    if (now - Math.max(since, wish?.progressAt ?? since) >= stalledMsMax) return false
    if (wish === null || wish.index < record.changedAt) return true
    if (wish.wanted === 0 || (shortageOf(id)?.files ?? 0) > 0) return false
    if (wish.bytesMax === null) return true
    const own = this.bytesMax ?? Number.POSITIVE_INFINITY
    return wish.bytesMax === own ? id < selfId : wish.bytesMax > own
  }
}

function areSame(some: ReadonlySet<string>, others: ReadonlySet<string>): boolean {
  return some.size === others.size && some.isSubsetOf(others)
}
