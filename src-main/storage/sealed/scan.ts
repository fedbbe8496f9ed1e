/** Finds the frames of a sealed file, also behind bytes that are lost or damaged. It changes nothing. */
import type { Disk } from '../disk/disk.ts'
import { bufferOf } from '../framing/u64.ts'
import {
  type FileKey,
  type Filler,
  fileKeyOf,
  fillers,
  frameContentBytesMax,
  type Header,
  headerBytes,
  lostRun,
  marker,
  openFrame,
  overheadBytes,
  readHeader,
} from './frame.ts'
import { FrameIndex } from './frame-index.ts'

/** Most files are small, so the reads grow from the one size to the other. */
const readBytes = { min: 8 * 1024, max: 1024 * 1024 } as const
const searchedBytes = 16 * 1024

export interface Scanned {
  readonly index: FrameIndex
  /** Null: no frame names one. */
  readonly fileKey: FileKey | null
  /** Part of an unfinished write lies behind the last piece. */
  readonly hasTornTail: boolean
}

/** Rejects with `missing` if there is no such file. */
export async function scanFile(disk: Disk, name: string, dataKey: Uint8Array): Promise<Scanned> {
  const file = new ReadAhead(disk, name)
  const index = new FrameIndex()
  let fileKey: FileKey | null = null
  const acceptedAt = async (at: number): Promise<Header | null> => {
    const header = readHeader(await file.read(at, at + headerBytes), at)
    if (header === null) return null
    fileKey ??= fileKeyOf(dataKey, header.fileId)
    if (!fileKey.fileId.equals(header.fileId)) return null
    // A frame that takes content away is authenticated here, since no read may ever touch it.
    const onlyAdds = header.from >= index.size && header.to > header.from
    return onlyAdds || openFrame(fileKey, header, await file.read(at, header.end)) ? header : null
  }
  for (;;) {
    const at = index.storedSize
    if (!(await file.reaches(at + 1))) return { index, fileKey, hasTornTail: false }
    let header = await acceptedAt(at)
    if (header === null || header.from > index.size) {
      const gap: Gap = header === null ? await findGap(file, at, acceptedAt) : noGap(header)
      const from = index.size
      const length = gap.end - at - overheadBytes
      header = gap.next
      if (header === null && (gap.filler === fillers.torn || length < 0))
        return { index, fileKey, hasTornTail: true }
      const to = Math.max(from, header?.from ?? from + Math.max(1, length))
      index.add({ at, end: gap.end, from, to, filler: gap.filler })
      if (header === null) continue
    }
    if (!(await file.reaches(header.end))) return { index, fileKey, hasTornTail: true }
    index.add({ at: header.at, end: header.end, from: header.from, to: header.to })
  }
}

/** Stored bytes without a frame, up to the next one or to the file's end. */
interface Gap {
  readonly end: number
  readonly filler: Filler
  readonly next: Header | null
}

/** The frame skips content, although no stored byte is missing before it. */
function noGap(next: Header): Gap {
  return { end: next.at, filler: fillers.damaged, next }
}

async function findGap(
  file: ReadAhead,
  start: number,
  acceptedAt: (at: number) => Promise<Header | null>,
): Promise<Gap> {
  let lacksSector = (await file.read(start, start + 1))[0] === 0
  for (let at = start + 1; ; at += searchedBytes) {
    const bytes = await file.read(at, at + searchedBytes + lostRun.length)
    let next: Header | null = null
    for (let found = bytes.indexOf(marker); found >= 0 && next === null;) {
      next = await acceptedAt(at + found)
      found = bytes.indexOf(marker, found + 1)
    }
    const end = next?.at ?? at + bytes.length
    lacksSector ||= bytes.subarray(0, end - at).includes(lostRun)
    if (next === null && bytes.length > searchedBytes) continue
    lacksSector ||= (await file.read(end - 1, end))[0] === 0
    return { end, filler: lacksSector ? fillers.torn : fillers.damaged, next }
  }
}

/** The size of the content, from the last frame alone. Null: only a scan can tell. */
export async function sizeByLastFrame(
  disk: Disk,
  { name, size }: { readonly name: string; readonly size: number },
  dataKey: Uint8Array,
): Promise<number | null> {
  if (size === 0) return 0
  const start = Math.max(0, size - frameContentBytesMax - overheadBytes)
  const tail = bufferOf(await disk.read(name, start, size))
  for (let at = tail.lastIndexOf(marker); at >= 0; at = tail.subarray(0, at).lastIndexOf(marker)) {
    const header = readHeader(tail.subarray(at), start + at)
    if (header === null) continue
    const fileKey = fileKeyOf(dataKey, header.fileId)
    return openFrame(fileKey, header, tail.subarray(at)) === null ? null : header.to
  }
  return null
}

class ReadAhead {
  readonly #disk: Disk
  readonly #name: string
  #start = 0
  #bytes: Buffer = Buffer.alloc(0)
  #isAtEnd = false
  #length: number = readBytes.min

  constructor(disk: Disk, name: string) {
    this.#disk = disk
    this.#name = name
  }

  /** Fewer bytes at the end of the file. */
  async read(from: number, to: number): Promise<Buffer> {
    const isHeld = from >= this.#start && (this.#isAtEnd || to <= this.#start + this.#bytes.length)
    if (!isHeld) {
      const length = Math.max(to - from, this.#length)
      this.#bytes = bufferOf(await this.#disk.read(this.#name, from, from + length))
      this.#start = from
      this.#isAtEnd = this.#bytes.length < length
      this.#length = Math.min(readBytes.max, 8 * this.#length)
    }
    return this.#bytes.subarray(from - this.#start, to - this.#start)
  }

  async reaches(size: number): Promise<boolean> {
    return (await this.read(size - 1, size)).length === 1
  }
}
