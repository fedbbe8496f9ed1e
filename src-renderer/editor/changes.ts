/** What the commands and transaction filters need to build and rewrite changes. */
import { type ChangeSet, EditorSelection, type Line, type Text } from '@codemirror/state'
import type { Edit } from '../../src-shared/markdown/edits.ts'

export function editsOf(changes: ChangeSet): readonly Edit[] {
  const edits: Edit[] = []
  changes.iterChanges((from, to, _fromB, _toB, text) => edits.push({ from, to, insert: `${text}` }))
  return edits
}

/** What a line that is added beside this one ends with. */
export function lineEndOf({ text }: Line): string {
  return text.endsWith('\r') ? '\r\n' : '\n'
}

/** The selection with both ends of each range moved. */
export function mapSelection(
  { ranges, mainIndex }: EditorSelection,
  move: (at: number) => number,
): EditorSelection {
  const moved = ranges.map(({ anchor, head }) => EditorSelection.range(move(anchor), move(head)))
  return EditorSelection.create(moved, mainIndex)
}

/** Before the CR of a CR LF. */
export function endOf({ text, to }: Line): number {
  return text.endsWith('\r') ? to - 1 : to
}

export function isBlankLine(doc: Text, number: number): boolean {
  return number < 1 || number > doc.lines || doc.line(number).text.trim() === ''
}
