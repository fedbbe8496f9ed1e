/** The inverted index of one segment: each distinct word with the slots of the notes that contain it. */
import { firstWhere, pushTo } from '../../../src-shared/basics/collections.ts'
import { isAscii, type SoughtWord } from '../../logic/text/signature.ts'
import { VarintReader, VarintWriter, varintLength } from './varints.ts'
import { WordFilter } from './word-filter.ts'

export interface StoredTable {
  /** Each word is followed by a line end. ASCII words stand apart, because they are searched without a pattern. */
  readonly ascii: string
  readonly other: string
  /** For each word in order: the length of its list in bytes, then the gaps between its slots. */
  readonly lists: Uint8Array
}

/** Sets of notes, by where a word of theirs has what is sought. A note may be in several. */
export interface PlacedBits {
  readonly whole: Int32Array
  readonly start: Int32Array
  readonly inside: Int32Array
}

interface Marking {
  readonly guide: Guide
  readonly sought: SoughtWord
  readonly bits: PlacedBits
  readonly first: number
  readonly accepts: ((word: string) => boolean) | undefined
}

/** The start of every so many words is kept. The others are found from there. */
const wordsPerStep = 8

interface Guide {
  /** By step: the offset in `ascii` and `other` taken together, and in `lists`. */
  readonly wordStarts: Uint32Array
  readonly listStarts: Uint32Array
  readonly filter: WordFilter
}

export class WordTable {
  readonly stored: StoredTable
  /** Made at the first search, so that reading a file is quick. */
  #guide: Guide | null = null
  #otherLatinWords: string | null = null

  constructor(stored: StoredTable) {
    this.stored = stored
  }

  /** The words that are not ASCII, have a Latin letter, and hold a match of the global pattern. */
  latinWordsWith(pattern: RegExp): readonly string[] {
    this.#otherLatinWords ??= this.stored.other.replace(/^[^\p{sc=Latn}\n]*\n/gmu, '')
    const lines = this.#otherLatinWords
    return Array.from(lines.matchAll(pattern), ({ index }) =>
      lines.slice(lines.lastIndexOf('\n', index) + 1, endOfWord(lines, index)),
    )
  }

