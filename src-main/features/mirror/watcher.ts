/** [I26] Learns from the system when the folder changes, and judges whether that can be relied on. It only decides when to scan. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { isMissing, type Watch } from './file-system.ts'
import { isAmong, isIgnoredName, type MirrorFolder } from './folder.ts'

/** Linux has a watch for each folder, and may allow a user only 8,192. Other programs need some too. */
export const watchedFoldersMax = 4_000
/** With more reported paths than this, anything may have changed. The system drops events only beyond that. */
export const reportedPathsMax = 4_096
/** A gap this long between two polls was a sleep, in which the disk may have been elsewhere. */
export const sleepGapMs = 60_000

export class FolderWatcher {
  readonly #folder: MirrorFolder
  readonly #clock: Clock
  readonly #onReport: () => void
  /** By path. `identity` tells a folder from another that has taken its place. */
  readonly #watches = new Map<string, Watch & { readonly identity: string }>()
  /** The folders that the latest scan has entered. */
  readonly #entered = new Set<string>()
  #probe: Watch | null = null
  #state: 'untried' | 'probed' | 'working' | 'failed' = 'untried'
  /** The paths that nobody has looked at since they were reported. */
  readonly #fresh = new Set<string>()
  /** What was reported since the latest scan began, by `nameKey`. Null: anything may have changed. */
  #reported: Set<string> | null = null
  /** Changes that the latest scan found without a report. Their reports may still be on their way. */
  #unreported: readonly string[] = []
  #askedAtWall = Number.NaN

  constructor(folder: MirrorFolder, clock: Clock, onReport: () => void) {
    this.#folder = folder
    this.#clock = clock
    this.#onReport = onReport
  }

  /** The probe was reported, and no change was missed. The folder is then on a local disk. */
  get isWorking(): boolean {
    return this.#state === 'working'
  }

  get hasReports(): boolean {
    return this.#fresh.size > 0
  }

  takeReports(): readonly string[] {
    const paths = [...this.#fresh]
    this.#fresh.clear()
    return paths
  }

  /** Whether the reports name all that has changed since the latest scan. The first call sends the probe. */
  async isComplete(): Promise<boolean> {
    const wall = Date.parse(this.#clock.wall())
    if (Math.abs(wall - this.#askedAtWall) > sleepGapMs) this.#reported = null
    this.#askedAtWall = wall
    if (this.#state === 'untried' && this.#watches.size > 0) await this.#sendProbe()
    return this.isWorking && this.#reported !== null && this.#unreported.length === 0
  }

  /** `scan` calls `enter` for each folder, and returns the changes that should have been reported. */
  async during(scan: () => Promise<readonly string[]>): Promise<void> {
    const before = this.isWorking ? this.#reported : null
    const isMissed = (path: string) => before !== null && !isAmong(before, path)
    if (this.#unreported.some(isMissed)) this.#fail()
    this.#reported = new Set()
    this.#fresh.clear()
    this.#entered.clear()
    this.#unreported = (await scan()).filter(isMissed)
    for (const dir of this.#watches.keys()) if (!this.#entered.has(dir)) this.#unwatch(dir)
  }

  /** Comes before the folder is listed, so that each change is either found or reported. */
  async enter(dir: string): Promise<void> {
    if (this.#state === 'failed') return
    this.#entered.add(dir)
    if (dir !== '' && this.#watches.get('')?.isDeep) return
    if (this.#entered.size > watchedFoldersMax) return this.#fail()
    try {
      const identity = await this.#folder.identityOf(dir)
      if (this.#watches.get(dir)?.identity === identity) return
      this.#unwatch(dir)
      const watch = await this.#watch(dir, (path, isInPlace) => this.#report(path, isInPlace))
      if (watch !== null) this.#watches.set(dir, { ...watch, identity })
    } catch (error) {
      // The folder around it reports one that has just left.
      if (!isMissing(error as NodeJS.ErrnoException)) this.#fail()
    }
  }

  /** The next scan watches anew. */
  close(): void {
    for (const dir of this.#watches.keys()) this.#unwatch(dir)
    this.#probe?.close()
    this.#probe = null
    this.#fresh.clear()
    this.#reported = null
    if (this.#state !== 'failed') this.#state = 'untried'
  }

  /** A file comes and goes in Quire's hidden folder, once. */
  async #sendProbe(): Promise<void> {
    const { ownDir } = this.#folder
    const path = `${ownDir}/probe.tmp`
    this.#state = 'probed'
    try {
      this.#probe = await this.#watch(ownDir, (reported) => {
        if (reported !== path || this.#state !== 'probed') return
        this.#state = 'working'
        // On Windows it would keep the folder from being renamed.
        this.#probe?.close()
        // Some systems begin to watch only after a while.
        this.#reported = null
      })
      await this.#folder.writeHidden(path, new Uint8Array())
      await this.#folder.discard(path)
    } catch {
      this.#fail()
    }
  }

  async #watch(dir: string, onChange: (path: string, isInPlace: boolean) => void) {
    const watch = await this.#folder.watch(dir, {
      onChange,
      onOverflow: () => {
        this.#reported = null
      },
      onError: () => this.#fail(),
    })
    if (watch === null) this.#fail()
    return watch
  }

  #report(path: string, isInPlace: boolean): void {
    // Windows also reports the folder around a file that has changed.
    if (path.split('/').some(isIgnoredName) || (isInPlace && this.#entered.has(path))) return
    if (!this.isWorking || this.#reported === null) return
    this.#reported.add(nameKey(path))
    if (this.#reported.size > reportedPathsMax) this.#reported = null
    this.#fresh.add(path)
    this.#onReport()
  }

  #unwatch(dir: string): void {
    this.#watches.get(dir)?.close()
    this.#watches.delete(dir)
  }

  /** The folder is polled until the mirror starts again. */
  #fail(): void {
    this.#state = 'failed'
    this.close()
  }
}
