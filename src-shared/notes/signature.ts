/**
 * A Bloom filter over a text's runs of one, two and three letters (n-grams). If a bit of a search word is missing, the text cannot
 * contain the word and need not be read.
 *
 * The filters are bit-sliced (Zobel, Moffat and Ramamohanarao 1998, "Inverted files versus signature files"): 32 of equal size
 * share one array, each using one bit of every word. So one read from memory tests 32 texts.
 */
import { plainLetters, strictLetters } from './letter-patterns.ts'

/** Hashes that a text must have. */
export type Runs = readonly number[]

export interface Signature {
  readonly block: Block
  /** The bit that belongs to this text. */
  readonly bit: number
}

/** Minimum bits per UTF-16 unit of text. For prose, about a fifth of the bits are set. */
const bitsPerUnit = 2
/** Accents are few and decide much, so each sets this many bits. */
const bitsPerAccent = 4

class Block {
  /** Its length is a power of two. */
  readonly words: Int32Array
  used = 0

  constructor(length: number) {
    this.words = new Int32Array(length)
  }

  add(texts: readonly string[]): Signature {
    const { words } = this
    const bit = 1 << this.used++
    const set = (hash: number): void => {
      const at = hash & (words.length - 1)
      words[at] = (words[at] as number) | bit
    }
    for (const text of texts) forEachRun(text, set)
    return { block: this, bit }
  }

  /** The bits of the texts that may hold all these runs. */
  passing(runs: Runs): number {
    let bits = -1
    for (let at = 0; at < runs.length && bits !== 0; at++) {
      bits &= this.words[(runs[at] as number) & (this.words.length - 1)] as number
    }
    return bits
  }
}

/** Makes signatures. A full block is freed only when none of its signatures is in use. */
export class Signer {
  /** The blocks that are being filled, by length. */
  readonly #open = new Map<number, Block>()

  /** `similar`: texts that have nearly the same runs as `texts`, and so need no more bits. */
  sign(texts: readonly string[], similar: readonly string[] = []): Signature {
    const chars = texts.reduce((sum, { length }) => sum + length, 0)
    const length = 2 ** Math.ceil(Math.log2(128 + chars * bitsPerUnit))
    const open = this.#open.get(length)
    const block = open === undefined || open.used === 32 ? new Block(length) : open
    this.#open.set(length, block)
    return block.add([...texts, ...similar])
  }
}

/** The runs of all these words. The rarer, longer ones come first. */
export function runsOf(words: readonly string[]): Runs {
  const hashes = new Set<number>()
  for (const word of words) forEachRun(word.normalize('NFC'), (hash) => hashes.add(hash))
  return [...hashes].reverse()
}

/** The signatures of a list of texts, in flat arrays: a search of ten thousand touches no object of a text that it rules out. */
export class SignatureList {
  readonly #blocks: readonly Block[]
  /** By position in the list: the number of the block, and the bit in it; bit 0 for a text without a signature. */
  readonly #numbers: Int32Array
  readonly #bits: Int32Array

  constructor(signatures: readonly (Signature | null)[]) {
    const numbers = new Map<Block, number>()
    this.#numbers = new Int32Array(signatures.length)
    this.#bits = new Int32Array(signatures.length)
    signatures.forEach((signature, at) => {
      if (signature === null) return
      const { block, bit } = signature
      const number = numbers.get(block) ?? numbers.size
      numbers.set(block, number)
      this.#numbers[at] = number
      this.#bits[at] = bit
    })
    this.#blocks = [...numbers.keys()]
  }

  /** The positions of the texts that may hold the runs, ascending. False positives are possible; false negatives are not. */
  mayHold(runs: Runs): Int32Array {
    const passing = this.#blocks.map((block) => block.passing(runs))
    const [numbers, bits] = [this.#numbers, this.#bits]
    const found = new Int32Array(bits.length)
    let count = 0
    for (let at = 0; at < bits.length; at++) {
      const bit = bits[at] as number
      if (bit === 0 || ((passing[numbers[at] as number] as number) & bit) !== 0) found[count++] = at
    }
    return found.subarray(0, count)
  }
}

/** Cache of `plainLetters`, by UTF-16 unit. */
const plain: (string | undefined)[] = new Array(0x10000)
/** Cache of `strictLetters`. */
const strict = new Map<number, string>()

function forEachRun(text: string, onHash: (hash: number) => void): void {
  // Hashes of the one- and two-letter runs that end at the previous letter; 0: none.
  let one = 0
  let two = 0
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at)
    if (unit > 0x7f) forEachAccent(unit, onHash)
    plain[unit] ??= plainLetters(text.charAt(at))
    const letters = plain[unit]
    for (let position = 0; position < letters.length; position++) {
      const letter = letters.charCodeAt(position)
      const three = two && mixed(two, letter)
      two = one && mixed(one, letter)
      one = mixed(0, letter)
      onHash(one)
      if (two !== 0) onHash(two)
      if (three !== 0) onHash(three)
    }
  }
}

function forEachAccent(unit: number, onHash: (hash: number) => void): void {
  const accents = strict.get(unit) ?? strictLetters(String.fromCharCode(unit))
  strict.set(unit, accents)
  for (let position = 0; position < accents.length; position++) {
    for (let hash = 0, bits = 0; bits < bitsPerAccent; bits++) {
      hash = mixed(hash, accents.charCodeAt(position))
      onHash(hash)
    }
  }
}

/** Multiplicative hashing with the golden ratio (Knuth, volume 3, 6.4); the upper 24 bits are the good ones. */
function mixed(hash: number, letter: number): number {
  return Math.imul(hash ^ letter, 0x9e3779b1) >>> 8
}
