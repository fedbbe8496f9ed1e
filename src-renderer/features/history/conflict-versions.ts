/** The versions that a conflict offers: its two sides, or one for each author if the device lists them. */

import type { ConflictChoice, ReviewConflict } from '../../../src-shared/ipc/history.ts'

export interface OfferedVersion {
  readonly choice: ConflictChoice
  /** Null for a side, whose devices the review names. */
  readonly deviceIds: readonly string[] | null
  /** What its authors wrote. */
  readonly text: string
  /** What the note will have there: it may include undisputed and later words of others. */
  readonly result: string
}

export function versionsOf(conflict: ReviewConflict): readonly OfferedVersion[] {
  const { mine, theirs, keepingMine = mine, keepingTheirs = theirs, versions } = conflict
  if (versions !== undefined) {
    return versions.map(({ id, deviceIds, text, keeping = text }) => ({
      choice: { version: id },
      deviceIds,
      text,
      result: keeping,
    }))
  }
  return [
    { choice: 'mine', deviceIds: null, text: mine, result: keepingMine },
    { choice: 'theirs', deviceIds: null, text: theirs, result: keepingTheirs },
  ]
}

/** The passages that the note has now, one below the other if they lie apart. */
export function currentTextOf({ now, elsewhere = [] }: ReviewConflict): string {
  return [now, ...elsewhere.map((each) => each.now)].join('\n')
}

/** The choice of the version that equals the current text, as happens with a property. Null if none does. */
export function choiceInUse(conflict: ReviewConflict): ConflictChoice | null {
  const now = currentTextOf(conflict)
  return versionsOf(conflict).findLast(({ result }) => result === now)?.choice ?? null
}

export function isSameChoice(one: ConflictChoice | null, other: ConflictChoice): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}

/** The devices that have a listed version in one of the conflicts. */
export function devicesIn(conflicts: readonly ReviewConflict[]): readonly string[] {
  const versions = conflicts.flatMap((each) => each.versions ?? [])
  return [...new Set(versions.flatMap(({ deviceIds }) => deviceIds))]
}

/** The device's newest version in each conflict. Null if it has none in one of them. */
export function choicesOfDevice(
  conflicts: readonly ReviewConflict[],
  id: string,
): readonly ConflictChoice[] | null {
  const choices = conflicts.flatMap(
    (each) => versionsOf(each).findLast(({ deviceIds }) => deviceIds?.includes(id))?.choice ?? [],
  )
  return choices.length === conflicts.length ? choices : null
}
