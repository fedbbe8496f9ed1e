/** Stores a backup's data: in one file, or encrypted in pieces, so that damage to one piece leaves the others readable. */
import { type Disk, nullIfDiskFailed } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  syncDirOrFail,
  syncOrFail,
  writeAll,
  writeChunks,
} from '../../storage/disk/durable.ts'
import type { Cipher } from './age.ts'
import { chunkBytes } from './chunks.ts'
import type { Manifest } from './manifest.ts'
import type { ReadData } from './records.ts'

export const dataFile = 'data'
/** The largest piece still fits into one cluster of exFAT. */
const pieceBytesMax = 120 * 1024
const pieceBytesMin = 2 * 1024
const piecesWanted = 32
/** Larger than any piece with age's header and tags. */
const pieceFileBytesMax = pieceBytesMax + 1024
/** A restore reads notes and their histories by turns, and either may cross into its next block. */
const cachedBlocksMax = 4
/** A disk fails by the sector, so a read that fails is tried again in parts of this size. */
const sectorBytes = 4096

/** The size of an encrypted piece. Small data gets small pieces, so that one flipped bit does not destroy all of it. */
export function pieceBytesFor(expectedBytes: number): number {
  return Math.max(pieceBytesMin, Math.min(pieceBytesMax, Math.ceil(expectedBytes / piecesWanted)))
}

/** Writes and syncs the data of the backup in `dir`. */
export async function writePlainData(
  disk: Disk,
  dir: string,
  parts: AsyncIterable<Uint8Array>,
): Promise<void> {
  const name = `${dir}/${dataFile}`
  await writeChunks(disk, name, inPieces(parts, chunkBytes))
  await syncOrFail(disk, name)
}

export async function writeEncryptedData(
  disk: Disk,
  dir: string,
  parts: AsyncIterable<Uint8Array>,
  { cipher, pieceBytes }: { readonly cipher: Cipher; readonly pieceBytes: number },
): Promise<NonNullable<Manifest['pieces']>> {
  await makeDurableDir(disk, `${dir}/${dataFile}`)
  let dataBytes = 0
  for await (const bytes of inPieces(parts, pieceBytes)) {
    const name = `${dir}/${pieceName(dataBytes / pieceBytes)}`
    await writeAll(disk, name, 0, await cipher.encrypt(bytes))
    await syncOrFail(disk, name)
    dataBytes += bytes.length
  }
  await syncDirOrFail(disk, `${dir}/${dataFile}`)
  return { pieceBytes, dataBytes }
}

/** `disk` is the backup's folder. What cannot be read comes as zeros or not at all, which the hashes then show. */
export function dataReader(disk: Disk, { pieces }: Manifest, cipher: Cipher | null): ReadData {
  const blockBytes = pieces?.pieceBytes ?? chunkBytes
  const load = async (number: number): Promise<Uint8Array> => {
    const from = number * blockBytes
    if (pieces === undefined || cipher === null) return readAround(disk, from, blockBytes)
    const length = Math.max(0, Math.min(blockBytes, pieces.dataBytes - from))
    const file = await disk.read(pieceName(number), 0, pieceFileBytesMax).catch(nullIfDiskFailed)
    const bytes = file && (await cipher.decrypt(file))
    return bytes?.length === length ? bytes : new Uint8Array(length)
  }
  const cached = new Map<number, Uint8Array>()
  return async (from, to) => {
    const parts: Uint8Array[] = []
    for (let at = from; at < to;) {
      const number = Math.floor(at / blockBytes)
      const block = cached.get(number) ?? (await load(number))
      cached.delete(number)
      cached.set(number, block)
      for (const old of [...cached.keys()].slice(0, -cachedBlocksMax)) cached.delete(old)
      const part = block.subarray(at - number * blockBytes, to - number * blockBytes)
      if (part.length === 0) break
      parts.push(part)
      at += part.length
    }
    return Buffer.concat(parts)
  }
}

/** Bad sectors are read as zeros. A block without any readable sector ends the data. */
async function readAround(disk: Disk, from: number, length: number): Promise<Uint8Array> {
  const read = (at: number, bytes: number) =>
    disk.read(dataFile, at, at + bytes).catch(nullIfDiskFailed)
  const whole = await read(from, length)
  if (whole !== null) return whole
  const sectors: (Uint8Array | null)[] = []
  for (let at = from; at < from + length; at += sectorBytes)
    sectors.push(await read(at, sectorBytes))
  if (sectors.every((sector) => sector === null)) return new Uint8Array(0)
  return Buffer.concat(sectors.map((sector) => sector ?? new Uint8Array(sectorBytes)))
}

/** Sorts by number, in a shell too. */
function pieceName(number: number): string {
  return `${dataFile}/${String(number).padStart(7, '0')}.age`
}

/** All pieces but the last have exactly `size` bytes. */
async function* inPieces(parts: AsyncIterable<Uint8Array>, size: number): AsyncGenerator<Buffer> {
  let waiting = [] as Uint8Array[]
  let waitingBytes = 0
  for await (const part of parts) {
    waiting.push(part)
    waitingBytes += part.length
    if (waitingBytes < size) continue
    let rest = Buffer.concat(waiting)
    for (; rest.length >= size; rest = rest.subarray(size)) yield rest.subarray(0, size)
    waiting = [rest]
    waitingBytes = rest.length
  }
  if (waitingBytes > 0) yield Buffer.concat(waiting)
}
