/** A group is all conflicts about one passage, with a version for each author. Each version has a slot in the text of a merge. */

import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { rowOf } from '../../../../src-shared/merging/structures/table-readings.ts'
import type { Conflict, Remerged } from '../remerge.ts'
import type { Placement, Slot } from './disputes.ts'
import { keyOf } from './passages.ts'
import type { Side } from './sides.ts'

export interface Merge extends Remerged {
  /** The revision that it made. */
  readonly rev: number
  /** The revision that "mine" was written on. */
  readonly base: number
  /** For each conflict. */
  readonly authors: readonly Readonly<Record<Side, readonly DeviceId[]>>[]
}

/** A slot's range in the result of the merge that made `rev`. Its `text` is what stood there when it was last in conflict. */
export interface AnchoredSlot extends Slot {
  readonly rev: number
}

export interface Version extends Placement {
  readonly id: string
  /** What its authors wrote. */
  readonly text: string
  readonly authors: readonly DeviceId[]
  readonly slot: AnchoredSlot
  /** The merges in which it was a side. */
  readonly revs: readonly number[]
}

/** All conflicts about one passage. */
export interface Group extends Pick<Conflict, 'original' | 'form' | 'keepsNumbers'> {
  /** Oldest first. */
  readonly versions: readonly Version[]
  /** The merges that it comes from. */
  readonly revs: readonly number[]
}

export interface GroupedMerges {
  readonly groups: readonly Group[]
  /** The result of each merge, by its revision. */
  readonly texts: ReadonlyMap<number, string>
}

export function slotKey({ rev, from, to }: AnchoredSlot): string {
  return `${rev} ${from} ${to}`
}

/** The merge left this version in its slot. */
export function isInUse({ slot, result }: Version): boolean {
  return keyOf(result) === keyOf(slot.text)
}

/**
 * The row with the cells that it left alone, and on which all that changed them agree. If the versions dispute no cell, and none of them is
 * the row that they make together, that combination is the conflict. Then each version stays as it was written.
 */
export function completeRow(
  {
    original = '',
    versions,
  }: { readonly original?: string; readonly versions: readonly Pick<Version, 'result'>[] },
  { result }: Pick<Version, 'result'>,
): string {
  const own = rowOf(result).cells
  const old = rowOf(original).cells
  if (old.length !== own.length) return result
  const rows = versions
    .map((each) => rowOf(each.result).cells)
    .filter(({ length }) => length === own.length)
  const changesByCell = old.map((original, at) =>
    rows.map((row) => row[at] as string).filter((cell) => !isSameCell(cell, original)),
  )
  const isAgreed = changesByCell.map((all) => all.every((each) => isSameCell(each, all[0])))
  const cells = own.map((cell, at) =>
    isAgreed[at] && isSameCell(cell, old[at]) ? (changesByCell[at]?.[0] ?? cell) : cell,
  )
  const isWritten = rows.some((row) => row.every((cell, at) => isSameCell(cell, cells[at])))
  if (!isAgreed.includes(false) && !isWritten) return result
  if (cells.every((cell, at) => cell === own[at])) return result
  return `${/^\s*/.exec(result)?.[0]}|${cells.join('|')}|`
}

function isSameCell(one: string, other: string | undefined): boolean {
  return one.trim() === other?.trim()
}
