import type { Adapter } from 'lowdb'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { freeze } from '../../logic/replicated/state.ts'
import { noOffload, type Offload } from '../../logic/scheduling/offload.ts'
import { type Disk, nullIfDiskFailed } from '../disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  syncDirOrFail,
  syncOrFail,
  temporarySuffix,
  writeAll,
} from '../disk/durable.ts'
import type { AppliedState } from './applied-state.ts'
import { type Change, framesOf, type Reach, StateReader } from './state-codec.ts'
import {
  encodeFrames,
  type Frame,
  type FramesEnd,
  frameKinds,
  noFrames,
  readFrames,
} from './state-frames.ts'

const stateFileName = 'state.db'
/** A file of another version is rebuilt, as is one of another release, whose titles and previews may differ. */
const stateFileVersion = 2
/** The file is written anew when it has grown by half since the last time, and by at least this many bytes. */
export const growthBytesMin = 256 * 1024
const chunkBytes = 256 * 1024
/** Other work gets a turn this often during a write, in ms. */
const sliceMs = 4

export interface StateFileOptions {
  readonly disk: Disk
  readonly dir: string
  readonly clock: Clock
  readonly appVersion: string
  readonly offload?: Offload | undefined
}

/** The log that the state comes from. */
export interface FollowedLog {
  readonly logId: string
  /** Index of the newest durable snapshot. */
  snapshotIndex(): number
}

/** What the file holds. */
export interface Stored extends Reach {
  readonly logId: string
  readonly end: FramesEnd
  /** Bytes up to the first commit. */
  readonly firstSize: number
}

/**
 * Our lowdb adapter for the applied state; lowdb's own never fsync. `write` appends what has changed, and `read` loads the state
 * as of the last whole write. The file is a cache of snapshot and log: `read` finds nothing rather than fail.
 */
export class StateFile implements Adapter<AppliedState> {
  readonly #options: StateFileOptions
  readonly #name: string
  #followed: FollowedLog | null = null
  /** Null: the next write makes a new file. */
  #stored: Stored | null = null
  /** Bytes may follow the last commit. */
  #isTorn = true
  /** Raised to abandon the writes that were asked for until then. */
  #epoch = 0
  readonly #lock = new Lock()

  constructor(options: StateFileOptions) {
    this.#options = options
    this.#name = `${options.dir}/${stateFileName}`
  }

  get stored(): Stored | null {
    return this.#stored
  }

  /** Call before the first write. */
  follow(followed: FollowedLog): void {
    this.#followed = followed
  }

  /** Whether the file is up to date with the log applied to `index`. */
  holds(index: number): boolean {
    const stored = this.#stored
    return stored?.index === index && stored.snapshotIndex === this.#followed?.snapshotIndex()
  }

  /** Whether the file begins like one that `read` can use. */
  async isPromising(): Promise<boolean> {
    let isOurs = false
    await this.#readFrames(({ body }) => {
      isOurs = body.toString().startsWith(headerStart(this.#options.appVersion))
      return false
    })
    return isOurs
  }

