import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import type { HistoryFrame, HistoryMark, StepFrame } from './frames.ts'
import { after, type Walk } from './walk.ts'

/** The full text is stored after this many changes. */
export const checkpointChanges = 256

/** A command that was applied and is not in its file yet. */
export interface WaitingStep {
  readonly before: HistoryMark
  readonly step: StepFrame
  readonly after: HistoryMark
}

/** How many of the first steps have at most `lengthMax` together; at least one. */
export function countWithin(steps: readonly WaitingStep[], lengthMax: number): number {
  let length = 0
  const over = steps.findIndex(({ step }) => {
    length += lengthOf(step)
    return length > lengthMax
  })
  return over < 0 ? steps.length : Math.max(1, over)
}

/** Returns the frames to append for the steps that the file lacks, and the file's state after them. Without `note`, they have no full text. */
export function following(
  start: Walk,
  steps: readonly WaitingStep[],
  note: Note | null,
): { readonly frames: readonly HistoryFrame[]; readonly walk: Walk } {
  const frames: HistoryFrame[] = []
  let walk = start
  const add = (frame: HistoryFrame): boolean => {
    const next = after(walk, frame)
    if (next === null) return false
    frames.push(frame)
    walk = next
    return true
  }
  for (const each of steps) {
    if (each.after.index <= walk.index) continue // replayed, and already written
    if (walk.chain !== each.before.chain) add({ kind: 'gap', ...each.before })
    add(each.step)
    if (walk.chain !== each.after.chain) add({ kind: 'gap', ...each.after })
  }
  if (note !== null && walk.changesSinceText >= checkpointChanges && walk.rev === note.rev) {
    add({ kind: 'text', rev: note.rev, body: note.body })
  }
  return { frames, walk }
}

/** Approximate memory size of a frame, in UTF-16 units. */
export function lengthOf(frame: HistoryFrame): number {
  if (frame.kind !== 'step') return frame.kind === 'text' ? frame.body.length : 0
  const { command, removed } = frame
  if (command.kind === 'note.create') return command.body.length
  return removed.length + (command.kind === 'note.change' ? weightOf(command.changes) : 100)
}
