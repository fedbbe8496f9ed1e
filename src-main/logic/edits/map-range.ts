/** Maps a text range through a change set. */

import type { Span } from '../../../src-shared/markdown/span.ts'
import { type Changes, insertedLength } from '../../../src-shared/notes/replicated/splice.ts'
import { changedRanges } from './mapping.ts'

/** The mapped range includes insertions at its edges, but not replacements of adjacent text. */
export function mapRange(range: Span, changes: Changes): Span {
  return { from: startAfter(changes, range.from), to: endAfter(changes, range.to) }
}

/** Whether one of the consecutive change sets alters the text within the range. An insertion at an edge does not. */
export function isAltered(range: Span, steps: readonly Changes[]): boolean {
  let now = range
  for (const changes of steps) {
    if (changedRanges(changes).some(({ from, to }) => from < now.to && to > now.from)) return true
    now = mapRange(now, changes)
  }
  return false
}

function startAfter(changes: Changes, position: number): number {
  let before = 0
  let after = 0
  for (const section of changes) {
    if (position === before) return after
    const length = typeof section === 'number' ? section : section[0]
    if (typeof section === 'number') {
      if (position <= before + length) return after + position - before
      after += length
    } else {
      after += insertedLength(section)
      if (position <= before + length) return after
    }
    before += length
  }
  return after
}

function endAfter(changes: Changes, position: number): number {
  let before = 0
  let after = 0
  for (const section of changes) {
    const length = typeof section === 'number' ? section : section[0]
    if (typeof section === 'number') {
      if (position < before + length) return after + position - before
      after += length
    } else {
      if (position === before && length > 0) return after
      after += insertedLength(section)
      if (position < before + length) return after
    }
    before += length
  }
  return after
}
