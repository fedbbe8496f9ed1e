/** Finds a task's line in the editor, also after the note has changed. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import type { ChangeDesc, EditorState, Line, Text } from '@codemirror/state'
import { referenceOf, wordsIn } from '../../../../src-shared/tasks/fields.ts'
import { type TaskLine, taskLineOf } from '../../../../src-shared/tasks/line.ts'

/** Null also for what only looks like a task, as in code. */
export function taskOn(state: EditorState, line: Line): TaskLine | null {
  const task = taskLineOf(line.text)
  if (task === null) return null
  const tree = ensureSyntaxTree(state, line.to) ?? syntaxTree(state)
  const box = tree.resolve(line.from + task.stateSpan.from, 1)
  return box.name === 'TaskMarker' ? task : null
}

/**
 * What has become of a line of `before`. Null: it is gone, or in doubt. Positions alone do not tell, because another device's
 * changes may be a diff, which makes one task out of the letters of its neighbor.
 */
export function followLine(line: Line, before: Text, changes: ChangeDesc, now: Text): Line | null {
  const from = changes.mapPos(line.from, 1)
  const to = changes.mapPos(line.to, -1)
  const isLeft = from < to || (line.length === 0 && from === to)
  const mapped = isLeft ? [now.lineAt(to), now.lineAt(from)] : []
  const unchanged = mapped.find(({ text }) => text === line.text)
  const twins = linesWith(before, line.text).length
  const copies = linesWith(now, line.text)
  if (twins === 1 && copies.length === 1) return copies[0] ?? null
  if (unchanged !== undefined) return copies.length === twins ? unchanged : null
  const reworded = mapped.filter(
    ({ text }) => isRewording(line.text, text) && linesWith(before, text).length === 0,
  )
  return reworded[0]?.number === reworded.at(-1)?.number ? (reworded[0] ?? null) : null
}

function linesWith(doc: Text, text: string): readonly Line[] {
  return [...doc.iterLines()].flatMap((each, index) => (each === text ? doc.line(index + 1) : []))
}

/** It has most of its words still, and is neither checked nor another occurrence. */
function isRewording(before: string, after: string): boolean {
  const old = taskLineOf(before)
  const fresh = taskLineOf(after)
  if (old?.status !== fresh?.status) return false
  if (old?.fields.rule && fresh && referenceOf(old.fields) !== referenceOf(fresh.fields))
    return false
  const words = (old?.words ?? wordsIn(before)).split(' ')
  const left = new Set((fresh?.words ?? wordsIn(after)).split(' '))
  return words.filter((word) => left.has(word)).length > words.length / 2
}
