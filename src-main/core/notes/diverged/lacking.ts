/** Which of our edits of a note another log lacks [E51]. A join, a phone's move, its fork and overwritten entries all ask here. */
import { countsOf } from '../../../../src-shared/basics/collections.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import { versionsOf } from '../../../storage/history-files/note-history.ts'
import type { NoteSide } from './note-side.ts'

interface Committed {
  /** Null: this log has no such note, or it is not at hand. */
  readonly side: NoteSide | null
  /** Both logs have the note's commands up to this index of this log. */
  readonly since?: number
}

export interface OurEdits extends Committed {
  /** The commands that follow the committed ones. */
  readonly pending?: readonly NoteCommand[]
}

export interface TheirEdits extends Committed {
  /** Whether they have a pending command of ours without showing it. A history lacks what changed nothing, and a join replays no tags. */
  hasTaken?(command: NoteCommand): boolean
}

export interface Lacking {
  /** The commands of our history that they lack, oldest first. */
  readonly committed: readonly NoteCommand[]
  readonly pending: ReadonlySet<NoteCommand>
  /** Our revisions whose own change they show. These include the recent ones that our history lacks. */
  readonly hadRevs: ReadonlySet<number>
}

export function lacking(ours: OurEdits, theirs: TheirEdits): Lacking {
  const unmatched = countsOf(shownStamps(theirs))
  const take = (stamp: string): boolean => {
    const count = unmatched.get(stamp) ?? 0
    unmatched.set(stamp, count - 1)
    return count > 0
  }
  const had = editsOf(ours.side).filter(({ stamp }) => take(stamp))
  const hadIndexes = new Set(had.map(({ index }) => index))
  const { side, since = 0, pending = [] } = ours
  const steps = side?.steps.filter(({ index }) => index > since && !hadIndexes.has(index)) ?? []
  return {
    committed: steps.map(({ command }) => command),
    pending: new Set(pending.filter((each) => !take(stampOf(each)) && !theirs.hasTaken?.(each))),
    hadRevs: new Set(had.flatMap(({ rev }) => rev ?? [])),
  }
}

function shownStamps({ side, since = 0 }: TheirEdits): readonly string[] {
  const stamps = editsOf(side).flatMap(({ index, stamp }) => (index > since ? stamp : []))
  // Without its history, a note knows only its recent changes and the time of its creation.
  const lacksCreation = side !== null && since === 0 && !side.history.known.has(1)
  return lacksCreation ? [...stamps, side.note.createdAt] : stamps
}

interface Edit {
  readonly index: number
  readonly stamp: string
  /** Only a version has one. */
  readonly rev?: number
}

/** The versions, and then the other commands, each oldest first. */
function editsOf(side: NoteSide | null): readonly Edit[] {
  if (side === null) return []
  const versions = versionsOf(side.history).map(({ index, at, rev }) => ({ index, stamp: at, rev }))
  const others = side.steps.flatMap(({ index, command }) =>
    raisesRev(command) ? [] : { index, stamp: stampOf(command) },
  )
  return [...versions.toReversed(), ...others]
}

/** An edit keeps its time in another log, but not its author or seq. And both logs may have used one seq. */
function stampOf(command: NoteCommand): string {
  const { kind, at } = command
  if (raisesRev(command)) return at
  return kind === 'note.set' ? `${kind} ${at} ${command.field} ${command.value}` : `${kind} ${at}`
}
