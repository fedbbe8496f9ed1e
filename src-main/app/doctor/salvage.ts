import { dataKindOf, dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { isMarked } from '../../core/attachments/data-notes/merge-marks.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import { salvageFiles } from '../../core/attachments/salvage-files.ts'
import { pendingUnder } from '../../core/data-dir/pending-edits.ts'
import { type ExportedNote, exportedNote } from '../../core/note-files/export-paths.ts'
import { salvageOldDirectory } from '../../features/upgrade/old-directory.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { withPendingCommands } from '../../logic/edits/shown-note.ts'
import { loadedNote, type NotesState } from '../../logic/replicated/state.ts'
import { isFirstRelease } from '../../network/identity/identity.ts'
import { contentIn, isSoundIn } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type ReadableNotes, readableNotes } from './readable-notes.ts'

export interface Salvaged {
  readonly notes: readonly ExportedNote[]
  /** The attachments, also pending ones; only those that match their hash are exported. */
  readonly files: ExportedFiles
}

/**
 * Reads what it can from a directory that no longer opens: a snapshot, the log after it, and the pending edits. The result is
 * meant to be imported into a new directory.
 */
export async function salvageNotes(disk: Disk): Promise<Salvaged> {
  const isOld = await isFirstRelease(disk).catch(() => false)
  const { state, pending } = await (isOld ? readOld(disk) : readableNotes(disk))
  const shownNotes = pending.flatMap(
    (each) => withPendingCommands(loadedNote(state, each.noteId) ?? null, each) ?? [],
  )
  const dataNotes = [...state.notes.values(), ...shownNotes].filter(
    ({ fields }) => dataKindOf(fields) !== null,
  )
  // The table keeps a converted file until its note is committed.
  const isConverted = (file: FileRecord): boolean =>
    dataKindOfPath(file.path) !== null && dataNotes.some(({ fields }) => isMarked(fields, file))
  return {
    notes: collectNotes(state, pending),
    files: {
      records: (await salvageFiles(disk, state.files)).filter((file) => !isConverted(file)),
      isHere: ({ hash }) => isSoundIn(disk, hash),
      stream: (file) => contentIn(disk, file),
    },
  }
}

async function readOld(disk: Disk): Promise<ReadableNotes> {
  const old = await salvageOldDirectory(disk)
  return { state: old.state, pending: pendingUnder('0', old) }
}

function collectNotes(state: NotesState, pendings: readonly PendingNote[]): ExportedNote[] {
  const pendingOf = new Map(pendings.map((pending) => [pending.noteId, pending]))
  const ids = new Set([...state.notes.keys(), ...pendingOf.keys()])
  return [...ids].flatMap(
    (id) => exportedNote(id, loadedNote(state, id) ?? null, pendingOf.get(id) ?? null) ?? [],
  )
}
