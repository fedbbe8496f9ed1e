/** The records of a zip around its files' bytes, with ZIP64 where a number needs it (PKWARE's APPNOTE.TXT, §4.3 and §4.5.3). */
import { assert } from '../../../src-shared/basics/assert.ts'
import type { ExportEntry } from './export-entries.ts'

type Named = Omit<ExportEntry, 'content'>

export interface PackedFile extends Named {
  /** Of its header. */
  readonly offset: number
  readonly crc: number
  readonly size: number
  readonly packedSize: number
}

/** In a field, the highest value announces ZIP64. */
const u16Max = 0xffff
const u32Max = 0xffff_ffff
/** Unix, and version 6.3 of the format. */
const madeBy = 0x033f
const versions = { deflate: 20, zip64: 45 }
/** The name is UTF-8, and the sizes follow the bytes. */
const flags = 0x0808
const fileMode = 0o100644

export function fileHeader(file: Named): Buffer {
  const name = nameOf(file)
  const unknown = u32(0, 0, 0)
  const head = [u32(0x04034b50), u16(versions.deflate), methodAndTime(file), unknown]
  return Buffer.concat([...head, u16(name.length, 0), name])
}

export function fileTrailer(file: PackedFile): Buffer {
  const sizes = (isLarge(file) ? u64 : u32)(file.packedSize, file.size)
  return Buffer.concat([u32(0x08074b50, file.crc), sizes])
}

export function directoryRecord(file: PackedFile): Buffer {
  const name = nameOf(file)
  const { size, packedSize, offset } = file
  const seconds = Math.min(
    Math.max(Math.floor(file.mtime.getTime() / 1000), -(2 ** 31)),
    2 ** 31 - 1,
  )
  const unixTime = [u16(0x5455, 5), Buffer.of(3), u32(seconds >>> 0)]
  const zip64 = isLarge(file) ? [u16(1, 24), u64(size, packedSize, offset)] : []
  const extra = Buffer.concat([...unixTime, ...zip64])
  const short = (value: number): number => (isLarge(file) ? u32Max : value)
  return Buffer.concat([
    u32(0x02014b50),
    u16(madeBy, isLarge(file) ? versions.zip64 : versions.deflate),
    methodAndTime(file),
    u32(file.crc, short(packedSize), short(size)),
    u16(name.length, extra.length, 0, 0, 0),
    u32(fileMode * 2 ** 16, short(offset)),
    name,
    extra,
  ])
}

export function directoryEnd(count: number, from: number, to: number): Buffer {
  const shortCount = Math.min(count, u16Max)
  const place = u32(Math.min(to - from, u32Max), Math.min(from, u32Max))
  const end = [u32(0x06054b50), u16(0, 0, shortCount, shortCount), place, u16(0)]
  if (count < u16Max && to < u32Max) return Buffer.concat(end)
  const head = [u32(0x06064b50), u64(44), u16(madeBy, versions.zip64), u32(0, 0)]
  const locator = [u32(0x07064b50, 0), u64(to), u32(1)]
  return Buffer.concat([...head, u64(count, count, to - from, from), ...locator, ...end])
}

function isLarge({ size, packedSize, offset }: PackedFile): boolean {
  return Math.max(size, packedSize, offset) >= u32Max
}

function nameOf({ path }: Named): Buffer {
  const name = path.replaceAll('\\', '/')
  assert(!/^([a-z]:|\/|$)|(^|\/)\.\.(\/|$)/i.test(name), 'a file is unpacked inside its folder')
  return Buffer.from(name)
}

/** MS-DOS counts local time from 1980 to 2107, in steps of two seconds. */
function methodAndTime({ compress, mtime }: Named): Buffer {
  const notLater = Math.min(mtime.getTime(), new Date(2107, 11, 31, 23, 59, 58).getTime())
  const at = new Date(Math.max(notLater, new Date(1980, 0, 1).getTime()))
  const time = (at.getHours() << 11) | (at.getMinutes() << 5) | (at.getSeconds() >> 1)
  const date = ((at.getFullYear() - 1980) << 9) | ((at.getMonth() + 1) << 5) | at.getDate()
  return u16(flags, compress ? 8 : 0, time, date)
}

function u16(...values: number[]): Buffer {
  return littleEndian(2, values)
}

function u32(...values: number[]): Buffer {
  return littleEndian(4, values)
}

function u64(...values: number[]): Buffer {
  return littleEndian(8, values)
}

/** Six bytes hold 256 TiB. */
function littleEndian(width: number, values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(width * values.length).fill(0)
  for (const [at, value] of values.entries())
    bytes.writeUIntLE(value, at * width, Math.min(width, 6))
  return bytes
}
