/** [I4] Finds the files that differ from their records, and reports each once it has stopped changing. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { causeOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { ignoreFileProblem, onlyInCloud } from './errors.ts'
import { type FoundFile, isAmong, isIgnored, type OnLeftOut, partsOf } from './folder.ts'
import type { Content } from './record-codec.ts'
import type { Session } from './session.ts'
import type { FolderWatcher } from './watcher.ts'

/** A program may create or empty a file long before it writes to it. */
export const emptyFileMs = 30_000
/** A file that has lost half its bytes may still be growing. */
export const shrunkFileMs = 5_000
/** Files that are looked at together on a local disk. A share that hangs gets one, so that it cannot hold all of Node's threads. */
const localLooksMax = 64

export interface Difference {
  readonly path: string
  /** Null: it is missing. */
  readonly file: FoundFile | null
  /** The scan before found it alike, because a file may be half written or half moved. */
  readonly isSettled: boolean
}

export class Scanner {
  readonly #session: Session
  readonly #clock: Clock
  readonly #watcher: FolderWatcher
  /** The differences that are not dealt with yet, and since when each has its stamp. */
  doubts = new Map<string, { readonly stamp: string | null; readonly since: number }>()
  /** What the last scan passed over. */
  leftOut = new Map<string, { readonly reason: Text; readonly isError: boolean }>()
  /** The errors among those, by `nameKey`. */
  #unreadable = new Set<string>()
  /** The last scan has listed every recorded file that is there, and could look at everything. */
  #isAllWatched = false

  constructor(session: Session, clock: Clock, watcher: FolderWatcher) {
    this.#session = session
    this.#clock = clock
    this.#watcher = watcher
  }

  /** Nothing is left to be found but what changes from now on. */
  get isAtRest(): boolean {
    return this.#isAllWatched && this.doubts.size === 0
  }

  /** Whether a reported path needs a scan. Quire's own writes do not. For a file, this is the first of the two looks of I4. */
  async hasReportedChange(): Promise<boolean> {
    const { folder, records } = this.#session
    let hasChange = false
    for (const path of this.#watcher.takeReports()) {
      const file = await folder.find(path).catch(ignoreFileProblem)
      const recorded = records.contents.get(path)
      if (file && (isIgnored(path) || file.stamp === recorded?.stamp)) continue
      hasChange = true
      if (file) this.doubts.set(path, { stamp: file.stamp, since: this.#clock.now() })
    }
    return hasChange
  }

  async scan(): Promise<readonly Difference[]> {
    const last = this.doubts
    let found: ReadonlyMap<string, FoundFile | null> = new Map()
    await this.#watcher.during(async () => {
      const wasAllWatched = this.#isAllWatched
      found = await this.#differences()
      return wasAllWatched ? [...found.keys()].filter((path) => !last.has(path)) : []
    })
    const now = this.#clock.now()
    for (const [path, { stamp }] of last) {
      // What was wrong with a file says nothing about the path that it has left.
      const hasLeft = stamp !== null && found.get(path) === null
      if (hasLeft || !found.has(path)) this.#session.skipped.delete(path)
    }
    this.doubts = new Map()
    return [...found].map(([path, file]) => {
      const before = last.get(path)
      const stamp = file?.stamp ?? null
      const doubt = before?.stamp === stamp ? before : { stamp, since: now }
      this.doubts.set(path, doubt)
      return {
        path,
        file,
        isSettled: doubt === before && now - doubt.since >= this.#waitMs(path, file),
      }
    })
  }

  /** [I15] Whether the last scan could not look at this path, or into a folder around it. */
  isUnreadable(path: string): boolean {
    return isAmong(this.#unreadable, path)
  }

  #waitMs(path: string, file: FoundFile | null): number {
    if (file === null) return 0
    const ageMs = Date.parse(this.#clock.wall()) - Date.parse(file.modifiedAt)
    const { size } = partsOf(this.#session.records.contents.get(path)?.stamp ?? '')
    const waitMs = file.size === 0 ? emptyFileMs : file.size <= size / 2 ? shrunkFileMs : 0
    return ageMs < waitMs ? waitMs : 0
  }

  /** Files that are new or changed, and recorded files that are missing (null). */
  async #differences(): Promise<ReadonlyMap<string, FoundFile | null>> {
    const { folder, records, layout } = this.#session
    const found = new Map<string, FoundFile | null>()
    const present = new Set<string | null>()
    const leftOut: typeof this.leftOut = new Map()
    const unreadable = new Set<string>()
    const onLeftOut: OnLeftOut = (path, reason, isError) => {
      leftOut.set(path, { reason, isError })
      if (isError) unreadable.add(nameKey(path))
    }
    /** Undefined: it is unreadable, so nothing is known of it. */
    const find = async (path: string): Promise<FoundFile | null | undefined> => {
      try {
        const file = await folder.find(path)
        if (file === null) return isAmong(unreadable, path) ? undefined : null
        if (!isHollow(file, records.contents.get(path)?.stamp)) return file
        onLeftOut(path, onlyInCloud, true)
      } catch (error) {
        if (!isAmong(unreadable, path)) onLeftOut(path, causeOf(error), true)
      }
      return undefined
    }
    const listed = new Set<string>()
    const enter = (dir: string) => this.#watcher.enter(dir)
    for await (const path of folder.paths(onLeftOut, enter)) listed.add(path)
    /** Recorded files that the folder lists under another spelling, because it ignores case. */
    const respelled = new Set<string>()
    const compare = (path: string, content: Content, file: FoundFile | null | undefined): void => {
      const { stamp, inode } = content
      if (file !== undefined && file?.stamp !== stamp) found.set(path, file)
      if (!file) return
      if (file.stamp === stamp) {
        // Some disks number their files anew when they are mounted.
        if (file.inode !== inode) records.contents.set(path, { ...content, inode: file.inode })
        present.add(file.inode)
      }
      if (!listed.has(path)) respelled.add(nameKey(path))
    }
    const recorded = [...records.contents]
    const together = this.#watcher.isWorking ? localLooksMax : 1
    for (let from = 0; from < recorded.length; from += together) {
      const some = recorded.slice(from, from + together)
      const files = await Promise.all(some.map(([path]) => find(path)))
      for (const [at, [path, content]] of some.entries()) compare(path, content, files[at])
    }
    // [I23] A file that Quire has under a hidden or temporary name can only be written once the one that is there is taken in.
    for (const path of [...layout.notePaths.values(), ...layout.files.keys()]) {
      if (records.contents.has(path) || !isIgnored(path)) continue
      if (await folder.isReachable(path).catch(ignoreFileProblem)) listed.add(path)
    }
    for (const path of listed) {
      if (records.contents.has(path) || respelled.has(nameKey(path))) continue
      const file = await find(path)
      if (file && (file.inode === null || !present.has(file.inode))) found.set(path, file)
    }
    this.leftOut = leftOut
    this.#unreadable = unreadable
    this.#isAllWatched = unreadable.size === 0 && respelled.size === 0
    return found
  }
}

/** Some sync clients leave a file that is only in the cloud without bytes. A program that empties a file also changes its time. */
function isHollow(file: FoundFile, recordedStamp = ''): boolean {
  const { size, modifiedMs } = partsOf(recordedStamp)
  return file.size === 0 && size > 0 && partsOf(file.stamp).modifiedMs === modifiedMs
}
