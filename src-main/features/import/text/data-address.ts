import { percentDecoded } from './rewriting.ts'

/** The content of a `data:` address, and the type that it claims. */
export function dataIn(address: string): { readonly type: string; readonly bytes: Uint8Array } {
  const comma = address.indexOf(',')
  const type = address.slice('data:'.length, comma)
  const data = percentDecoded(address.slice(comma + 1))
  return { type, bytes: Buffer.from(data, /;base64$/i.test(type) ? 'base64' : 'utf8') }
}
