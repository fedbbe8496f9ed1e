/** A note in one of two logs that have diverged. */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { raisesRev, writesText } from '../../../logic/edits/queue.ts'
import type { HistoryFrame, StepFrame } from '../../../storage/history-files/frames.ts'
import { historyOf, type NoteHistory } from '../../../storage/history-files/note-history.ts'
import { deduplicationKey } from './repeated-commands.ts'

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

/** The commands of `side` after a log index that `other` has not had. */
export function newCommands(
  side: NoteSide | null,
  other: NoteSide | null,
  since: number,
): readonly NoteCommand[] {
  const stamps = new Stamps(other)
  return (side?.steps ?? [])
    .filter(({ index, command }) => !stamps.take(command) && index > since)
    .map(({ command }) => command)
}

/**
 * The edits that a note has had, known by their times: both logs may have used one seq, and an edit that was brought back has
 * another author. Each stands for one edit of the other side.
 */
export class Stamps {
  readonly #counts = new Map<string, number>()

  constructor(side: NoteSide | null) {
    const versions = Array.from(side?.history.known.values() ?? [], ({ version }) => version.at)
    // Without its history, a note knows only its recent changes and the time of its creation.
    if (side !== null && !side.history.known.has(1)) versions.push(side.note.createdAt)
    const others = side?.steps.flatMap(({ command }) =>
      raisesRev(command) ? [] : deduplicationKey(command),
    )
    for (const stamp of [...versions, ...(others ?? [])]) {
      this.#counts.set(stamp, (this.#counts.get(stamp) ?? 0) + 1)
    }
  }

  /** False: the note has no further version of that time. */
  takeVersion(at: string): boolean {
    return this.#take(at)
  }

  /** False: the note has not had this command. */
  take(command: NoteCommand): boolean {
    return this.#take(raisesRev(command) ? command.at : deduplicationKey(command))
  }

  #take(stamp: string): boolean {
    const count = this.#counts.get(stamp) ?? 0
    this.#counts.set(stamp, count - 1)
    return count > 0
  }
}
