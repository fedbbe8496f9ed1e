/** Diffs between editor texts, and the conversion of a note's string to the editor's `Text`, whatever its line ends. */
import { ChangeSet, Text } from '@codemirror/state'
import { hasCrLineEnds } from '../../src-shared/basics/line-break.ts'
import { diff } from '../../src-shared/merging/diff.ts'
import type { Changes } from '../../src-shared/notes/replicated/splice.ts'

/** A fine-grained diff, so that concurrent edits between the changed ranges keep their positions. */
export function difference(from: Text, to: Text): ChangeSet {
  if (from === to) return ChangeSet.empty(from.length)
  return ChangeSet.fromJSON(diff(from.toString(), to.toString()))
}

/** Units deleted plus units inserted. */
export function sizeOf(changes: ChangeSet): number {
  let size = 0
  changes.iterChanges((fromA, toA, fromB, toB) => {
    size += toA - fromA + (toB - fromB)
  })
  return size
}

/** Whether `later` deletes any of the text that `earlier` has inserted. */
export function undoes(later: ChangeSet, earlier: ChangeSet): boolean {
  return insertedLength(earlier.compose(later)) < insertedLength(earlier) + insertedLength(later)
}

function insertedLength(changes: ChangeSet): number {
  let length = 0
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    length += to - from
  })
  return length
}

/**
 * Converts a string to the editor's Text, where each line end is one unit. The CR of a CR LF stays an ordinary character, so it
 * is preserved.
 */
export function textOf(text: string): Text {
  return Text.of(text.split(lineEndOf(text)))
}

export function lineEndOf(text: string): string {
  return hasCrLineEnds(text) ? '\r' : '\n'
}

/** Converts changes to a text with CR line ends into the editor's form. */
export function fromCrLineEnds(changes: Changes): Changes {
  return withLines(changes, (lines) => lines.flatMap((line) => line.split('\r')))
}

export function toCrLineEnds(changes: Changes): Changes {
  return withLines(changes, (lines) => [lines.join('\r')])
}

type Lines = readonly string[]

function withLines(changes: Changes, make: (lines: Lines) => Lines): Changes {
  return changes.map((section) => {
    if (typeof section === 'number') return section
    const [deleted, ...lines] = section
    return lines.length === 0 ? section : [deleted, ...make(lines)]
  })
}
