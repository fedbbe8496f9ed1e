/**
 * CRC-32 (as in zip) of the bytes in [from, to). For a short header this loop is faster than a native call and the view that it
 * needs, which took half the time of reading a log. Longer data uses Node's crc32.
 */
export function headChecksum(bytes: Uint8Array, from: number, to: number): number {
  table ??= Int32Array.from({ length: 256 }, (_, byte) => tableEntry(byte))
  let crc = ~0
  for (let at = from; at < to; at++) {
    crc = (crc >>> 8) ^ (table[(crc ^ (bytes[at] as number)) & 0xff] as number)
  }
  return ~crc >>> 0
}

/** Built on first use, so that importing does no work. */
let table: Int32Array | undefined

function tableEntry(byte: number): number {
  let crc = byte
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1
  return crc
}
