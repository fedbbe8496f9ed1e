/** Combines two texts that have no common base, as when two devices have created the same note. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { diff, diffLines } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import {
  type Changes,
  normalize,
  type Section,
} from '../../../src-shared/notes/replicated/splice.ts'
import { withDistinctLabels } from './new-labels.ts'
import { composeAll } from './text.ts'

/** The changes from each of two texts to a text with the lines of both. */
export interface Union {
  readonly fromTheirs: Changes
  readonly fromMine: Changes
  /** False for data notes that agree wherever both have a value. */
  readonly needsReview: boolean
}

/**
 * Where the texts differ, the result has their lines and then mine. No line is dropped, because a deletion on one side cannot be
 * distinguished from an addition on the other. Drawings and data notes get the items of both.
 */
export function union(theirs: string, mine: string, kind: DataKind | null): Union {
  if (kind || isDrawing(theirs) || isDrawing(mine)) {
    const { text, conflicts } = merge('', theirs, mine, kind)
    const needsReview = !kind || conflicts.length > 0
    return { fromTheirs: diff(theirs, text), fromMine: diff(mine, text), needsReview }
  }
  const [, , relabeled] = withDistinctLabels(['', theirs, mine])
  const both = unionOfLines(theirs, relabeled)
  if (relabeled === mine) return both
  return { ...both, fromMine: composeAll([diff(mine, relabeled), both.fromMine]) }
}

function unionOfLines(theirs: string, mine: string): Union {
  const fromTheirs: Section[] = []
  const fromMine: Section[] = []
  let at = 0
  let mineAt = 0
  for (const { from, to, otherFrom, otherTo } of diffLines(theirs, mine)) {
    const their = theirs.slice(from, to)
    const my = mine.slice(otherFrom, otherTo)
    // Their last line may lack a line break, and my lines now follow it.
    const seam = their !== '' && my !== '' && !their.endsWith('\n') ? '\n' : ''
    fromTheirs.push(to - at, [0, seam + my])
    fromMine.push(otherFrom - mineAt, [0, their + seam], otherTo - otherFrom)
    at = to
    mineAt = otherTo
  }
  return {
    fromTheirs: normalize([...fromTheirs, theirs.length - at]),
    fromMine: normalize([...fromMine, mine.length - mineAt]),
    needsReview: true,
  }
}
