import type { Span } from '../../src-shared/markdown/span.ts'
import type { MergeConflict } from '../../src-shared/merging/merged-text.ts'

/** Its wordings, one for each side, or in a canvas its card. */
export type Conflict = readonly string[]

/**
 * The two wordings of a conflict. If one side has joined lines, the merged text lacks the other side's unchanged copies of them. They
 * belong to that side's wording, or choosing it would lose them [H10].
 */
export function wordingsOf(
  conflict: MergeConflict,
  [base, committed, ours]: readonly string[],
  merged: string,
): Conflict {
  const originals = base.slice(conflict.base.from, conflict.base.to).split('\n')
  const countIn = (text: string, line: string) =>
    text.split('\n').filter((each) => each === line).length
  const wordingIn = (side: string, { from, to }: Span) => {
    const isKept = (line: string) =>
      line !== '' && originals.includes(line) && countIn(merged, line) < countIn(side, line)
    const before = side.slice(0, from).split('\n')
    const after = side.slice(to).split('\n')
    let wording = side.slice(from, to)
    if (before.pop() === '') while (isKept(before.at(-1))) wording = `${before.pop()}\n${wording}`
    if (after.shift() === '') while (isKept(after[0])) wording = `${wording}\n${after.shift()}`
    return wording
  }
  return [wordingIn(committed, conflict.committed), wordingIn(ours, conflict.ours)]
}

/** A review may split a conflict into its passages. It must show each conflict, and nothing beside them. */
export function areShown(conflicts: readonly Conflict[], places: readonly Conflict[]): boolean {
  const isWithin = (place: Conflict, conflict: Conflict) =>
    place.length === conflict.length && place.every((words, side) => conflict[side].includes(words))
  return (
    places.length >= conflicts.length &&
    places.every((place) => conflicts.some((conflict) => isWithin(place, conflict))) &&
    conflicts.every((conflict) => places.some((place) => isWithin(place, conflict)))
  )
}
