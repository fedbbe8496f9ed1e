/** Finds the task behind a rendered box. `at` is the offset that `RenderPorts.task` got. */
import { anchoredSpan } from '../../../src-shared/links/anchors.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { tasksOf } from '../../../src-shared/markdown/structure.ts'
import { keyedTasks } from '../../../src-shared/notes/task-keys.ts'
import { type Calendar, checkEdits } from '../../../src-shared/tasks/checking.ts'
import type { EmbeddedPart } from '../../markdown/rendering.ts'

/** A card's text with the task checked or unchecked. Null: it has no task there. */
export function checkCardTask(
  text: string,
  at: number,
  isDone: boolean,
  calendar: Calendar,
): string | null {
  const offset = sourceOffset(text, at)
  const task = tasksOf(text).find(({ from }) => from === offset)
  return task === undefined
    ? null
    : applyEdits(text, checkEdits(text, task.stateSpan, isDone, calendar))
}

/** Null: in the whole note, that place is no task. */
export function embeddedTaskKey({ text, anchor, source }: EmbeddedPart, at: number): string | null {
  const span = anchoredSpan(text, anchor)
  if (span === null) return null
  const offset = span.to - source.length + sourceOffset(source, at)
  return keyedTasks(text, parseOnce()).find(({ from }) => from === offset)?.key ?? null
}

function sourceOffset(source: string, at: number): number {
  let offset = at
  for (const { index } of source.matchAll(/\r\n/g)) if (index < offset) offset += 1
  return offset
}
