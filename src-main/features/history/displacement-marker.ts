/** Notices that a merge has displaced an unreviewed conflict record, and sets the field for that (logic/edits/displaced-conflicts.ts). */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import {
  conflictRecordLengthMax,
  conflictRecordsLengthMax,
  conflictRecordsMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { ConflictRecord, Note } from '../../../src-shared/notes/replicated/note.ts'
import { weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import { settingEdit, withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { displacedIn, displacedSetting } from '../../logic/edits/displaced-conflicts.ts'
import { shownNoteOf } from '../../logic/edits/document.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import type { HistoryView } from './history-view.ts'

type NoteRecords = Pick<Note, 'id' | 'conflicts'>

export interface DisplacementPorts {
  notes(): Iterable<NoteRecords>
  readonly historyView: Pick<HistoryView, 'whole'>
  writes(): Pick<Writes, 'change'>
  readonly log: Log
}

/**
 * It goes by the history, so a crash right after the merge loses nothing. Every member checks, because the device that merged may be a
 * phone, or of an older release. They all set the same value.
 */
export class DisplacementMarker {
  readonly #ports: DisplacementPorts
  #queue: Promise<void> = Promise.resolve()
  /** The newest record of each note that was checked. */
  readonly #checked = new WeakSet<ConflictRecord>()

  constructor(ports: DisplacementPorts) {
    this.#ports = ports
  }

  /** Call at the start, and after a snapshot. */
  checkAll(): void {
    for (const note of this.#ports.notes()) this.check(note)
  }

  /** Call when the note has changed. Returns at once. */
  check(note: NoteRecords | undefined): void {
    const newest = note?.conflicts.at(-1)
    if (note === undefined || newest === undefined || this.#checked.has(newest)) return
    this.#checked.add(newest)
    if (!isFull(note.conflicts)) return
    this.#queue = this.#queue
      .then(() => this.#mark(note.id))
      .catch((error: unknown) => {
        this.#ports.log.warn(`app: cannot list a displaced conflict: ${String(error)}`)
      })
  }

  async #mark(id: NoteId): Promise<void> {
    const history = await this.#ports.historyView.whole(id)
    const revs = history === null ? [] : displacedRevs(history)
    if (revs.length > 0) await this.#ports.writes().change(id, marking(revs), { ms: 0 })
  }
}

/** Whether an older record may have had no room beside these. */
function isFull(records: readonly ConflictRecord[]): boolean {
  const length = records.reduce(
    (sum, each) => sum + (each.kind === 'text' && each.changes ? weightOf(each.changes) : 0),
    0,
  )
  return (
    records.length === conflictRecordsMax ||
    length + conflictRecordLengthMax > conflictRecordsLengthMax
  )
}

function displacedRevs({ note, pastRecords = [] }: NoteHistory): readonly number[] {
  const isGone = (index: number) => !note.conflicts.some((each) => each.index === index)
  return pastRecords.flatMap(({ record, isReviewed }) =>
    !isReviewed && isGone(record.index) ? record.rev : [],
  )
}

function marking(revs: readonly number[]): Edit {
  return (document, at) => {
    const known = displacedIn(shownNoteOf(document)?.fields ?? {})
    const unknown = revs.filter((rev) => rev > (known?.last ?? 0))
    const [first] = unknown
    if (first === undefined) return ok(document)
    const displaced = { first: known?.first || first, last: unknown.at(-1) as number }
    return withMetadataEdits(document, [settingEdit(displacedSetting(displaced))], at)
  }
}
