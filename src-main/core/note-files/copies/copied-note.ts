/** A note as a phone puts it into a zip. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { authoredCommands } from '../../../logic/edits/parcels/handover.ts'
import { unpackParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import {
  type NoteHistory,
  textAt,
  versionsOf,
} from '../../../storage/history-files/note-history.ts'
import { detailsOf } from '../../notes/diverged/details.ts'
import { chosenNote, type ExportedNote } from '../export-paths.ts'
import { marksIn } from './copy-marks.ts'
import { bareLineage, type Fingerprint, fingerprintOf, type Lineage } from './lineage.ts'

/** Of a note's older committed versions, and again of its unsent ones. */
export const fingerprintsMax = 16

/** The phone and its log are unknown if its storage is damaged. */
export type Saving = Pick<Lineage, 'savedAt'> & Partial<Pick<Lineage, 'phone' | 'log'>>

/** `history`: null without a committed note. The result is null if the note does not exist. */
export function copiedNote(
  id: NoteId,
  history: NoteHistory | null,
  pending: PendingNote | null,
  saving: Saving,
): ExportedNote | null {
  const note = history?.note ?? null
  const shown = chosenNote(id, note, pending)
  if (shown === null) return null
  const unsent = pending === null ? [] : authoredCommands(pending)
  const base = pending && unsent.length > 0 && pending.base > 0 ? pending.baseText : undefined
  // A damaged log may end before the version that the unsent edits were made on.
  const isBehind = base !== undefined && base !== note?.body
  const copy: Lineage = {
    ...bareLineage(textHash(shown.body), saving.savedAt),
    ...saving,
    ...(history !== null && !isBehind && positionOf(history)),
    unsent: Object.fromEntries(unsent.map(({ client, at }) => [client, at])),
    versions: [
      ...sealedVersions(pending),
      ...(isBehind ? [fingerprintOf(base, '')] : []),
      ...(history === null ? [] : committedVersions(history)),
    ],
    ...(base !== undefined && { before: note === null ? {} : detailsOf(note) }),
  }
  return { ...shown, copy, ...(base !== undefined && { base }) }
}

function positionOf({ note }: NoteHistory): Partial<Lineage> {
  const seen = Object.entries(note.seqs).map(([client, { seq, at }]) => [client, { seq, at }])
  return {
    index: note.index,
    chain: note.chain,
    seen: Object.fromEntries(seen),
    holds: marksIn(note.fields).map(({ savedAt }) => savedAt),
  }
}

/** The host may have got the first of these, and its answer was lost. */
function sealedVersions(pending: PendingNote | null): Fingerprint[] {
  const versions: Fingerprint[] = []
  for (const { parcel, after } of pending?.carried ? unpackParcels(pending.carried) : []) {
    if (versions.length === fingerprintsMax) break
    if (raisesRev(parcel.command)) versions.unshift(fingerprintOf(after, parcel.command.at))
  }
  return versions
}

/** The newest, and those that lasted longest, since an export or a vault most likely has one of them. */
function committedVersions(history: NoteHistory): Fingerprint[] {
  const { note, known } = history
  const timeOf = (rev: number): string => known.get(rev)?.version.at ?? ''
  const lasting = versionsOf(history)
    .filter(({ rev }) => rev > 1)
    .map(({ rev, at }) => ({
      rev: rev - 1,
      ms: Date.parse(at) - (Date.parse(timeOf(rev - 1)) || 0),
    }))
    .sort((a, b) => b.ms - a.ms)
    .slice(0, fingerprintsMax)
    .sort((a, b) => b.rev - a.rev)
  return [note, ...lasting].flatMap(({ rev }) => {
    const text = textAt(history, rev)
    return text === null ? [] : fingerprintOf(text, timeOf(rev))
  })
}
