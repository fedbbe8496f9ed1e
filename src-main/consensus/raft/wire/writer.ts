import { assert } from '../../../../src-shared/basics/assert.ts'

const safeMax = BigInt(Number.MAX_SAFE_INTEGER)

/** How many bytes a number from 0 to 2^53 - 1 takes, seven bits to a byte. */
export function numberSize(value: number): number {
  if (value < 0x80) return 1
  if (value < 0x4000) return 2
  if (value < 0x20_0000) return 3
  if (value < 0x1000_0000) return 4
  if (value < 2 ** 35) return 5
  if (value < 2 ** 42) return 6
  if (value < 2 ** 49) return 7
  return 8
}

/** How many bytes an id of up to 64 bits takes. */
export function idSize(id: bigint): number {
  if (id <= safeMax) return numberSize(Number(id))
  if (id < 1n << 56n) return 8
  return id < 1n << 63n ? 9 : 10
}

/** No enum has more than 128 names, so each value takes one byte. */
export const typeSize = 1

/** A tag of one byte, the length, and the bytes themselves. */
export function lengthDelimitedSize(length: number): number {
  return 1 + numberSize(length) + length
}

/**
 * Writes protobuf fields backwards into a buffer of the exact size. A nested message's length is then known when its header is
 * written, so nothing is measured twice.
 */
export class Writer {
  readonly #bytes: Uint8Array
  #at: number

  constructor(size: number) {
    this.#bytes = new Uint8Array(size)
    this.#at = size
  }

  finish(): Uint8Array {
    assert(this.#at === 0, 'a message has the size that was computed for it')
    return this.#bytes
  }

  number(tag: number, value: number): void {
    this.#number(value)
    this.#byte(tag)
  }

  id(tag: number, id: bigint): void {
    if (id <= safeMax) this.#number(Number(id))
    else this.#wide(id)
    this.#byte(tag)
  }

  ids(tag: number, ids: readonly bigint[]): void {
    for (let position = ids.length - 1; position >= 0; position--) this.id(tag, ids[position] ?? 0n)
  }

  /** Writes an enum as the position of its name in `names`. */
  type<Name extends string>(tag: number, names: readonly Name[], name: Name): void {
    const number = names.indexOf(name)
    assert(number >= 0, 'a type has a number on the wire')
    this.number(tag, number)
  }

  flag(tag: number, value: boolean): void {
    this.#byte(value ? 1 : 0)
    this.#byte(tag)
  }

  /** Null is no field at all, unlike bytes of length 0. */
  bytes(tag: number, bytes: Uint8Array | null): void {
    if (bytes === null) return
    this.#at -= bytes.length
    this.#bytes.set(bytes, this.#at)
    this.number(tag, bytes.length)
  }

  nested<T>(tag: number, part: T, write: (writer: Writer, part: T) => void): void {
    const end = this.#at
    write(this, part)
    this.number(tag, end - this.#at)
  }

  #byte(value: number): void {
    this.#bytes[--this.#at] = value
  }

  #number(value: number): void {
    this.#at -= numberSize(value)
    let at = this.#at
    let rest = value
    while (rest > 0x7fff_ffff) {
      this.#bytes[at++] = (rest % 0x80) | 0x80
      rest = Math.floor(rest / 0x80)
    }
    while (rest > 0x7f) {
      this.#bytes[at++] = (rest & 0x7f) | 0x80
      rest >>>= 7
    }
    this.#bytes[at] = rest
  }

  #wide(value: bigint): void {
    this.#at -= idSize(value)
    let at = this.#at
    let rest = value
    while (rest > 0x7fn) {
      this.#bytes[at++] = Number(rest & 0x7fn) | 0x80
      rest >>= 7n
    }
    this.#bytes[at] = Number(rest)
  }
}
