/**
 * CRC-32 (as in zip) of the bytes in [from, to). For a short header this loop is faster than a native call and the view that it
 * needs, which took half the time of reading a log. Longer data uses Node's crc32.
 */
export function headChecksum(bytes: Uint8Array, from: number, to: number): number {
  const steps = table()
  let crc = ~0
  for (let at = from; at < to; at++) {
    crc = (crc >>> 8) ^ (steps[(crc ^ (bytes[at] as number)) & 0xff] as number)
  }
  return ~crc >>> 0
}

let made: Int32Array | undefined

/** Built on first use, so that importing does no work. */
function table(): Int32Array {
  if (made !== undefined) return made
  made = new Int32Array(256)
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1
    made[byte] = crc
  }
  return made
}
