/**
 * A Bloom filter with one hash function over a text's runs of one, two and three letters (n-grams). If a bit of a search word is
 * missing, the text cannot contain the word and need not be read.
 */
import { plainLetters } from './query.ts'

/** Its length is a power of two. */
export type Signature = Int32Array

/** Minimum bits per UTF-16 unit of text. For prose, about a fifth of the bits are set. */
const bitsPerUnit = 2

export function signatureOf(texts: readonly string[]): Signature {
  const units = texts.reduce((sum, { length }) => sum + length, 0)
  const signature = new Int32Array(2 ** Math.ceil(Math.log2(1 + (units * bitsPerUnit) / 32)))
  const set = (hash: number): void => {
    const at = (hash >>> 5) & (signature.length - 1)
    signature[at] = (signature[at] as number) | (1 << hash)
  }
  for (const text of texts) forEachRun(text, set)
  return signature
}

/** The n-gram hashes that a text must have to contain all these words. The rarer, longer runs come first. */
export function runsOf(words: readonly string[]): readonly number[] {
  const hashes = new Set<number>()
  for (const word of words) forEachRun(word.normalize('NFC'), (hash) => hashes.add(hash))
  return [...hashes].reverse()
}

/** False positives are possible; false negatives are not. */
export function mayHold(signature: Signature, runs: readonly number[]): boolean {
  for (const hash of runs) {
    const bits = signature[(hash >>> 5) & (signature.length - 1)] as number
    if ((bits & (1 << hash)) === 0) return false
  }
  return true
}

/** Cache of `plainLetters`, by UTF-16 unit. */
const plain: (string | undefined)[] = new Array(0x10000)

function forEachRun(text: string, take: (hash: number) => void): void {
  // Hashes of the one- and two-letter runs that end at the previous letter; 0: none.
  let one = 0
  let two = 0
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at)
    plain[unit] ??= plainLetters(text.charAt(at))
    const letters = plain[unit]
    for (let place = 0; place < letters.length; place++) {
      const letter = letters.charCodeAt(place)
      const three = two && mixed(two, letter)
      two = one && mixed(one, letter)
      one = mixed(0, letter)
      take(one)
      if (two !== 0) take(two)
      if (three !== 0) take(three)
    }
  }
}

/** Multiplicative hashing with the golden ratio (Knuth, volume 3, 6.4); the upper 24 bits are the good ones. */
function mixed(hash: number, letter: number): number {
  return Math.imul(hash ^ letter, 0x9e3779b1) >>> 8
}
