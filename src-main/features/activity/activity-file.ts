/** The stored log: one line `CRC JSON` for each change of an event. A later line replaces an earlier one with the same id. */

import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { isDeviceId, isNoteId } from '../../../src-shared/basics/ids.ts'
import { isFields, isWallTime, jsonIn } from '../../../src-shared/basics/json.ts'
import {
  activityEventsMax,
  activityKinds,
  activityNotesMax,
  activityReasons,
} from '../../../src-shared/ipc/activity.ts'
import { activityDir } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  removeIfThere,
  syncFound,
  temporarySuffix,
  writeAll,
  writeAtomically,
} from '../../storage/disk/durable.ts'
import type { StoredEvent } from './event-list.ts'

const fileName = 'events.log'
export const activityFile = `${activityDir}/${fileName}`
/** In every line, so that no damage can hide it. */
const version = 3
const versions: readonly unknown[] = [1, 2, version]
/** A file that would get more lines is rewritten with the present events only. */
export const linesMax = 2 * activityEventsMax
/** More than `linesMax` of the longest lines take. Of a larger file, only the end is read. */
export const fileBytesMax = 5 * 1024 * 1024

/** Needs no line ends, so that a damaged one costs no event. An event has no nested object. */
const linePattern = /([0-9a-f]{8}) (\{[^{}]*\})/g

const schema = z.lazy(() => {
  const time = z.string().refine(isWallTime)
  const device = z.string().refine(isDeviceId)
  return z.object({
    id: z.int().min(1),
    kind: z.enum(activityKinds),
    since: time,
    at: time,
    device: device.nullable(),
    reason: z.enum(activityReasons).nullable(),
    count: z.int().min(1),
    notes: z.array(z.string().refine(isNoteId)).max(activityNotesMax),
    fileId: z
      .string()
      .regex(/^[0-9a-f]{16}$/)
      .exactOptional(),
    linkId: z
      .string()
      .regex(/^[0-9a-f]{6}$/)
      .exactOptional(),
    member: device.exactOptional(),
    index: z.int().min(0).exactOptional(),
  })
})

export interface FileContent {
  /** In the order of their last change. */
  readonly events: readonly StoredEvent[]
  readonly lines: number
  readonly isDamaged: boolean
  /** A newer release has written to it. */
  readonly isNewer: boolean
}

export async function readActivity(disk: Disk): Promise<FileContent> {
  const size = await sizeOf(disk)
  const from = Math.max(0, size - fileBytesMax)
  const bytes = size === 0 ? new Uint8Array() : await disk.read(activityFile, from, size)
  const text = Buffer.from(bytes).toString('latin1')
  const events = new Map<number, StoredEvent>()
  let lines = 0
  let readLength = 0
  let isNewer = false
  for (const [line, sum, json = ''] of text.matchAll(linePattern)) {
    const fields = sum === checksum(json) ? jsonIn(json) : null
    if (!isFields(fields)) continue
    const isKnown = versions.includes(fields.version)
    isNewer ||= !isKnown
    const event = isKnown ? schema.safeParse(fields).data : undefined
    if (event === undefined) continue
    events.delete(event.id)
    events.set(event.id, event)
    lines++
    readLength += line.length + 1
  }
  return { events: [...events.values()], lines, isDamaged: readLength !== size, isNewer }
}

/** One call at a time. */
export class ActivityFile {
  readonly #disk: Disk
  /** Null: the file was not read, or is a newer release's, and must not be changed. */
  #lines: number | null = null

  constructor(disk: Disk) {
    this.#disk = disk
  }

  async read(): Promise<readonly StoredEvent[]> {
    const { events, lines, isDamaged, isNewer } = await readActivity(this.#disk)
    if (!isNewer) this.#lines = isDamaged ? linesMax : lines
    return events
  }

  /** Appends without a sync: a power cut may cost the last lines, which is cheaper than delaying the sync of an edit. */
  async save(changed: readonly StoredEvent[], all: readonly StoredEvent[]): Promise<void> {
    if (this.#lines === null) return
    const disk = this.#disk
    const size = await sizeOf(disk)
    if (size === 0) await disk.makeDir(activityDir)
    // Counted first, because a write that fails may leave some of them.
    this.#lines += changed.length
    if (this.#lines <= linesMax) return writeAll(disk, activityFile, size, encode(changed))
    try {
      await writeAtomically(disk, activityFile, encode(all))
    } catch (error) {
      await removeIfThere(disk, `${activityFile}${temporarySuffix}`) // the notes need the space
      throw error
    }
    this.#lines = all.length
  }

  async sync(): Promise<void> {
    if (this.#lines === null) return
    await makeDurableDir(this.#disk, activityDir)
    await syncFound(this.#disk, activityDir, activityFile)
  }

  async remove(): Promise<void> {
    await removeForGood(this.#disk, activityFile)
    this.#lines = 0
  }
}

async function sizeOf(disk: Disk): Promise<number> {
  return (await disk.list(activityDir)).find(({ name }) => name === fileName)?.size ?? 0
}

function encode(events: readonly StoredEvent[]): Uint8Array {
  const lines = events.map((event) => JSON.stringify({ version, ...event }))
  return Buffer.from(lines.map((json) => `${checksum(json)} ${json}\n`).join(''))
}

function checksum(json: string): string {
  return crc32(json).toString(16).padStart(8, '0')
}
