/** Stands in for `node:zlib`. */
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'

/** Four tables of 256 remainders, to take four bytes in a step. */
const tables = new Int32Array(4 * 256)
const at = (index: number): number => tables[index] as number
for (let byte = 0; byte < 256; byte++) {
  let rest = byte
  for (let bit = 0; bit < 8; bit++) rest = rest & 1 ? 0xedb88320 ^ (rest >>> 1) : rest >>> 1
  tables[byte] = rest
}
for (let index = 256; index < tables.length; index++) {
  tables[index] = at(at(index - 256) & 0xff) ^ (at(index - 256) >>> 8)
}

/** CRC-32 of zlib. `value`: that of the preceding bytes. */
export function crc32(data: string | Uint8Array, value = 0): number {
  const bytes = typeof data === 'string' ? toUtf8(data) : data
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const { length } = bytes
  let crc = ~value
  let offset = 0
  for (; offset + 4 <= length; offset += 4) {
    crc ^= view.getInt32(offset, true)
    crc =
      at(768 + (crc & 0xff)) ^
      at(512 + ((crc >>> 8) & 0xff)) ^
      at(256 + ((crc >>> 16) & 0xff)) ^
      at(crc >>> 24)
  }
  for (; offset < length; offset++) crc = at((crc ^ view.getUint8(offset)) & 0xff) ^ (crc >>> 8)
  return ~crc >>> 0
}
