/**
 * A parcel is merged again whenever the committed text changes, and merging a merge's result can give text that no user wrote. So
 * commands that hold such a result are sealed as they were written, with the text that they were typed on [D12].
 */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { areEqual } from '../../../../src-shared/notes/replicated/splice.ts'
import { type EarlierMerge, knownInputs, type Part } from '../earlier-merge.ts'

export interface Written {
  /** The text that the commands were typed on. */
  readonly start: string
  /** The committed revision with that text; null if none is known. */
  readonly rev: number | null
  readonly commands: readonly NoteCommand[]
}

/** The commands before their merge. Null: they were not merged, or the result was edited since. */
export function asWritten(
  commands: readonly NoteCommand[],
  merges: readonly EarlierMerge[] = [],
): Written | null {
  const edits = commands.filter((each) => each.kind === 'note.change')
  const inputs = knownInputs(edits, merges)
  if (inputs === null) return null
  const { start, parts, isRemainder } = inputs
  const { origin, written } = parts[0] as Part
  const isOnOrigin = !isRemainder && origin?.edit != null && areEqual(origin.edit, written)
  let at = 0
  const unmerged = commands.map((command): NoteCommand => {
    if (command.kind !== 'note.change') return command
    const { receipt: conflict, ...plain } = command
    // The parcels' merge finds this merge's conflict again, if it still exists.
    const isFoundAgain = !isRemainder && conflict?.base === origin?.base
    return { ...(isFoundAgain ? plain : command), changes: (parts[at++] as Part).written }
  })
  return { start, rev: isOnOrigin ? origin.base : null, commands: unmerged }
}
