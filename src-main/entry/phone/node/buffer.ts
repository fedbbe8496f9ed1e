/** Node's `Buffer` from a library. It lacks base64url, and the browser's own UTF-8 is many times faster than the library's. */
import { Buffer } from 'buffer/index.js'

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
const from = Buffer.from as (...values: readonly unknown[]) => Buffer
const { byteLength } = Buffer
const decode = Buffer.prototype.toString

Buffer.from = (value: unknown, ...rest: readonly unknown[]): Buffer => {
  if (typeof value !== 'string') return from(value, ...rest)
  const [encoding = 'utf8'] = rest
  // The library reads both alphabets.
  if (encoding !== 'utf8') return from(value, encoding === 'base64url' ? 'base64' : encoding)
  const { buffer, byteOffset, length } = encoder.encode(value)
  return from(buffer, byteOffset, length)
}

Buffer.byteLength = (text, encoding) =>
  typeof text === 'string' && encoding === undefined
    ? encoder.encode(text).length
    : byteLength(text, encoding)

Buffer.prototype.toString = function (
  this: Buffer,
  encoding = 'utf8',
  start = 0,
  end = this.length,
): string {
  if (encoding === 'utf8') {
    const length = Math.min(end, this.length) - start
    return length > 0
      ? decoder.decode(new Uint8Array(this.buffer, this.byteOffset + start, length))
      : ''
  }
  if (encoding !== 'base64url') return decode.call(this, encoding, start, end)
  return decode
    .call(this, 'base64', start, end)
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

// The library's own methods refuse a plain `Uint8Array`, which is what a disk reads.
const { equals, copy } = Buffer.prototype
const view = ({ buffer, byteOffset, length }: Uint8Array): Buffer =>
  from(buffer, byteOffset, length)

Buffer.prototype.equals = function (this: Buffer, other: Uint8Array): boolean {
  return equals.call(this, view(other))
}

Buffer.prototype.copy = function (this: Buffer, target: Uint8Array, ...range: number[]): number {
  return copy.call(this, view(target), ...range)
}

export { Buffer }
