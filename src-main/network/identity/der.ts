import { concatBytes } from '../../../src-shared/basics/bytes.ts'

/** The subset of DER (X.690) that our key and certificate need. Encoding only: no untrusted input is parsed. */

export const tags = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const

/** A context-specific tag around something (X.690 §8.14, constructed). */
export function explicitTag(number: number): number {
  return 0xa0 | number
}

/** Tag, length, and the parts one after the other. Contents of up to 65,535 bytes. */
export function der(tag: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const content = concatBytes(parts)
  return concatBytes([Uint8Array.of(tag, ...lengthBytes(content.length)), content])
}

/** Whole bytes: no bit of the last one is unused. */
export function bitString(bytes: Uint8Array): Uint8Array {
  return der(tags.bitString, Uint8Array.of(0), bytes)
}

/** RFC 7468: base64 in lines of 64 between a pair of labels. */
export function pem(label: string, bytes: Uint8Array): string {
  const lines = bytes.toBase64().match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** Below 128 in one byte, else the count of bytes and the length in them (X.690 §8.1.3). */
function lengthBytes(length: number): readonly number[] {
  if (length < 0x80) return [length]
  if (length < 0x100) return [0x81, length]
  return [0x82, length >> 8, length & 0xff]
}
