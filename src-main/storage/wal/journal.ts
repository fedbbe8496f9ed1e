import { assert } from '../../../src-shared/basics/assert.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Entry, HardState, SnapshotMetadata } from '../../consensus/raft/entry.ts'
import type {
  FrozenState,
  Journal,
  Scrub,
  SnapshotReader,
  SnapshotReceiver,
  StagedSnapshot,
} from '../../consensus/replica/ports.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import {
  isTransient,
  removeIfThere,
  syncDirOrFail,
  temporarySuffix,
  unlessTransient,
} from '../disk/durable.ts'
import type { JournalNotice } from '../framing/errors.ts'
import { spareCheckMs, spareSegmentsMax } from '../framing/limits.ts'
import { type Chain, isFlat, type SnapshotFile, verifyFile } from '../snapshot/chain.ts'
import { SnapshotDamaged } from '../snapshot/frame-reader.ts'
import { FileReceiver, StagedFile } from '../snapshot/snapshot-receiver.ts'
import { snapshotName } from '../snapshot/snapshot-set.ts'
import { type SnapshotStore, snapshotSetOf } from '../snapshot/snapshot-store.ts'
import type { JournalWriter } from './journal-writer.ts'
import type { MarkScheduler } from './mark-scheduler.ts'
import type { SegmentFile } from './read-log.ts'
import { repairReserve } from './repair.ts'
import { readReserve } from './reserve.ts'

export interface JournalParts {
  readonly disk: Disk
  readonly log: JournalWriter
  readonly mark: MarkScheduler
  readonly snapshotStore: SnapshotStore
  /** Oldest first; the last one grows. */
  readonly segments: Pick<SegmentFile, 'name' | 'firstIndex'>[]
  readonly clock: Clock
  /** Null if all snapshots were already verified at startup. */
  readonly checkSpare: (() => Promise<void>) | null
  notify(notice: JournalNotice): void
}

/** The log and the snapshots of one member. */
export class DiskJournal implements Journal {
  readonly #parts: JournalParts
  /** Snapshots are written and installed one at a time. */
  readonly #lock = new Lock()
  #received = 0
  /** A scrub could not read it, so the next snapshot must not build on it. */
  #isNewestDamaged = false
  /** Snapshots that the log may or may not reference, because the disk was full during the append. */
  readonly #doubtful: Chain[] = []
  #checkSpare: (() => Promise<void>) | null
  readonly #stopClock: () => void
  #isClosed = false

  constructor(parts: JournalParts) {
    this.#parts = parts
    this.#checkSpare = parts.checkSpare
    // `#inTurn` runs the spare check first. If the check fails, the log fails and the next save reports it.
    const check = () => void this.#inTurn(async () => undefined).catch(() => undefined)
    this.#stopClock =
      parts.checkSpare === null ? () => undefined : parts.clock.after(spareCheckMs, check)
  }

  get isLogLong(): boolean {
    const { segments, snapshotStore } = this.#parts
    const { releasableUpTo, newestIndex } = snapshotStore
    const isSpareOnly = (end: number) => end > releasableUpTo && end <= newestIndex
    return (
      segments.filter(({ firstIndex }) => isSpareOnly(firstIndex - 1)).length > spareSegmentsMax
    )
  }

  async save(hardState: HardState | null, entries: readonly Entry[]): Promise<void> {
    this.#checkOpen()
    return this.#parts.log.append({ kind: 'save', hardState, entries })
  }

