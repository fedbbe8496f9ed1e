/**
 * Appends to the log with group commit: one batch is written at a time, and appends that arrive meanwhile form the next.
 * Positions advance only after the fsync. So a batch that hits a full disk leaves only bytes past the end, which are truncated
 * before the next write.
 */
import { assert } from '../../../src-shared/basics/assert.ts'
import type { Entry, HardState } from '../../consensus/raft/entry.ts'
import { encodeEntry } from '../../consensus/raft/wire/entry.ts'
import { encodeHardState } from '../../consensus/raft/wire/hard-state.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient, replaceFile, syncOrFail } from '../disk/durable.ts'
import { logWriteTriesMax } from '../framing/limits.ts'
import type { SnapshotPointers } from '../snapshot/snapshot-set.ts'
import { Batch } from './batch.ts'
import type { LogEnd } from './log-end.ts'
import { recordTypes } from './record.ts'
import { encodeSeal, encodeSnapshotRecord, encodeState } from './replay.ts'
import { putSegmentHeader, segmentHeaderBytes, segmentName } from './segment.ts'
import { termAt, withEntry } from './term-runs.ts'
import type { UncoveredEntries } from './uncovered-entries.ts'

export type LogAppend =
  | {
      readonly kind: 'save'
      readonly hardState: HardState | null
      readonly entries: readonly Entry[]
    }
  | {
      readonly kind: 'snapshots'
      readonly snapshotSet: SnapshotPointers
      readonly isInstalled: boolean
    }
  /** Ends the segment before it is full. The next one repeats the entries after the snapshot, so that it needs no earlier one [J11]. */
  | { readonly kind: 'seal' }

interface Waiting {
  readonly append: LogAppend
  resolve(): void
  reject(cause: unknown): void
}

export interface JournalWriterOptions {
  readonly disk: Disk
  readonly journal: Buffer
  readonly end: LogEnd
  readonly uncovered: UncoveredEntries
  readonly segmentBytesMax: number
  /** A repair to run before the first write, or null. It must be safe to retry. */
  readonly repair: (() => Promise<void>) | null
  /** Called when `end` has advanced, so the mark is out of date. */
  onDurable(): void
  /** A new segment begins with this index. */
  onSegment(segment: { name: string; firstIndex: number }): void
}

export class JournalWriter {
  readonly #options: JournalWriterOptions
  readonly #batch = new Batch()
  readonly #waiting: Waiting[] = []
  #end: LogEnd
  /** The last index if all queued appends succeed. */
  #expected: number
  #repair: (() => Promise<void>) | null
  #draining: Promise<void> | null = null
  #failed: Error | null = null
  /** The last segment was sealed on request. */
  #mustRepeat = false

  constructor(options: JournalWriterOptions) {
    this.#options = options
    this.#end = options.end
    this.#expected = options.end.lastIndex
    this.#repair = options.repair
  }

  get end(): LogEnd {
    return this.#end
  }

  get failed(): Error | null {
    return this.#failed
  }

