/** Finds text that one side brings back from an older version, and that the other side already has: as it was, or reworded. */
import type { Span } from '../markdown/span.ts'
import { alignTexts, type Hunk } from './align.ts'
import { effortMax } from './diff.ts'
import { shareOfBoth } from './likeness.ts'
import { cellsMax } from './matching.ts'
import type { Three } from './three.ts'
import { wordsIn } from './tokens.ts'

/** A line or a sentence. */
export interface Piece extends Span {
  readonly text: string
}

/** A place in the base where both sides have new pieces. */
export interface SharedPlace {
  /** The number of the base's pieces before the end of the place. */
  readonly at: number
  readonly returning: readonly Piece[]
  readonly present: readonly Piece[]
  /** The equal and the reworded ones, in order. */
  readonly pairs: readonly Counterparts[]
}

export interface Counterparts {
  readonly returning: Piece
  readonly present: Piece
}

/** The pieces are those of the base, of the side that brings text back, and of the other side. */
export function sharedPlaces([base, restored, other]: Three<readonly Piece[]>): SharedPlace[] {
  const otherHunks = hunksBetween(base, other)
  const paired = new Set<Piece>()
  return hunksBetween(base, restored).flatMap((hunk) => {
    const returning = restored.slice(hunk.otherFrom, hunk.otherTo)
    const present = otherHunks
      .filter(({ from, to }) => from <= hunk.to && hunk.from <= to)
      .flatMap(({ from, to, otherFrom, otherTo }) =>
        withoutEditsOf(base.slice(from, to), other.slice(otherFrom, otherTo)),
      )
      .filter((piece) => !paired.has(piece))
    const pairs = counterparts(returning, present)
    for (const pair of pairs) paired.add(pair.present)
    return pairs.length === 0 ? [] : [{ at: hunk.to, returning, present, pairs }]
  })
}

function withoutEditsOf(old: readonly Piece[], pieces: readonly Piece[]): readonly Piece[] {
  const edits = new Set(rewordings(old, pieces).map(({ present }) => present))
  return pieces.filter((piece) => !edits.has(piece))
}

function hunksBetween(one: readonly Piece[], other: readonly Piece[]): readonly Hunk[] {
  const textOf = ({ text }: Piece): string => text
  return alignTexts(one.map(textOf), other.map(textOf), effortMax)
}

function counterparts(returning: readonly Piece[], present: readonly Piece[]): Counterparts[] {
  const pairs: Counterparts[] = []
  let next = 0
  const pairEqual = (end: number, shift: number): void => {
    for (; next < end; next++)
      pairs.push({ returning: returning[next] as Piece, present: present[next + shift] as Piece })
  }
  for (const { from, to, otherFrom, otherTo } of hunksBetween(returning, present)) {
    pairEqual(from, otherFrom - from)
    pairs.push(...rewordings(returning.slice(from, to), present.slice(otherFrom, otherTo)))
    next = to
  }
  pairEqual(returning.length, present.length - returning.length)
  return pairs
}

/** The most similar pieces pair first. */
function rewordings(old: readonly Piece[], present: readonly Piece[]): Counterparts[] {
  if (old.length === 0 || old.length * present.length > cellsMax) return []
  const presentWords = present.map(({ text }) => wordsIn(text))
  const candidates = old.flatMap((returning) => {
    const words = wordsIn(returning.text)
    return present.flatMap((piece, at) => {
      const others = presentWords[at] ?? []
      const share = shareOfBoth(words, others)
      const isReworded = share > rewordedShareMin || (share > 0 && isUpdate(words, others))
      return isReworded ? { returning, present: piece, share } : []
    })
  })
  const paired = new Set<Piece>()
  const pairs: Counterparts[] = []
  for (const pair of candidates.sort((a, b) => b.share - a.share)) {
    if (paired.has(pair.returning) || paired.has(pair.present)) continue
    paired.add(pair.returning).add(pair.present)
    pairs.push(pair)
  }
  return pairs.sort((a, b) => a.returning.from - b.returning.from)
}

/** Two pieces are one if more than this share of their words is common. "Buy milk" and "Buy bread" are two. */
const rewordedShareMin = 1 / 2

/** A short piece also stays itself if it is continued, or if only its numbers change. */
function isUpdate(old: readonly string[], words: readonly string[]): boolean {
  const isRenumbered = (at: number) =>
    old.length === words.length && [old, words].every((each) => /\d/.test(each[at] ?? ''))
  return old.every((word, at) => word === words[at] || isRenumbered(at))
}
