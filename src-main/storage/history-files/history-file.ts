import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { noOffload, offloadFor } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../disk/disk.ts'
import { readIfThere, readWhole } from '../disk/durable.ts'
import {
  encodeFrames,
  encodeHeader,
  formatVersion,
  type HistoryFrame,
  headerBytes,
  versionIn,
} from './frames.ts'
import { beginning, type Walk, walkFrames } from './walk.ts'

/** Size of one read. Other tasks run between reads. */
export const chunkBytes = 128 * 1024

/** Most files are shorter, and each read allocates all that it asks for. */
export const firstReadBytes = 16 * 1024

export interface FileState {
  /** Null if the note has no file. */
  readonly name: string | null
  /** Length of the valid prefix. The file is repaired before the next write if it has more. */
  readonly size: number
  readonly isTorn: boolean
  readonly walk: Walk
}

export const noFile: FileState = { name: null, size: 0, isTorn: false, walk: beginning }

/** The file has a newer format version and is left unchanged. */
export class NewerHistory extends Error {
  override readonly name = 'NewerHistory'
}

export function completeName(dir: string, id: NoteId): string {
  return `${dir}/${id}.hist`
}

export function partName(dir: string, id: NoteId): string {
  return `${dir}/${id}.part`
}

/** The copies of damaged files, which stay until the user deletes them. */
export function damagedDirIn(dir: string): string {
  return `${dir}/aside`
}

export function noteIdIn(name: string): NoteId {
  return name.slice(0, name.lastIndexOf('.'))
}

/** Reads the first of `names` that exists, from its beginning; `onFrame` gets every sound frame. `isHashed`: see `walkFrames`. */
export async function readHistory(
  disk: Disk,
  names: readonly string[],
  onFrame: (frame: HistoryFrame) => void,
  offload = noOffload,
  isHashed = true,
): Promise<FileState> {
  const [name, ...others] = names
  if (name === undefined) return noFile
  const head = await readIfThere(disk, name, 0, firstReadBytes)
  if (head === null) return readHistory(disk, others, onFrame, offload, isHashed)
  const version = versionIn(head)
  const isNewer = version !== null && version > formatVersion
  if (isNewer && !(await isVersionFlipped(disk, name, version))) throw new NewerHistory(name)
  if (version === null || isNewer) return { name, size: 0, isTorn: true, walk: beginning }
  let bytes = head.subarray(headerBytes)
  let walk = beginning
  let size = headerBytes
  let requested = firstReadBytes - headerBytes
  for (;;) {
    const chunk = await offloadFor(offload, bytes.length).run(walkFrames, walk, bytes, isHashed)
    for (const frame of chunk.frames) onFrame(frame)
    walk = chunk.walk
    size += chunk.length
    if (chunk.next === null || bytes.length < requested) {
      return { name, size, isTorn: chunk.length < bytes.length, walk }
    }
    requested = Math.max(chunkBytes, chunk.next)
    bytes = await disk.read(name, size, size + requested)
  }
}

/** No checksum covers the version. It is damaged if it is one bit off, and all frames are those of this version. */
async function isVersionFlipped(disk: Disk, name: string, version: number): Promise<boolean> {
  if (!Number.isInteger(Math.log2(version ^ formatVersion))) return false
  const body = (await readWhole(disk, name)).subarray(headerBytes)
  return body.length > 0 && walkFrames(beginning, body, false).length === body.length
}

export function encodeFile(frames: readonly HistoryFrame[]): Uint8Array {
  return concatBytes([encodeHeader(), encodeFrames(frames)])
}