  /**
   * Resolves when durable. Appends of one turn are durable together or not at all. After a DiskFailed `full` or `read-only`
   * nothing was stored and the caller may retry; any other failure is final.
   */
  append(append: LogAppend): Promise<void> {
    if (this.#failed !== null) return Promise.reject(this.#failed)
    this.#expect(append)
    return new Promise((resolve, reject) => {
      this.#waiting.push({ append, resolve, reject })
      this.#draining ??= this.#drain()
    })
  }

  /**
   * Removes the remains of a write that hit a full disk. Until then a restart could accept a record past the end. Rejects as
   * `append` does.
   */
  async cutBack(): Promise<void> {
    if (this.#repair !== null) await this.append({ kind: 'save', hardState: null, entries: [] })
  }

  /** Stops all writing after a fatal error. */
  fail(cause: unknown): void {
    if (this.#failed !== null) return
    this.#failed = cause instanceof Error ? cause : new Error(String(cause))
    this.#rejectAll(this.#failed)
  }

  async settled(): Promise<void> {
    while (this.#draining !== null) await this.#draining
  }

  #expect(append: LogAppend): void {
    if (append.kind === 'seal') return
    if (append.kind === 'snapshots') {
      const index = append.snapshotSet[0]?.index ?? 0
      if (append.isInstalled || index > this.#expected) this.#expected = index
      return
    }
    let previous = Math.min(this.#expected, (append.entries[0]?.index ?? 1) - 1)
    for (const entry of append.entries) {
      assert(entry.index === previous + 1, '[J1] entries are saved without a gap')
      previous = entry.index
    }
    if (append.entries.length > 0) this.#expected = previous
  }

  async #drain(): Promise<void> {
    // Yield once, so that appends of the same turn share the first fsync.
    await null
    while (this.#waiting.length > 0 && this.#failed === null) {
      const appends = this.#waiting.splice(0)
      try {
        await this.#write(appends)
        this.#settle(appends)
      } catch (cause) {
        this.#reject(appends, cause)
      }
    }
    this.#draining = null
  }

  async #write(appends: readonly Waiting[]): Promise<void> {
    if (this.#repair !== null) await this.#repair()
    this.#repair = null
    if (this.#end.isSealed) await this.#beginSegment()
    const { disk } = this.#options
    const next = this.#encode(appends)
    if (this.#batch.length === 0) return // the log already has all of it
    const { segment, offset } = this.#end
    // Bytes past `offset` are invalid until the fsync returns. The truncation is synced, so that a power cut cannot mix sectors
    // of a failed attempt with those of the next.
    const cut = async (): Promise<void> => {
      await disk.truncate(segment.name, offset)
      await syncOrFail(disk, segment.name)
    }
    this.#repair = cut
    await this.#writeInOne(segment.name, offset, cut)
    await syncOrFail(disk, segment.name)
    this.#repair = null
    this.#end = next
    for (const { append } of appends) this.#onDurable(append)
    this.#options.onDurable()
  }

  #onDurable(append: LogAppend): void {
    const { uncovered } = this.#options
    if (append.kind === 'seal') this.#mustRepeat = true
    else if (append.kind === 'save') uncovered.onSaved(append.entries)
    else uncovered.onSnapshot(append.snapshotSet[0]?.index ?? 0, append.isInstalled)
  }

  /**
   * After a short write, truncates and writes the whole batch again. If only the rest were appended, a power cut could keep
   * just one of the two writes in their shared sector, and half a sector looks like corruption, not like a torn write.
   */
  async #writeInOne(name: string, offset: number, cut: () => Promise<void>): Promise<void> {
    const { disk } = this.#options
    const { bytes } = this.#batch
    for (let tries = 1; (await disk.write(name, offset, bytes)) < bytes.length; tries++) {
      if (tries === logWriteTriesMax) {
        throw new DiskFailed('full', name, 'the disk accepted only part of the write')
      }
      await cut()
    }
  }

  /** Entries come before the hard state that refers to them. Only the last hard state is written. */
  #encode(appends: readonly Waiting[]): LogEnd {
    const batch = this.#batch
    batch.begin(this.#end.link)
    let end = this.#end
    for (const { append } of appends) {
      if (append.kind === 'snapshots') end = this.#encodeSnapshotSet(end, append)
      else if (append.kind === 'save') end = this.#encodeSave(end, append)
    }
    if (end.hardState !== this.#end.hardState) {
      batch.add(recordTypes.hardState, encodeHardState(end.hardState))
    }
    const isFull = end.offset + batch.length >= this.#options.segmentBytesMax
    const isSealed = isFull || appends.some(({ append }) => append.kind === 'seal')
    if (isSealed) batch.add(recordTypes.sealed, encodeSeal(end.lastIndex))
    return { ...end, offset: end.offset + batch.length, link: batch.link, isSealed }
  }

  /**
   * Skips an entry whose index and term are already in the log (the same entry, paper §5.3), because writing it again would
   * truncate later entries. Also skips entries that a snapshot covers: they are committed and may be compacted.
   */
  #encodeSave(before: LogEnd, append: LogAppend & { kind: 'save' }): LogEnd {
    let { lastIndex, lastTerm, runs } = before
    const covered = before.snapshotSet[0]?.index ?? 0
    for (const entry of append.entries) {
      if (entry.index <= covered) continue
      if (entry.index <= lastIndex && termAt(runs, entry.index) === entry.term) continue
      this.#batch.add(recordTypes.entry, encodeEntry(entry))
      runs = withEntry(runs, entry)
      lastIndex = entry.index
      lastTerm = entry.term
    }
    return { ...before, lastIndex, lastTerm, runs, hardState: append.hardState ?? before.hardState }
  }

  #encodeSnapshotSet(before: LogEnd, append: LogAppend & { kind: 'snapshots' }): LogEnd {
    const { snapshotSet, isInstalled } = append
    this.#batch.add(recordTypes.snapshot, encodeSnapshotRecord(snapshotSet, isInstalled))
    const [newest] = snapshotSet
    if (newest === undefined || (!isInstalled && newest.index <= before.lastIndex)) {
      return { ...before, snapshotSet }
    }
    return { ...before, snapshotSet, lastIndex: newest.index, lastTerm: newest.term, runs: [] }
  }

  /** The new file appears whole, with its first records, or not at all. */
  async #beginSegment(): Promise<void> {
    const { disk, journal, uncovered } = this.#options
    const end = this.#end
    const number = end.segment.number + 1
    const repeated = this.#mustRepeat ? uncovered.entries : []
    const firstIndex = end.lastIndex + 1 - repeated.length
    assert(
      !this.#mustRepeat || firstIndex === uncovered.after + 1,
      '[J11] a segment repeats all entries after the snapshot',
    )
    const segment = await createSegment(disk, this.#batch, { journal, number, end, repeated })
    this.#mustRepeat = false
    this.#end = { ...end, ...segment, isSealed: false }
    this.#options.onSegment({ name: segment.segment.name, firstIndex })
  }

  #settle(appends: readonly Waiting[]): void {
    const failed = this.#failed
    for (const waiting of appends) {
      if (failed === null) waiting.resolve()
      else waiting.reject(failed)
    }
  }

  #reject(appends: readonly Waiting[], cause: unknown): void {
    // Queued appends depend on the failed batch, so they are rejected too.
    for (const waiting of appends) waiting.reject(cause)
    if (!isTransient(cause)) return this.fail(cause)
    this.#rejectAll(cause)
    this.#expected = this.#end.lastIndex
  }

  #rejectAll(cause: unknown): void {
    for (const waiting of this.#waiting.splice(0)) waiting.reject(cause)
  }
}

interface NewSegment {
  readonly journal: Buffer
  readonly number: number
  readonly end: LogEnd
  /** The last entries of the log. */
  readonly repeated?: readonly Entry[]
}

/** Creates a segment with its header and the state record; returns where its first batch goes. */
export async function createSegment(
  disk: Disk,
  batch: Batch,
  { journal, number, end, repeated = [] }: NewSegment,
): Promise<Pick<LogEnd, 'segment' | 'offset' | 'link'>> {
  const firstIndex = end.lastIndex + 1 - repeated.length
  batch.begin(end.link)
  const header = batch.skip(segmentHeaderBytes)
  putSegmentHeader(header, { journal, number, firstIndex, link: end.link })
  batch.add(recordTypes.state, encodeState(end.hardState, end.snapshotSet))
  for (const entry of repeated) batch.add(recordTypes.entry, encodeEntry(entry))
  const name = segmentName({ number, firstIndex })
  await replaceFile(disk, name, batch.bytes)
  return { segment: { name, number }, offset: batch.length, link: batch.link }
}
