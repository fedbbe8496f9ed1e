/** The edit that takes a record's changes back [AS2], at most once [AS3]. */

import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { type UndoResult, undoResults } from '../../../src-shared/ipc/assistants.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { withMetadataEdits, withTrashRecord } from '../../core/notes/writes/metadata-edit.ts'
import { type Edit, type Edited, offloadEdit } from '../../core/notes/writes/planned-edit.ts'
import { pushRestoration } from '../../core/notes/writes/restoring.ts'
import { isStepMade, withRecords } from '../../core/notes/writes/rewrites.ts'
import { noSuchNote } from '../../core/requests/errors.ts'
import {
  aspectsBetween,
  type Content,
  contentIn,
  revertContent,
  withContent,
} from '../../core/undoing/contents.ts'
import type { RevertedText, revertInTurn } from '../../core/undoing/reverted-texts.ts'
import {
  type Document,
  dataKindOfDocument,
  requireMerge,
  rewritesOf,
} from '../../logic/edits/document.ts'
import { conflictWithoutSides, revAfter } from '../../logic/edits/queue.ts'
import { followRewrites } from '../../logic/edits/rewrites/follow.ts'
import { stepRecord } from '../../logic/edits/rewrites/records.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import { followRenames, mayBeRenamed, type PlacedRename } from './later-renames.ts'
import { type NoteRecord, runsOf, type Step, withoutUnmade } from './note-record.ts'
import { hasConflictSince, overwrittenFields } from './unseen-edits.ts'

interface UndoOptions {
  readonly offload: Offload
  readonly revert: typeof revertInTurn
  /** The connection's other notes stay as they are. */
  readonly isAlone: boolean
  /** The note's; needed only if the record sets a field, or there are `renames`. */
  readonly history: readonly HistoryFrame[]
  /** Of notebooks and tags, in the order in which they take effect. */
  readonly renames: readonly PlacedRename[]
  report(result: UndoResult): void
}

/** Null: the changes stand. After a kill, only the note may know of the undo. */
export function earlierUndo(record: NoteRecord, document: Document): UndoResult | null {
  return (
    record.undo ?? undoResults.find((each) => isStepMade(document, markOf(record, each))) ?? null
  )
}

export function undoEdit(record: NoteRecord, options: UndoOptions): Edit {
  const undo = firstUndo(record, options)
  return (document, at) => {
    const earlier = earlierUndo(record, document)
    if (earlier === null) return undo(document, at)
    options.report(earlier)
    return ok(document)
  }
}

function firstUndo(stored: NoteRecord, options: UndoOptions): Edit {
  const { offload, revert, isAlone, history, renames, report } = options
  const { record, doubtful } = followRenames(stored, renames, history)
  return offloadEdit(offload, (planned) => {
    const shown = contentIn(planned)
    if (shown === null) return fail(noSuchNote)
    const runs = runsOf(withoutUnmade(record, shown))
    const finish = (document: Document, reverted: RevertedText, at: string): Edited => {
      const now = contentIn(document)
      if (now === null) return fail(noSuchNote)
      const content = {
        ...withoutRuns(now, runs, reverted),
        ...overwrittenFields(record, document, history),
      }
      const created = record.isCreated ? runs[0]?.after : undefined
      const hasConflict =
        reverted.hasConflict ||
        hasConflictSince(record, document) ||
        mayBeRenamed(runs, now, doubtful)
      const result = hasConflict ? 'conflict' : resultOf(document, content, created)
      const target = { ...content, trashed: content.trashed || result === 'trashed' }
      report(result)
      const edited = withText(document, target, reverted, at)
      const set = edited.ok ? withContent(document, edited.value, now, target, at, isAlone) : edited
      if (!set.ok) return set
      const trashing = target.trashed ? withTrashRecord(set.value, { kind: 'trash' }, false) : []
      const placed = withMetadataEdits(set.value, trashing, at)
      return placed.ok
        ? withRecords(placed.value, [stepRecord(markOf(record, result))], at)
        : placed
    }
    const args: Parameters<typeof revertInTurn> = [
      textChangesOf(runs),
      shown.text,
      rewritesOf(planned),
      dataKindOfDocument(planned),
    ]
    return ok({ work: revert, args, length: lengthOf(runs) + shown.text.length, finish })
  })
}

export function textChangesOf(runs: readonly Step[]): Parameters<typeof revertInTurn>[0] {
  return runs.map(({ before, after }) => ({ before: before.text, after: after.text }))
}

export function lengthOf(runs: readonly Step[]): number {
  return runs.reduce((sum, { before }) => sum + before.text.length, 0)
}

export function withoutRuns(
  now: Content,
  runs: readonly Step[],
  { changes }: RevertedText,
): Content {
  const content = runs.reduceRight(
    (later, { before, after }) => revertContent(later, before, after),
    now,
  )
  return { ...content, text: splice(now.text, changes) }
}

/** A link that Quire has repaired in a new note is nobody's edit. */
function resultOf(document: Document, content: Content, created: Content | undefined): UndoResult {
  if (created === undefined) return 'undone'
  const [text] = followRewrites(
    [created.text, content.text, ''],
    rewritesOf(document),
    dataKindOfDocument(document),
  )
  return content.trashed || aspectsBetween({ ...created, text }, content).length === 0
    ? 'trashed'
    : 'kept'
}

function withText(
  document: Document,
  target: Content,
  { changes, hasConflict }: RevertedText,
  at: string,
): Edited {
  // It leaves Trash first, or other devices would report an edit there.
  const leaving = target.trashed ? [] : withTrashRecord(document, { kind: 'restore' }, true)
  const outside = withMetadataEdits(document, leaving, at)
  if (!outside.ok) return outside
  const merged = hasConflict ? conflictWithoutSides(revAfter(document.pending)) : undefined
  const edited = pushRestoration(outside.value, { changes, merged }, at)
  return edited.ok ? ok(requireMerge(edited.value)) : edited
}

function markOf({ token }: NoteRecord, result: UndoResult): string {
  return `${token} ${result}`
}