  /** Sets the bit `first + slot` for each note with a word that holds `sought`, and that `accepts` agrees to. */
  mark(
    sought: SoughtWord,
    into: Int32Array | PlacedBits,
    first: number,
    accepts?: (word: string) => boolean,
  ): void {
    const { ascii, other } = this.stored
    this.#guide ??= this.#makeGuide()
    const bits = 'whole' in into ? into : { whole: into, start: into, inside: into }
    const target = { sought, bits, first, accepts, guide: this.#guide }
    for (const [from, to] of this.#guide.filter.stretchesWith(sought))
      this.#markIn(ascii.slice(from, to), from, target)
    this.#markIn(other, ascii.length, target)
  }

  /** Sets the bit `first + slot` for each note with exactly this word. The words are sorted, so it is found by bisection. */
  markWhole(word: string, into: Int32Array, first: number): void {
    const { ascii, other, lists } = this.stored
    this.#guide ??= this.#makeGuide()
    const { wordStarts, listStarts } = this.#guide
    const isPlain = isAscii(word)
    const words = isPlain ? ascii : other
    const offset = isPlain ? 0 : ascii.length
    if (words === '') return
    let low = stepAt(this.#guide, offset)
    let high = stepAt(this.#guide, offset + words.length - 1)
    while (low < high) {
      const middle = (low + high + 1) >> 1
      const start = (wordStarts[middle] as number) - offset
      if (compareAt(words, start, word) <= 0) low = middle
      else high = middle - 1
    }
    const reader = new VarintReader(lists)
    reader.at = listStarts[low] as number
    for (let start = (wordStarts[low] as number) - offset; start < words.length;) {
      const order = compareAt(words, start, word)
      if (order === 0) markList(reader, into, first)
      if (order >= 0) return
      skipList(reader)
      start = endOfWord(words, start) + 1
    }
  }

  /** `words` are whole words, and begin at `offset`. */
  #markIn(words: string, offset: number, { sought, bits, first, accepts, guide }: Marking): void {
    const areAscii = offset < this.stored.ascii.length
    const reader = new VarintReader(this.stored.lists)
    // The word that the reader stands at.
    let start = -1
    for (
      let at = sought.indexIn(words, 0, areAscii);
      at >= 0;
      at = sought.indexIn(words, start, areAscii)
    ) {
      const step = stepAt(guide, offset + at)
      const stepStart = (guide.wordStarts[step] as number) - offset
      if (stepStart > start) {
        start = stepStart
        reader.at = guide.listStarts[step] as number
      }
      let end = endOfWord(words, start)
      for (; end < at; end = endOfWord(words, start)) {
        skipList(reader)
        start = end + 1
      }
      const fromStart = end - start === sought.text.length ? bits.whole : bits.start
      if (accepts?.(words.slice(start, end)) ?? true)
        markList(reader, at === start ? fromStart : bits.inside, first)
      else skipList(reader)
      start = end + 1
    }
  }

  /** Each word with its slots. */
  *entries(): Iterable<readonly [string, readonly number[]]> {
    const reader = new VarintReader(this.stored.lists)
    for (const [words] of this.#parts()) {
      for (const word of words.split('\n').slice(0, -1)) {
        const slots: number[] = []
        const end = reader.number() + reader.at
        for (let slot = 0; reader.at < end; slots.push(slot)) slot += reader.number()
        yield [word, slots]
      }
    }
  }

  #parts(): readonly (readonly [words: string, offset: number])[] {
    const { ascii, other } = this.stored
    return [
      [ascii, 0],
      [other, ascii.length],
    ]
  }

  #makeGuide(): Guide {
    const { ascii, lists } = this.stored
    const wordStarts: number[] = []
    const listStarts: number[] = []
    const reader = new VarintReader(lists)
    for (const [words, offset] of this.#parts()) {
      for (let at = 0, count = 0; at < words.length; at = endOfWord(words, at) + 1) {
        if (count++ % wordsPerStep === 0) {
          wordStarts.push(offset + at)
          listStarts.push(reader.at)
        }
        skipList(reader)
      }
    }
    return {
      wordStarts: Uint32Array.from(wordStarts),
      listStarts: Uint32Array.from(listStarts),
      filter: new WordFilter(
        ascii,
        wordStarts.filter((start) => start < ascii.length),
      ),
    }
  }
}

/** The last step that starts at or before the offset. */
function stepAt({ wordStarts }: Guide, offset: number): number {
  return Math.max(0, firstWhere(wordStarts, (start) => start > offset) - 1)
}

/** Compares the word at `start` without copying it. A line end sorts before every letter. */
function compareAt(words: string, start: number, word: string): number {
  for (let at = 0; at < word.length; at++) {
    const difference = words.charCodeAt(start + at) - word.charCodeAt(at)
    if (difference !== 0) return difference
  }
  return words[start + word.length] === '\n' ? 0 : 1
}

function endOfWord(words: string, start: number): number {
  const end = words.indexOf('\n', start)
  return end < 0 ? words.length : end
}

function skipList(reader: VarintReader): void {
  const length = reader.number()
  reader.at += length
}

function markList(reader: VarintReader, bits: Int32Array, first: number): void {
  const end = reader.number() + reader.at
  for (let docNumber = first; reader.at < end;) {
    docNumber += reader.number()
    bits[docNumber >> 5] = (bits[docNumber >> 5] as number) | (1 << docNumber)
  }
}

export class WordTableBuilder {
  readonly #slots = new Map<string, number[]>()

  /** A word's slots must be added in ascending order. */
  add(word: string, slot: number): void {
    pushTo(this.#slots, word, slot)
  }

  /** Yields after each word, so that the caller can pause. */
  *finish(): Generator<void, WordTable> {
    // Sorted, so that the words with one beginning are in one stretch of the filter.
    const words = [...this.#slots.keys()].sort()
    const ascii = words.filter(isAscii)
    const other = words.filter((word) => !isAscii(word))
    const lists = new VarintWriter()
    for (const word of [...ascii, ...other]) {
      const gaps = (this.#slots.get(word) ?? []).map(
        (slot, at, all) => slot - (at === 0 ? 0 : (all[at - 1] as number)),
      )
      lists.number(gaps.reduce((sum, gap) => sum + varintLength(gap), 0))
      for (const gap of gaps) lists.number(gap)
      yield
    }
    // Through bytes, so that V8 keeps one byte for each letter, and none of the strings that the words were cut from.
    const joinWords = (some: readonly string[]) => Buffer.from([...some, ''].join('\n')).toString()
    return new WordTable({
      ascii: joinWords(ascii),
      other: joinWords(other),
      lists: lists.finish(),
    })
  }
}
