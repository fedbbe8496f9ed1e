/**
 * Applies a bundle: the versions that a device wrote while it was away, or a note's parcels.
 *
 * [A9] A bundle's commands take effect at its last entry, in order, up to the first one that is not accepted. No state lies between
 *      them, so nobody shows one of the earlier versions, or merges with it.
 */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { redirectCommand, unseenRenames } from '../../../src-shared/notes/replicated/renaming.ts'
import { type AppliedNote, resultOf } from './apply.ts'
import type { BundledCommand } from './bundle-codec.ts'
import type { LogPosition } from './chain.ts'
import { eraseSeriesOf, type NotesState, putNote } from './state.ts'

/** One command of a bundle, with the note as it left it. */
interface BundleStep extends AppliedNote {
  readonly kind: 'note'
  readonly command: NoteCommand
  /** Its place in the note's chain and history. The last applied command has the position of the bundle's last entry. */
  readonly at: LogPosition
}

export interface AppliedBundle {
  readonly kind: 'bundle'
  /**
   * The applied commands, and then the one that ended the bundle early, if any. They are computed again at each call, because they
   * may stand for thousands of long texts. Call it before the next entry is applied.
   */
  steps(): Iterable<BundleStep>
}

/** The caller has checked that the note's last command lies before the indices that the commands get. */
export function applyBundle(
  state: NotesState,
  before: Note | null,
  bundled: readonly BundledCommand[],
  at: LogPosition,
): AppliedBundle {
  const commands = bundled.map(({ command, seen }) =>
    redirectCommand(command, unseenRenames(state.renames, command.client, seen)),
  )
  const stepsFrom = (firstIndex: number) =>
    stepsOf(state, before, commands, { index: firstIndex, term: at.term })
  const tried = outcomeOf(stepsFrom(at.index - commands.length + 1))
  // Snapshots and views find a changed note by its index, so the last applied command must have the entry's.
  const firstIndex = at.index - Math.max(1, tried.count) + 1
  const { note } = tried.count === commands.length ? tried : outcomeOf(stepsFrom(firstIndex))
  if (note !== null) putNote(state, note)
  const forget = commands.slice(0, tried.count).find(({ kind }) => kind === 'note.forget')
  if (forget !== undefined) eraseSeriesOf(state, forget.noteId)
  return { kind: 'bundle', steps: () => stepsFrom(firstIndex) }
}

function* stepsOf(
  state: NotesState,
  before: Note | null,
  commands: readonly NoteCommand[],
  first: LogPosition,
): Generator<BundleStep> {
  let note = before
  for (const [position, command] of commands.entries()) {
    const at = { index: first.index + position, term: first.term }
    const applied = resultOf(state, note, command, at)
    if (applied.result.kind !== 'applied') {
      // It takes no index, and is reported at that of the entry.
      yield {
        kind: 'note',
        command,
        ...applied,
        at: { ...at, index: Math.max(first.index, at.index - 1) },
      }
      return
    }
    yield { kind: 'note', command, ...applied, at }
    note = applied.note
  }
}

/** How many commands were applied, and the note after them; null if none was. */
function outcomeOf(steps: Iterable<BundleStep>): { count: number; note: Note | null } {
  let count = 0
  let note: Note | null = null
  for (const step of steps) {
    if (step.result.kind !== 'applied') break
    count++
    note = step.note
  }
  return { count, note }
}
