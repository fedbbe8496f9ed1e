/**
 * Finds the canvases and view specs that may have been attachments at a past moment, and became notes only when the group was updated [H16].
 * By the log alone they would look newer than the moment, and restoring would trash them. The table of attachments keeps no past, so
 * this goes by whether the group could have such notes then. In doubt a note counts, because restoring then leaves it alone.
 */

import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { MemberEntry } from '../../../../src-shared/members/member.ts'
import { hasMarks } from '../../../core/attachments/data-notes/merge-marks.ts'
import type { NoteState } from '../../../core/notes/reading/note-state.ts'
import type { Stamps } from './moments.ts'

interface Course extends Pick<Stamps, 'id' | 'source' | 'indexes' | 'times'> {
  readonly latest: Pick<NoteState, 'fields' | 'origin' | 'createdAt'>
}

/** A group that converts canvases does so within this time of their addition, in ms. */
export const conversionDelayMsMax = 60_000

/** `position` is the moment's log index. */
export function convertedNotes(
  notes: readonly Course[],
  position: number,
  members: Iterable<Pick<MemberEntry, 'addedAt' | 'changedAt'>>,
): ReadonlySet<NoteId> {
  const isData = ({ latest }: Course): boolean => dataKindOf(latest.fields) !== null
  const isOlder = ({ indexes }: Course): boolean => (indexes[0] ?? 0) <= position
  const older = notes.filter(isOlder)
  if (older.some(isData)) return new Set()
  // A member announces its update in its record. That is no change of a note, so it may lie between the last one and `position`.
  const lastChange = older.reduce(
    (last, { indexes }) => Math.max(last, indexes.findLast((index) => index <= position) ?? 0),
    0,
  )
  const then = [...members].filter(({ addedAt }) => addedAt <= position)
  const hasUpdated = then.length === 0 || then.some(({ changedAt }) => changedAt > lastChange)
  // A canvas is as new as the import that brought it.
  const newImports = new Set(
    notes.filter((note) => note.source && !isData(note)).map(({ source }) => source),
  )
  for (const { source } of older) newImports.delete(source)
  const isConverted = ({ latest }: Course): boolean =>
    latest.origin !== null && hasMarks(latest.fields)
  const found = notes.filter(
    (note) => isData(note) && isConverted(note) && !newImports.has(note.source),
  )
  // The conversion can also begin without an announcement, while an old member is away. A note has the date of its file.
  const hasWaited = ({ latest, times }: Course): boolean =>
    (times[0] ?? 0) - Date.parse(latest.createdAt) > conversionDelayMsMax
  return new Set(hasUpdated || found.some(hasWaited) ? found.map(({ id }) => id) : [])
}
