/** Orders two live insertions at one position, so that a new line does not cut into what somebody is typing there. */

import type { Changes } from '../notes/replicated/splice.ts'

/** In the order in which they stand. */
const kinds = ['whole lines', 'words', 'next line'] as const

/**
 * Whether `one` inserts before `other`. Null if their lines do not decide. Change sets are mapped with one order for all places, so
 * the first place that decides counts.
 */
export function insertsFirst(one: Changes, other: Changes): boolean | null {
  const others = insertionsIn(other)
  for (const [at, rank] of insertionsIn(one)) {
    const otherRank = others.get(at) ?? rank
    if (otherRank !== rank) return rank < otherRank
  }
  return null
}

/** The positions at which a text that ends with a line break, and does not begin with one, is inserted. */
export function wholeLineInsertions(changes: Changes): readonly number[] {
  return [...insertionsIn(changes)].flatMap(([at, rank]) =>
    kinds[rank] === 'whole lines' ? at : [],
  )
}

/** Each insertion's index in `kinds`, by its position. */
function insertionsIn(changes: Changes): ReadonlyMap<number, number> {
  const found = new Map<number, number>()
  let at = 0
  for (const section of changes) {
    if (typeof section !== 'number' && section[0] === 0)
      found.set(at, kinds.indexOf(kindOf(section)))
    at += typeof section === 'number' ? section : section[0]
  }
  return found
}

function kindOf(section: readonly [number, ...string[]]): (typeof kinds)[number] {
  if (section[1] === '' || section[1] === '\r') return 'next line'
  return section.at(-1) === '' ? 'whole lines' : 'words'
}
