import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { NumberField, WireError } from './errors.ts'

/**
 * Messages within messages, or unknown groups within groups. Ours go two deep; without a limit a
 * peer could exhaust the stack.
 */
export const nestingMax = 100

/** A varint has at most ten bytes of seven bits, and the tenth holds the last of 64. */
const varintBytesMax = 10
const tagMax = 2 ** 32 - 1

const wireVarint = 0
const wireFixed64 = 1
const wireLength = 2
const wireGroupStart = 3
const wireGroupEnd = 4
const wireFixed32 = 5

/** Decodes a copy of `bytes`, because the result holds views of its input and the network may reuse the original. */
export function decode<T>(bytes: Uint8Array, read: (reader: Reader) => T): Outcome<T, WireError> {
  const reader = new Reader(new Uint8Array(bytes))
  const value = read(reader)
  return reader.error === null ? ok(value) : fail(reader.error)
}

/**
 * Reads protobuf fields. The first error is sticky: afterwards `next` and every read return zero, so callers need no error checks
 * in their loops. Never throws.
 */
export class Reader {
  readonly #bytes: Uint8Array
  #at = 0
  #end: number
  #depth = 0
  #error: WireError | null = null

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#end = bytes.length
  }

  get error(): WireError | null {
    return this.#error
  }

  /**
   * The next field's tag, its number times 8 plus its wire type; 0 at the end of what is being
   * read.
   */
  next(): number {
    if (this.#at >= this.#end || this.#error !== null) return 0
    const at = this.#at
    const byte = this.#bytes[at] ?? 0
    if (byte < 0x80 && byte >= 0x08) {
      this.#at++
      return byte
    }
    const tag = this.#varint()
    if (tag > tagMax || tag < 0x08) return this.#failMalformed('a field number is out of range', at)
    return tag
  }

  /** Refuses values above 2^53 - 1. */
  number(field: NumberField): number {
    const at = this.#at
    const value = this.#varint()
    if (value <= Number.MAX_SAFE_INTEGER) return value
    return this.#fail({ kind: 'out-of-range', at, field })
  }

  /** All 64 bits. */
  id(): bigint {
    const at = this.#at
    const value = this.#varint()
    return value <= Number.MAX_SAFE_INTEGER ? BigInt(value) : this.#wide(at)
  }

  flag(): boolean {
    return this.#varint() !== 0
  }

  /** Reads an enum as its name in `names`. The value is truncated to a signed 32-bit integer. */
  type<Name extends string>(names: readonly [Name, ...Name[]]): Name {
    const at = this.#at
    const value = this.#varint()
    const number = value <= 0x7fff_ffff ? value : Number(BigInt.asIntN(32, this.#wide(at)))
    const name = names[number]
    if (name !== undefined) return name
    this.#fail({ kind: 'unknown-type', at, number })
    return names[0]
  }

  bytes(): Uint8Array {
    const length = this.#length()
    const from = this.#at
    this.#at += length
    return this.#bytes.subarray(from, this.#at)
  }

  /** A repeated id in packed form: any number of them in one field. */
  packedIds(into: bigint[]): void {
    this.nested(() => {
      while (this.#at < this.#end && this.#error === null) into.push(this.id())
    })
  }

  /** Limits the reader to a nested message while `read` runs. */
  nested<T>(read: (reader: Reader) => T): T {
    const length = this.#length()
    const outer = this.#end
    if (++this.#depth > nestingMax) this.#fail({ kind: 'too-deep', at: this.#at })
    this.#end = this.#at + length
    const part = read(this)
    this.#depth--
    this.#end = outer
    return part
  }

  /** Skips an unknown field. A known field number (up to `lastField`) gets here only with a wrong wire type. */
  skip(tag: number, lastField: number): void {
    const at = this.#at
    if (tag >>> 3 <= lastField) this.#failMalformed('a field has the wrong wire type', at)
    else if ((tag & 7) === wireGroupStart) this.#skipGroup(tag >>> 3)
    else this.#skipValue(tag & 7, at)
  }

  /** A group ends at the end tag with the same field number. Groups may nest. */
  #skipGroup(field: number): void {
    const open = [field]
    while (open.length > 0) {
      const at = this.#at
      const tag = this.next()
      if (tag === 0) {
        this.#fail({ kind: 'truncated', at })
        return
      }
      if ((tag & 7) === wireGroupStart) {
        open.push(tag >>> 3)
        if (open.length > nestingMax) this.#fail({ kind: 'too-deep', at })
      } else if ((tag & 7) !== wireGroupEnd) {
        this.#skipValue(tag & 7, at)
      } else if (open.pop() !== tag >>> 3) {
        this.#failMalformed('a group ends that was not open', at)
      }
    }
  }

  #skipValue(wireType: number, at: number): void {
    if (wireType === wireVarint) this.#varint()
    else if (wireType === wireFixed64) this.#pass(8)
    else if (wireType === wireLength) this.#pass(this.#length())
    else if (wireType === wireFixed32) this.#pass(4)
    else if (wireType === wireGroupEnd) this.#failMalformed('a group ends that was not open', at)
    else this.#failMalformed('there is no such wire type', at)
  }

  #pass(length: number): void {
    if (length > this.#end - this.#at) this.#fail({ kind: 'truncated', at: this.#at })
    else this.#at += length
  }

  /** Refuses a length beyond the remaining input. */
  #length(): number {
    const at = this.#at
    const length = this.#varint()
    return length <= this.#end - this.#at ? length : this.#fail({ kind: 'truncated', at })
  }

  /** Exact up to 2^53 - 1. Larger values are rounded; `#wide` reads them exactly. */
  #varint(): number {
    if (this.#error !== null) return 0
    const first = this.#at
    let value = 0
    let scale = 1
    for (let at = first; at < this.#end; at++) {
      const byte = this.#bytes[at] ?? 0
      const position = at - first
      if (position === varintBytesMax - 1 && byte > 1) {
        return this.#failMalformed('a varint has more than 64 bits', first)
      }
      value += (byte & 0x7f) * scale
      scale *= 0x80
      if (byte < 0x80) {
        this.#at = at + 1
        return value
      }
    }
    return this.#fail({ kind: 'truncated', at: first })
  }

  /** The varint at `at`, which `#varint` has already validated. */
  #wide(at: number): bigint {
    let value = 0n
    for (let position = 0; position < varintBytesMax; position++) {
      const byte = this.#bytes[at + position] ?? 0
      value |= BigInt(byte & 0x7f) << BigInt(7 * position)
      if (byte < 0x80) break
    }
    return value
  }

  #failMalformed(claim: string, at: number): 0 {
    return this.#fail({ kind: 'malformed', at, claim })
  }

  #fail(error: WireError): 0 {
    this.#error ??= error
    this.#at = this.#end
    return 0
  }
}
