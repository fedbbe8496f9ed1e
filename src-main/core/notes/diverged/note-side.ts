/** A note in one of two logs that have diverged. */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { writesText } from '../../../logic/edits/queue.ts'
import type { HistoryFrame, StepFrame } from '../../../storage/history-files/frames.ts'
import { historyOf, type NoteHistory } from '../../../storage/history-files/note-history.ts'

export interface NoteSide {
  readonly note: Note
  readonly frames: readonly HistoryFrame[]
  readonly history: NoteHistory
  /** The commands that changed it, as far as known. */
  readonly steps: readonly StepFrame[]
  /** Whether `steps` has all that are kept after this log index. */
  hasStepsAfter(index: number): boolean
  /** The same, and none of them was deleted with the older versions. */
  knowsAllAfter(index: number): boolean
}

export function sideOf(note: Note, frames: readonly HistoryFrame[]): NoteSide {
  const steps = frames.filter((frame) => frame.kind === 'step')
  const lastGap = frames.findLast((frame) => frame.kind === 'gap')?.index ?? 0
  const unknownUpTo = (steps.at(-1)?.index ?? 0) < note.index ? note.index : lastGap
  const firstKept = note.historyStart === undefined ? 0 : (steps[0]?.index ?? note.index)
  return {
    note,
    frames,
    steps,
    history: historyOf(note, frames),
    hasStepsAfter: (index) => unknownUpTo <= index,
    knowsAllAfter: (index) => Math.max(unknownUpTo, firstKept) <= index,
  }
}

export function writesWords(command: NoteCommand): boolean {
  return writesText(command) || command.kind === 'note.title'
}

export function hasSeq(
  { seqs }: Pick<Note, 'seqs'>,
  { client, seq, at }: { readonly client: string; readonly seq: number; readonly at: string },
): boolean {
  const last = seqs[client]
  return last !== undefined && (last.seq > seq || (last.seq === seq && last.at === at))
}