  async saveSnapshot(
    metadata: SnapshotMetadata,
    state: FrozenState,
    releaseUpTo: number,
  ): Promise<void> {
    this.#checkOpen()
    await this.#inTurn(async () => {
      const { snapshotStore } = this.#parts
      if (metadata.index <= snapshotStore.newestIndex) return // a newer one was installed first
      const { chain, isAlone } = await this.#write(metadata, state)
      await this.#record(snapshotStore.with(chain, isAlone))
      this.#isNewestDamaged = false
      await this.#release(Math.min(releaseUpTo, snapshotStore.releasableUpTo))
      await snapshotStore.sweep()
    })
  }

  async openSnapshot(): Promise<SnapshotReader | null> {
    this.#checkOpen()
    return this.#read(this.#parts.snapshotStore.newest)
  }

  async openFlatSnapshot(): Promise<SnapshotReader | null> {
    this.#checkOpen()
    const { snapshotStore } = this.#parts
    const chain = snapshotStore.newest
    const reader = this.#read(chain)
    if (reader === null || isFlat(chain)) return reader
    return snapshotStore.readFlat(chain, reader.metadata).finally(() => reader.close())
  }

  reachesBackTo(index: number): boolean {
    const { segments, snapshotStore } = this.#parts
    return snapshotStore.oldestIndex < index || segments.some((it) => it.firstIndex <= index)
  }

  async scrub({ upTo, hasSecondCopy }: Scrub): Promise<boolean> {
    this.#checkOpen()
    return this.#inTurn(async () => {
      const { snapshotStore, notify } = this.#parts
      if (snapshotStore.newestIndex < Math.max(1, upTo)) return false
      try {
        if (!(await this.#makeSufficient(hasSecondCopy))) return false
      } catch (cause) {
        if (!(cause instanceof SnapshotDamaged)) throw cause
        const message = `It is damaged (${cause.message}), so the log is kept.`
        notify({ kind: 'snapshot-set-aside', file: cause.file, message })
        this.#isNewestDamaged = true
        return false
      }
      await this.#dropCovered()
      return snapshotStore.isSwept && !this.reachesBackTo(snapshotStore.newestIndex)
    })
  }

  async dropCoveredLog(): Promise<void> {
    this.#checkOpen()
    await this.#inTurn(async () => {
      const { newest } = this.#parts.snapshotStore
      if (newest.length > 0 && isFlat(newest)) await this.#dropCovered()
    })
  }

  /** [J12] Makes the newest snapshot one verified part. False: it cannot have its second copy yet. */
  async #makeSufficient(hasSecondCopy: boolean): Promise<boolean> {
    const { disk, snapshotStore } = this.#parts
    const head = (): SnapshotFile => snapshotStore.newest[0] as SnapshotFile
    if (!isFlat(snapshotStore.newest)) {
      await this.#record(await snapshotStore.flatten(head()))
      await snapshotStore.sweep()
    } else if (!hasSecondCopy) await verifyFile(disk, head())
    return !hasSecondCopy || snapshotStore.writeSecondCopy(head())
  }

  /** Removes the older snapshot, and the log that the newest one covers. */
  async #dropCovered(): Promise<void> {
    const { snapshotStore, log } = this.#parts
    const { newest, newestIndex } = snapshotStore
    // Only whole segments can be removed.
    await log.append({ kind: 'seal' })
    const snapshotSet = snapshotSetOf([newest])
    await log.append({ kind: 'snapshots', snapshotSet, isInstalled: false })
    snapshotStore.adopt([newest])
    await this.#release(newestIndex)
    await snapshotStore.sweep()
  }

  /** Makes these the current snapshots. The first is new. */
  async #record(chains: readonly Chain[]): Promise<void> {
    const { snapshotStore, log } = this.#parts
    const snapshotSet = snapshotSetOf(chains)
    try {
      await log.append({ kind: 'snapshots', snapshotSet, isInstalled: false })
    } catch (cause) {
      this.#doubtful.push(...chains.slice(0, 1))
      if (isTransient(cause)) await unlessTransient(this.#dropDoubtful())
      throw cause
    }
    snapshotStore.adopt(chains)
  }

  async receiveSnapshot(metadata: SnapshotMetadata): Promise<SnapshotReceiver> {
    this.#checkOpen()
    this.#received += 1
    const { disk, log } = this.#parts
    const file = `${snapshotName(metadata)}-${this.#received}${temporarySuffix}`
    return FileReceiver.open(disk, {
      metadata,
      file,
      failed: (cause) => log.fail(cause),
      abandoned: (chain) => this.#discard(chain),
    })
  }

  async installSnapshot(staged: StagedSnapshot): Promise<SnapshotReader> {
    this.#checkOpen()
    assert(staged instanceof StagedFile, 'only what this journal received is installed')
    return this.#inTurn(async () => {
      const { snapshotStore, log } = this.#parts
      assert(
        staged.metadata.index > snapshotStore.newestIndex,
        '[J4] an installed snapshot is newer than ours',
      )
      await staged.nameOnce((file) => snapshotStore.name(file, snapshotName(staged.metadata)))
      const chains = snapshotStore.with(staged.chain, true)
      await log.append({ kind: 'snapshots', snapshotSet: snapshotSetOf(chains), isInstalled: true })
      staged.markInstalled()
      snapshotStore.adopt(chains)
      await this.#release(staged.metadata.index)
      await snapshotStore.sweep()
      const reader = this.#read(staged.chain)
      assert(reader !== null, 'an installed snapshot can be read')
      return reader
    })
  }

  /** Drops a snapshot that already has its final file name but that raft no longer wants. */
  async #discard(chain: Chain): Promise<void> {
    this.#doubtful.push(chain)
    if (this.#parts.log.failed !== null || this.#isClosed) return
    await unlessTransient(this.#inTurn(async () => this.#parts.snapshotStore.sweep()))
  }

  /**
   * A snapshot record that hit a full disk may still be in the log until the log is truncated. Only after that may the
   * snapshot's file be removed or its name reused.
   */
  async #dropDoubtful(): Promise<void> {
    const { log, snapshotStore } = this.#parts
    await log.cutBack()
    if (this.#doubtful.length === 0) return
    for (const chain of this.#doubtful.splice(0)) snapshotStore.giveUp(chain)
    await snapshotStore.sweep()
  }

  #read(chain: Chain): SnapshotReader | null {
    const { snapshotStore, log } = this.#parts
    return snapshotStore.read(chain, async () => {
      if (log.failed === null) await snapshotStore.sweep()
    })
  }

  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#stopClock()
    await this.#lock.settled()
    const { disk, log, mark } = this.#parts
    await log.settled()
    mark.stop()
    if (log.failed !== null) return
    // A log that was not repaired was not synced either, so the mark must not cover it.
    if (await unlessTransient(log.cutBack())) await mark.settle()
    if ((await readReserve(disk)) !== 'whole') await repairReserve(disk)
  }

  /** Writes an incremental snapshot, or a full one if the newest snapshot turns out to be damaged. */
  async #write(
    metadata: SnapshotMetadata,
    state: FrozenState,
  ): Promise<{ chain: Chain; isAlone: boolean }> {
    const { snapshotStore, notify } = this.#parts
    try {
      const isAlone = this.#isNewestDamaged
      const chain = await snapshotStore.write(metadata, state, isAlone ? [] : snapshotStore.newest)
      return { chain, isAlone }
    } catch (cause) {
      if (!(cause instanceof SnapshotDamaged)) throw cause
      const message = `It is damaged (${cause.message}); a new whole snapshot replaces it.`
      notify({ kind: 'snapshot-set-aside', file: cause.file, message })
      return { chain: await snapshotStore.write(metadata, state, []), isAlone: true }
    }
  }

  /** Removes segments oldest first and syncs each removal, so that a crash never leaves a gap. */
  async #release(upTo: number): Promise<void> {
    const { disk, segments } = this.#parts
    try {
      // A segment that repeats entries may begin before the one that it follows.
      const count = segments.findLastIndex(({ firstIndex }) => firstIndex - 1 <= upTo)
      for (let removed = 0; removed < count; removed++) {
        await removeIfThere(disk, segments[0]?.name ?? '')
        await syncDirOrFail(disk, 'wal')
        segments.shift()
      }
    } catch (cause) {
      if (!isTransient(cause)) throw cause
    }
  }

  async #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.#lock.run(async () => {
      await this.#dropDoubtful()
      const checkSpare = this.#checkSpare
      this.#checkSpare = null
      await checkSpare?.()
      return work()
    })
    try {
      return await mine
    } catch (cause) {
      if (!isTransient(cause)) this.#parts.log.fail(cause)
      throw cause
    }
  }

  #checkOpen(): void {
    const { failed } = this.#parts.log
    if (failed !== null) throw failed
    if (this.#isClosed) throw new DiskFailed('broken', 'wal', 'the journal is closed')
  }
}
