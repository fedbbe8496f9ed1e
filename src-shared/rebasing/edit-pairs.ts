/** Where the edits of two concurrent changes meet, and what mapping them by characters makes of the text there. */

import type { Edit } from '../markdown/edits.ts'
import { type Changes, insertedTextOf } from '../notes/replicated/splice.ts'
import { insertsFirst } from './line-order.ts'

/** A string, or an editor's text, which is costly to read whole. */
export interface Sliceable {
  readonly length: number
  slice(from: number, to: number): string
}

/** Two changes of one text. */
export interface TwoChanges {
  readonly ours: Changes
  readonly theirs: Changes
  /** Whose insertion the caller's mapping puts first at one position, unless their lines decide. */
  readonly first: 'ours' | 'theirs'
}

interface SidedEdit extends Edit {
  readonly side: 'ours' | 'theirs'
}

export function editsOf(changes: Changes): readonly Edit[] {
  let to = 0
  return changes.flatMap((section) => {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    return typeof section === 'number' ? [] : { from, to, insert: insertedTextOf(section) }
  })
}

/** The pairs of edits of which one reaches into what the other removes. */
export function overlaps(changes: TwoChanges): readonly { ours: Edit; theirs: Edit }[] {
  const others = editsOf(changes.theirs)
  let next = 0
  return editsOf(changes.ours).flatMap((ours) => {
    while ((others[next]?.to ?? Number.POSITIVE_INFINITY) <= ours.from) next++
    let end = next
    while ((others[end]?.from ?? Number.POSITIVE_INFINITY) < ours.to) end++
    return others.slice(next, end).map((theirs) => ({ ours, theirs }))
  })
}

/** The edits of both, in the order in which mapping leaves their new texts. */
export function interleave(changes: TwoChanges): readonly SidedEdit[] {
  const isOursFirst = insertsFirst(changes.ours, changes.theirs) ?? changes.first === 'ours'
  const sides = isOursFirst ? (['ours', 'theirs'] as const) : (['theirs', 'ours'] as const)
  return sides
    .flatMap((side) => editsOf(changes[side]).map((edit) => ({ ...edit, side })))
    .sort((a, b) => a.from - b.from || a.to - b.to)
}

/** The text after these edits, which are in order and may overlap. */
export function mixEdits(text: string, edits: readonly Edit[]): string {
  let mixed = ''
  let at = 0
  for (const edit of edits) {
    mixed += text.slice(at, edit.from) + edit.insert
    at = Math.max(at, edit.to)
  }
  return mixed + text.slice(at)
}
