import type { Place } from '../../../src-shared/ipc/picks.ts'

/** How much text identifies a place, in UTF-16 units. */
export const placeLengthMax = 64

export function placeIn(text: string, at: number): Place {
  return { at, before: text.slice(Math.max(0, at - placeLengthMax), at) }
}

/** Where the place is now: behind the nearest copy of its text, or else at the end. */
export function findPlace(text: string, { at, before }: Place): number {
  if (before === '') return 0
  const byDistance = (a: number, b: number): number => Math.abs(a - at) - Math.abs(b - at)
  return endsOf(text, before).sort(byDistance)[0] ?? text.length
}

/** The position behind each copy of `part`, which is not empty. */
export function endsOf(text: string, part: string): number[] {
  const ends: number[] = []
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1))
    ends.push(at + part.length)
  return ends
}