  async read(): Promise<AppliedState | null> {
    const start = headerStart(this.#options.appVersion)
    const reader = new StateReader()
    let header = ''
    let end = noFrames
    let firstSize = 0
    await this.#readFrames((frame, after) => {
      if (frame.kind === frameKinds.header) header = frame.body.toString()
      if (!header.startsWith(start)) return false
      if (frame.kind !== frameKinds.header) reader.add(frame)
      if (frame.kind === frameKinds.commit) {
        end = after
        firstSize = firstSize || after.size
      }
      return true
    })
    const found = reader.finish()
    if (found === null) return null
    const { state, snapshotIndex } = found
    const logId = header.slice(start.length)
    this.#stored = { logId, index: state.index, snapshotIndex, end, firstSize }
    return state
  }

  /** A file that cannot be read ends there. */
  async #readFrames(onFrame: Parameters<typeof readFrames>[2]): Promise<void> {
    await readFrames(this.#options.disk, this.#name, onFrame).catch(nullIfDiskFailed)
  }

  /** Stores the state as it is at the call. Rejects with `DiskFailed`; the file then holds an earlier state, or this one. */
  write(data: AppliedState): Promise<void> {
    const followed = this.#followed
    if (followed === null) return Promise.resolve()
    const { index, term, confState } = data
    const position = { index, term, confState }
    const seriesSeen = [...data.seriesSeen]
    const snapshotIndex = followed.snapshotIndex()
    const change = { state: freeze(data), position, seriesSeen, snapshotIndex }
    const epoch = this.#epoch
    return this.#lock.run(() => this.#write(change, followed.logId, () => this.#epoch !== epoch))
  }

  /** Ends the writes under way soon. The file keeps its last whole state. */
  abandon(): void {
    this.#epoch++
  }

  /** Removes the file durably, with every title and text in it. */
  remove(): Promise<void> {
    this.abandon()
    this.#stored = null
    return this.#lock.run(async () => {
      this.#stored = null
      await removeForGood(this.#options.disk, this.#name + temporarySuffix)
      await removeForGood(this.#options.disk, this.#name)
    })
  }

  async #write(change: Omit<Change, 'since'>, logId: string, isAbandoned: () => boolean) {
    if (isAbandoned()) return
    const { disk, dir, appVersion, offload = noOffload } = this.#options
    const stored = this.#stored
    // Before the first snapshot the file has every text, which each start would read in vain.
    const isFirstSnapshot = stored?.snapshotIndex === 0 && change.snapshotIndex > 0
    const since = stored === null || isOvergrown(stored) || isFirstSnapshot ? null : stored
    const name = since === null ? this.#name + temporarySuffix : this.#name
    if (since === null) {
      await makeDurableDir(disk, dir)
      await removeForGood(disk, name)
    } else if (this.#isTorn) await disk.truncate(name, since.end.size)
    this.#isTorn = true
    const header = { kind: frameKinds.header, body: Buffer.from(headerStart(appVersion) + logId) }
    const frames = (function* () {
      if (since === null) yield header
      yield* framesOf({ ...change, since }, offload)
    })()
    const end = await this.#append(name, since?.end ?? noFrames, frames, isAbandoned)
    if (end === null) return since === null ? removeForGood(disk, name) : undefined
    await syncOrFail(disk, name)
    if (since === null) {
      this.#stored = null // a failed rename may have happened
      await disk.rename(name, this.#name)
      await syncDirOrFail(disk, dir)
    }
    const { position, snapshotIndex } = change
    const firstSize = since?.firstSize ?? end.size
    this.#stored = { logId, index: position.index, snapshotIndex, end, firstSize }
    this.#isTorn = false
  }

  /** Null: abandoned before the commit was written. */
  async #append(
    name: string,
    after: FramesEnd,
    frames: Iterable<Frame | Promise<Frame> | null>,
    isAbandoned: () => boolean,
  ): Promise<FramesEnd | null> {
    const { disk, clock } = this.#options
    const slice = timeSlices(clock, sliceMs, () => sleep(clock))
    let end = after
    let length = 0
    let chunk = [] as Frame[]
    for (const each of frames) {
      const frame = each instanceof Promise ? await each : each
      const pause = slice()
      if (pause !== null) await pause
      if (isAbandoned()) return null
      if (frame === null) continue
      chunk.push(frame)
      length += frame.body.length
      if (length < chunkBytes && frame.kind !== frameKinds.commit) continue
      const encoded = encodeFrames(chunk, end)
      await writeAll(disk, name, end.size, encoded.bytes)
      end = encoded.end
      length = 0
      chunk = []
    }
    return end
  }
}

function headerStart(appVersion: string): string {
  return `quire-state ${stateFileVersion} ${appVersion} `
}

function isOvergrown({ end, firstSize }: Stored): boolean {
  return end.size - firstSize > Math.max(growthBytesMin, firstSize / 2)
}
