/**
 * UTF-8 encoding and decoding. Every platform has TextEncoder and TextDecoder, but the pure modules are compiled without platform
 * types, so both are declared here.
 */
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array
  /** `into` must be large enough for the whole text. */
  encodeInto(text: string, into: Uint8Array): { readonly written: number }
}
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

/** Up to this many UTF-16 units a loop counts the bytes. For longer texts TextEncoder is ten times as fast. */
const countedUnitsMax = 16_384

/** UTF-8 bytes of a well-formed text. */
export function utf8Length(text: string): number {
  if (text.length > countedUnitsMax) return lengthInPieces(text)
  let bytes = text.length
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at)
    if (unit < 0x80) continue
    // A surrogate is half of a four-byte character: two bytes for each half.
    bytes += unit < 0x800 || (unit >= 0xd800 && unit <= 0xdfff) ? 1 : 2
  }
  return bytes
}

function lengthInPieces(text: string): number {
  const into = new Uint8Array(3 * countedUnitsMax)
  let bytes = 0
  for (let at = 0; at < text.length; ) {
    let end = Math.min(text.length, at + countedUnitsMax)
    // Do not split a surrogate pair.
    if (end < text.length && (text.charCodeAt(end) & 0xfc00) === 0xdc00) end--
    bytes += encoder.encodeInto(text.slice(at, end), into).written
    at = end
  }
  return bytes
}

/** The longest prefix of whole characters that has at most `bytesMax` bytes in UTF-8. */
export function withinBytes(text: string, bytesMax: number): string {
  let [bytes, units] = [0, 0]
  for (const letter of text) {
    bytes += utf8Length(letter)
    if (bytes > bytesMax) return text.slice(0, units)
    units += letter.length
  }
  return text
}

const loneSurrogate = /\p{Surrogate}/u

/** True if the text has no lone surrogate. Only such a text survives a round trip through UTF-8. */
export function isWellFormed(text: string): boolean {
  return !loneSurrogate.test(text)
}
