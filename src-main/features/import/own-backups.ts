/** Quire's own backups are restored, and never imported ([I50]). */
import { folderOf } from '../../../src-shared/basics/paths.ts'
import { findBackupFiles, restoreInstead } from '../../../src-shared/notes/backup-files.ts'
import { type RejectedFile, rejectedFile } from '../../core/note-files/reading/report-lines.ts'
import { ImportRejectedError } from './containers/listing.ts'
import type { InputEntry } from './importer.ts'

/** The other entries, and a line for each backup. Rejects an export that has nothing else to import. */
export function withoutBackups(entries: readonly InputEntry[]): {
  readonly rest: readonly InputEntry[]
  readonly lines: readonly RejectedFile[]
} {
  const { manifests, files, areAlone } = findBackupFiles(entries.map(({ path }) => path))
  if (areAlone) throw new ImportRejectedError('malformed', restoreInstead)
  return {
    rest: entries.filter(({ path }) => !files.has(path)),
    lines: [...manifests].map((path) => rejectedFile(folderOf(path) || path, restoreInstead)),
  }
}
