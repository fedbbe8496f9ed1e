/** [I4] Finds the files that differ from their records, and reports each once it has stopped changing. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { causeOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { ignoreFileProblem, onlyInCloud } from './errors.ts'
import { type FoundFile, isIgnored, type OnLeftOut, partsOf } from './folder.ts'
import type { Session } from './session.ts'

/** A program may create or empty a file long before it writes to it. */
export const emptyFileMs = 30_000
/** A file that has lost half its bytes may still be growing. */
export const shrunkFileMs = 5_000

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
  /** The differences that are not dealt with yet, and since when each has its stamp. */
  doubts = new Map<string, { readonly stamp: string | null; readonly since: number }>()
  /** What the last scan passed over. */
  leftOut = new Map<string, { readonly reason: Text; readonly isError: boolean }>()
  /** The errors among those, by `spellingKey`. */
  #unreadable = new Set<string>()

  constructor(session: Session, clock: Clock) {
    this.#session = session
    this.#clock = clock
  }

  async scan(): Promise<readonly Difference[]> {
    const found = await this.#differences()
    const last = this.doubts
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
      if (isError) unreadable.add(spellingKey(path))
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
    for await (const path of folder.paths(onLeftOut)) listed.add(path)
    /** Recorded files that the folder lists under another spelling, because it ignores case. */
    const respelled = new Set<string>()
    for (const [path, content] of records.contents) {
      const { stamp, inode } = content
      const file = await find(path)
      if (file !== undefined && file?.stamp !== stamp) found.set(path, file)
      if (!file) continue
      if (file.stamp === stamp) {
        // Some disks number their files anew when they are mounted.
        if (file.inode !== inode) records.contents.set(path, { ...content, inode: file.inode })
        present.add(file.inode)
      }
      if (!listed.has(path)) respelled.add(spellingKey(path))
    }
    // [I23] A file that Quire has under a hidden or temporary name can only be written once the one that is there is taken in.
    for (const path of [...layout.notePaths.values(), ...layout.files.keys()]) {
      if (records.contents.has(path) || !isIgnored(path)) continue
      if (await folder.isReachable(path).catch(ignoreFileProblem)) listed.add(path)
    }
    for (const path of listed) {
      if (records.contents.has(path) || respelled.has(spellingKey(path))) continue
      const file = await find(path)
      if (file && (file.inode === null || !present.has(file.inode))) found.set(path, file)
    }
    this.leftOut = leftOut
    this.#unreadable = unreadable
    return found
  }
}

function spellingKey(path: string): string {
  return foldCase(path.normalize())
}

/** Whether the path or a folder around it is one of `keys`. */
function isAmong(keys: ReadonlySet<string>, path: string): boolean {
  if (keys.size === 0 || path === '') return false
  return keys.has(spellingKey(path)) || isAmong(keys, folderOf(path))
}

/** Some sync clients leave a file that is only in the cloud without bytes. A program that empties a file also changes its time. */
function isHollow(file: FoundFile, recordedStamp = ''): boolean {
  const { size, modifiedMs } = partsOf(recordedStamp)
  return file.size === 0 && size > 0 && partsOf(file.stamp).modifiedMs === modifiedMs
}
