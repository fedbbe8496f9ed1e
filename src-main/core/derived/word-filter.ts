import type { SoughtWord } from '../../logic/text/signature.ts'

/** Letters in a run. Nearly every three letters are in some word of each stretch. */
const runLength = 4
const stretchesMax = 32
/** About a quarter of the bits are then set. */
const lettersPerBucket = 16

/**
 * Finds the ranges of a list of ASCII words that may contain a word, so that a search need not scan the whole list. It is a Bloom
 * filter over the runs of letters of each range. The filters are bit-sliced (Zobel, Moffat and Ramamohanarao 1998, "Inverted files
 * versus signature files"): each has one bit of every bucket, so one read from memory tests them all.
 */
export class WordFilter {
  /** Where each stretch starts, and where the last one ends. */
  readonly #bounds: readonly number[]
  readonly #buckets: Int32Array
  readonly #shift: number

  /** `starts`: ascending offsets at which a stretch may start, from 0. */
  constructor(words: string, starts: readonly number[]) {
    const perStretch = Math.ceil(starts.length / stretchesMax)
    this.#bounds = [...starts.filter((_, at) => at % perStretch === 0), words.length]
    const bits = Math.ceil(Math.log2(2 + words.length / lettersPerBucket))
    this.#shift = 32 - bits
    const buckets = new Int32Array(2 ** bits)
    this.#buckets = buckets
    for (let stretch = 0; stretch + 1 < this.#bounds.length; stretch++) {
      const end = this.#bounds[stretch + 1] as number
      for (let at = this.#bounds[stretch] as number, run = 0, length = 0; at < end; at++) {
        const letter = words.charCodeAt(at)
        run = (run << 8) | letter
        length = letter === 0x0a ? 0 : length + 1
        if (length < runLength) continue
        const bucket = this.#bucketOf(run)
        buckets[bucket] = (buckets[bucket] as number) | (1 << stretch)
      }
    }
  }

  /** From and to. False positives are possible; false negatives are not. */
  stretchesWith({ text, isAscii }: SoughtWord): readonly (readonly [number, number])[] {
    let passing = -1
    for (let at = 0, run = 0; isAscii && at < text.length; at++) {
      run = (run << 8) | text.charCodeAt(at)
      if (at + 1 >= runLength) passing &= this.#buckets[this.#bucketOf(run)] as number
    }
    const bounds = this.#bounds
    if (passing === -1) return [[0, bounds.at(-1) as number]]
    const stretches: (readonly [number, number])[] = []
    for (let stretch = 0; passing !== 0; stretch++, passing >>>= 1) {
      if (passing & 1) stretches.push([bounds[stretch] as number, bounds[stretch + 1] as number])
    }
    return stretches
  }

  /** Multiplicative hashing with the golden ratio (Knuth, volume 3, 6.4). `run`: one letter in each byte. */
  #bucketOf(run: number): number {
    return Math.imul(run, 0x9e3779b1) >>> this.#shift
  }
}
