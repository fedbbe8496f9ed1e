/** [I26] Decides when the folder is scanned: soon after a report, seldom while watching works, and otherwise by polling. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'
import type { Incoming } from './incoming.ts'
import type { FolderWatcher } from './watcher.ts'

/** From an edit to its file, and between two checks of a file that is changing. */
export const settleMs = 500
/** The folder is polled this often, or more seldom if that would take over a fiftieth of the time. */
export const pollMsMin = 1_500
const pollMsMax = 15_000
const scanShare = 50
/** While watching works, one poll in this many scans the folder. */
export const pollsPerScan = 40
/** A save is several calls, and the first is reported at once. */
const saveMs = 50

export class ScanSchedule {
  readonly #watcher: FolderWatcher
  readonly #clock: Clock
  #dueAt = 0
  #pollMs = pollMsMin
  #pollsSinceScan = 0
  #needsScan = true
  #isAtRest = false

  constructor(watcher: FolderWatcher, clock: Clock) {
    this.#watcher = watcher
    this.#clock = clock
  }

  get waitMs(): number {
    return Math.max(0, this.#dueAt - this.#clock.now())
  }

  get hasReports(): boolean {
    return this.#isAtRest && !this.#needsScan && this.#watcher.hasReports
  }

  /** After each round. A mirror that is behind may be waiting for what only a scan finds. */
  setAtRest(isAtRest: boolean): void {
    this.#isAtRest = isAtRest
  }

  scanNow(): void {
    this.#dueAt = 0
    this.#needsScan = true
  }

  async isDue({ scanner }: Incoming): Promise<boolean> {
    if (this.hasReports) {
      await sleep(this.#clock, saveMs)
      if (await scanner.hasReportedChange()) {
        this.#dueAt = this.#clock.now() + settleMs
        this.#needsScan = true
      }
    }
    return this.waitMs === 0
  }

  /** `isConfirmed`: no number of notes is too many. */
  async poll(incoming: Incoming, isConfirmed: boolean): Promise<void> {
    const isKnown = this.#isAtRest && (await this.#watcher.isComplete()) && !this.#needsScan
    if (isKnown && ++this.#pollsSinceScan < pollsPerScan) await incoming.scanKeptFiles()
    else {
      this.#needsScan = false
      this.#pollsSinceScan = 0
      const lookedMs = await incoming.scan(isConfirmed)
      this.#pollMs = Math.min(pollMsMax, Math.max(pollMsMin, scanShare * lookedMs))
    }
    const isChanging = incoming.hasDoubts && incoming.held === null
    this.#dueAt = this.#clock.now() + (isChanging ? settleMs : this.#pollMs)
  }
}
