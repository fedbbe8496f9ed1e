import type { Three } from '../three.ts'

/** Lines [from, to) of a table or list. */
export type LineRange = readonly [from: number, to: number]

export interface LineConflict {
  readonly sides: Three<LineRange>
  readonly merged: LineRange
}

/** A merged table or list, without the prefix of the quote or item that it stands in. */
export interface MergedLines {
  readonly lines: readonly string[]
  readonly conflicts: readonly LineConflict[]
  /** The texts do not show what was meant, so all of it is one conflict. */
  readonly isAmbiguous?: boolean
}
