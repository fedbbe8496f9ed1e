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

/** Texts that differ only in the numbers of a list, which a choice counts anew, read the same. */
export function isSameWording(one: string, other: string): boolean {
  const wordingOf = (text: string): string => text.replace(/^\s*\d+[.)]/gm, '').trim()
  return wordingOf(one) === wordingOf(other)
}

/** The versions whose choice would leave the current text as it is. */
function versionsKeepingText(conflict: ReviewConflict): readonly OfferedVersion[] {
  const now = currentTextOf(conflict)
  return versionsOf(conflict).filter(({ result }) => result === now)
}

/** Whether the current text has room for one version only, as with a property. That version may have been edited since. */
export function isOneSided(conflict: ReviewConflict): boolean {
  return versionsKeepingText(conflict).length > 0
}

/** The choice of the version that the note has as it was written. Null if it has none so. */
export function choiceInUse(conflict: ReviewConflict): ConflictChoice | null {
  const kept = versionsKeepingText(conflict)
  return kept.findLast(({ text, result }) => isSameWording(text, result))?.choice ?? null
}

/** Whether no version is in use and none can be had, as with a repeating task that has been checked since. */
export function offersNoVersion(conflict: ReviewConflict): boolean {
  const changesNothing = versionsKeepingText(conflict).length === versionsOf(conflict).length
  return changesNothing && choiceInUse(conflict) === null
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
