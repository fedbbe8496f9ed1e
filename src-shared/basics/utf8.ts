/**
 * UTF-8 encoding and decoding. Every platform has TextEncoder and TextDecoder, but the pure modules are compiled without platform
 * types, so both are declared here.
 */
declare const TextEncoder: new () => { encode(text: string): Uint8Array }
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string }

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

export function toUtf8(text: string): Uint8Array {
  return encoder.encode(text)
}

/** Null when the bytes are not UTF-8. A leading U+FEFF is a character like any other. */
export function fromUtf8(bytes: Uint8Array): string | null {
  try {
    return decoder.decode(bytes)
  } catch {
    return null // The platform says "not UTF-8" by throwing.
  }
}

/** Whether a well-formed text has at most `bytesMax` bytes in UTF-8. Counts only if the length does not decide it. */
export function fitsInBytes(text: string, bytesMax: number): boolean {
  if (text.length * 3 <= bytesMax) return true
  if (text.length > bytesMax) return false
  return utf8Length(text) <= bytesMax
}

/** Node counts without making a copy. Browsers have only the encoder. */
const { Buffer: native } = globalThis as { Buffer?: { byteLength(text: string): number } }

/** UTF-8 bytes of a well-formed text. */
export function utf8Length(text: string): number {
  return native?.byteLength(text) ?? toUtf8(text).length
}

/** The longest prefix of whole characters that has at most `bytesMax` bytes in UTF-8. */
export function withinBytes(text: string, bytesMax: number): string {
  let bytes = 0
  let length = 0
  for (const letter of text) {
    bytes += utf8Length(letter)
    if (bytes > bytesMax) return text.slice(0, length)
    length += letter.length
  }
  return text
}

/** Null when the percent escapes are malformed or are not UTF-8. */
export function percentDecodedOrNull(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}
