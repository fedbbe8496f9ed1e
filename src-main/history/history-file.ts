import { joined } from '../../src-shared/base/bytes.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { Disk } from '../disk/disk.ts'
import { readIfThere } from '../disk/durable.ts'
import {
  encodeFrames,
  encodeHeader,
  formatVersion,
  type HistoryFrame,
  headerBytes,
  readFrame,
  versionIn,
} from './frames.ts'
import { after, beginning, type Walk } from './walk.ts'

/** Size of one read. Other tasks run between reads. */
export const pieceBytes = 128 * 1024

export interface FileState {
  /** Null if the note has no file. */
  readonly name: string | null
  /** Length of the valid prefix. The next write truncates the rest. */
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

export function noteIdIn(name: string): NoteId {
  return name.slice(0, name.lastIndexOf('.'))
}

/** Reads the note's file from its beginning; `take` gets every sound frame. */
export async function readHistory(
  disk: Disk,
  names: readonly string[],
  take: (frame: HistoryFrame) => void,
): Promise<FileState> {
  for (const name of names) {
    const state = await readFile(disk, name, take)
    if (state !== null) return state
  }
  return noFile
}

async function readFile(
  disk: Disk,
  name: string,
  take: (frame: HistoryFrame) => void,
): Promise<FileState | null> {
  const head = await readIfThere(disk, name, 0, headerBytes)
  if (head === null) return null
  const version = versionIn(head)
  if (version !== null && version > formatVersion) throw new NewerHistory(name)
  if (version === null) return { name, size: 0, isTorn: true, walk: beginning }
  let walk: Walk = beginning
  let size = headerBytes
  for await (const { frame, length } of framesOf(disk, name)) {
    const next = frame === null ? null : after(walk, frame)
    if (frame === null || next === null) return { name, size, isTorn: true, walk }
    walk = next
    size += length
    take(frame)
  }
  return { name, size, isTorn: false, walk }
}

/** Yields the file's frames, and a final null frame if unreadable bytes follow. */
async function* framesOf(
  disk: Disk,
  name: string,
): AsyncGenerator<{ readonly frame: HistoryFrame | null; readonly length: number }> {
  let [from, wanted] = [headerBytes, pieceBytes]
  for (;;) {
    const bytes = await disk.read(name, from, from + wanted)
    let [at, lacks] = [0, 0]
    while (at < bytes.length && lacks === 0) {
      const read = readFrame(bytes, at)
      if (read.kind === 'torn') return yield { frame: null, length: 0 }
      if (read.kind === 'more') lacks = read.length
      else {
        yield read
        at += read.length
      }
    }
    if (bytes.length < wanted) {
      if (lacks > 0) yield { frame: null, length: 0 }
      return
    }
    from += at
    wanted = Math.max(pieceBytes, lacks)
  }
}

export function encodeFile(frames: readonly HistoryFrame[]): Uint8Array {
  return joined([encodeHeader(), encodeFrames(frames)])
}
