import { toUtf8 } from './utf8.ts'

export interface AddressedData {
  /** The media type that the address claims, in lower case and without its parameters. */
  readonly type: string
  readonly bytes: Uint8Array<ArrayBuffer>
}

export function dataUrlOf(data: { readonly type: string; readonly bytes: Uint8Array }): string {
  return `data:${data.type};base64,${data.bytes.toBase64()}`
}

/** Reads a `data:` address. A device has no `fetch` that is synchronous, and the window's policy does not let it fetch one. */
export function dataIn(address: string): AddressedData {
  const head = address.slice('data:'.length, address.indexOf(','))
  const text = address.slice(address.indexOf(',') + 1)
  const type = head.replace(/;.*/s, '').toLowerCase()
  return { type, bytes: /;base64$/i.test(head) ? fromBase64(text) : fromPercents(text) }
}

/** Exports wrap, escape and cut their base64, and some use the alphabet for URLs. */
function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const digits = text
    .replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/=.*|[^\w+/-]/gs, '')
    .replaceAll('-', '+')
    .replaceAll('_', '/')
  return Uint8Array.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
}

/** An escape is one byte, which need not be part of a character. */
function fromPercents(text: string): Uint8Array<ArrayBuffer> {
  const hex = text
    .split(/%([\da-f]{2})/i)
    .map((part, at) => (at % 2 === 1 ? part : toUtf8(part).toHex()))
  return Uint8Array.fromHex(hex.join(''))
}
