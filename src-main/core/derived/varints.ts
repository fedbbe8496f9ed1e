/** Whole numbers as LEB128: seven bits to a byte, the lowest first. */

export class VarintWriter {
  #bytes = new Uint8Array(256)
  length = 0

  number(value: number): void {
    this.#reserve(5)
    let rest = value
    for (; rest > 0x7f; rest >>>= 7) this.#bytes[this.length++] = (rest & 0x7f) | 0x80
    this.#bytes[this.length++] = rest
  }

  /** With their length in front. */
  bytes(bytes: Uint8Array): void {
    this.number(bytes.length)
    this.#reserve(bytes.length)
    this.#bytes.set(bytes, this.length)
    this.length += bytes.length
  }

  /** A copy without spare room. */
  finish(): Uint8Array {
    return this.#bytes.slice(0, this.length)
  }

  #reserve(count: number): void {
    if (this.length + count <= this.#bytes.length) return
    const larger = new Uint8Array(2 * (this.length + count))
    larger.set(this.#bytes)
    this.#bytes = larger
  }
}

export class VarintReader {
  readonly #bytes: Uint8Array
  at: number

  constructor(bytes: Uint8Array, at = 0) {
    this.#bytes = bytes
    this.at = at
  }

  /** 0 behind the end. */
  number(): number {
    let value = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.#bytes[this.at++] ?? 0
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
  }

  /** A view of what `VarintWriter.bytes` wrote. */
  bytes(): Uint8Array {
    const length = this.number()
    this.at += length
    return this.#bytes.subarray(this.at - length, this.at)
  }
}

/** The bytes that `VarintWriter.number` takes. */
export function varintLength(value: number): number {
  return value > 0x7f ? 1 + varintLength(value >>> 7) : 1
}
