/** Renumbers a list that counted up, after a conflict's resolution has removed an item, or a deleted item was put back [W4]. */

import { disjointEdits } from '../../../src-shared/markdown/edits.ts'
import {
  countsUp,
  type NumberedList,
  numberedListsIn,
  renumbering,
} from '../../../src-shared/markdown/list-numbers.ts'
import { changesOf } from '../../../src-shared/merging/diff.ts'
import { lineStart } from '../../../src-shared/merging/outline.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'

/** Of `lists`, the one that has an item on the line at `at`. */
export function listAt(
  text: string,
  at: number,
  lists = numberedListsIn(text),
): NumberedList | undefined {
  const from = lineStart(text, at)
  return lists.find((list) => list.some(({ lineFrom }) => lineFrom === from))
}

/** The first number of the list at `at`. Null if there is none, or if it does not count up by one. */
export function firstNumberAt(text: string, at: number): number | null {
  const list = listAt(text, at)
  return list !== undefined && countsUp(list) ? Number(list[0].digits) : null
}

export interface CountedList {
  /** A position in the first line of any item of the list. */
  readonly at: number
  readonly first: number
}

/** Returns the changes that make each list count up from its `first` number. */
export function renumberLists(text: string, counted: readonly CountedList[]): Changes {
  const lists = counted.length === 0 ? [] : numberedListsIn(text)
  const edits = counted.flatMap(({ at, first }) => {
    const list = listAt(text, at, lists)
    return list === undefined ? [] : renumbering(list, first)
  })
  return changesOf(disjointEdits(edits), text.length)
}
