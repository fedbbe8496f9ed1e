/**
 * Composes and maps change sets. None of this runs in the state machine, so different library versions cannot make members
 * diverge. The only file of this module that imports @codemirror/state; the others use its JSON form.
 */
import { ChangeSet } from '@codemirror/state'
import {
  type Changes,
  lengthBefore,
  normalize,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'

/** One change set with the effect of `first` followed by `second`. */
export function compose(first: Changes, second: Changes): Changes {
  return fromSet(toSet(first).compose(toSet(second)))
}

/** Composes consecutive change sets pairwise, in O(n log n). */
export function composeAll(changes: readonly [Changes, ...Changes[]]): Changes {
  if (changes.length === 1) return changes[0]
  let sets = changes.map(toSet)
  while (sets.length > 1) {
    const pairs: ChangeSet[] = []
    for (let at = 0; at < sets.length; at += 2) {
      const first = sets[at] as ChangeSet
      const second = sets[at + 1]
      pairs.push(second === undefined ? first : first.compose(second))
    }
    sets = pairs
  }
  return fromSet(sets[0] as ChangeSet)
}

/** Each splice copies the text. Change sets are composed first only if that saves copying more than this many UTF-16 units. */
export const splicedLengthMax = 4 * 1024 * 1024
/** Composing a section or an inserted line takes about as long as copying this many units. */
const charsPerPart = 1_000

/** Applies consecutive canonical change sets [X1]. */
export function spliceAll(text: string, changes: readonly Changes[]): string {
  const [first, ...rest] = changes
  const copied = rest.reduce((sum, each) => sum + lengthBefore(each), 0)
  const saved = changes.reduce((sum, each) => sum - charsPerPart * partsOf(each), copied)
  if (first === undefined || saved <= splicedLengthMax) return changes.reduce(splice, text)
  return splice(text, composeAll([first, ...rest]))
}

function partsOf(changes: Changes): number {
  return changes.reduce<number>(
    (sum, each) => sum + (typeof each === 'number' ? 1 : each.length),
    0,
  )
}

/**
 * Transforms `changes` to apply after `over`; both start from the same text. At the same position its insertion goes after that
 * of `over`, unless `before` is true. For any a, b: a then map(b, a) equals b then map(a, b, true).
 */
export function map(changes: Changes, over: Changes, before = false): Changes {
  return fromSet(toSet(changes).map(toSet(over), before))
}

function toSet(changes: Changes): ChangeSet {
  return ChangeSet.fromJSON(changes)
}

function fromSet(set: ChangeSet): Changes {
  return normalize(set.toJSON())
}

/** Maps a position forward. At an insertion, `side` 1 puts it after the inserted text and -1 before. */
export function mapPosition(changes: Changes, at: number, side: -1 | 1): number {
  const set = toSet(changes)
  return set.mapPos(Math.min(at, set.length), side)
}

/** Maps a position backward. A position inside an insertion maps to the insertion's start. */
export function positionBefore(changes: Changes, at: number): number {
  const set = toSet(changes)
  return set.invertedDesc.mapPos(Math.min(at, set.newLength), -1)
}
