/** Reports the content that a replacement has displaced without having seen it. */
import { type FileRecord, type FileTable, fileKey } from '../../../src-shared/files/file.ts'
import { isConflictCopy } from '../../../src-shared/files/replacing.ts'
import { occurrenceOf } from './dropped-changes.ts'
import type { Occurrence } from './event-list.ts'

/** The copies that replacements have left after `index`, as long as neither the copy nor its file has changed again. */
export function conflictCopiesSince(files: FileTable, index: number): readonly FileRecord[] {
  const changed = [...files.values()].filter(
    ({ state, changedAt }) => state === 'active' && changedAt > index,
  )
  // One command changes both. If it has added both, as an import may, they have the same date.
  const isDisplacedBy = (copy: FileRecord, file: FileRecord): boolean =>
    file.changedAt === copy.changedAt && file.at !== copy.at && isConflictCopy(copy.path, file.path)
  return changed
    .filter(({ path }) => path.includes(' (conflict '))
    .filter((copy) => changed.some((file) => isDisplacedBy(copy, file)))
}

export function occurrenceOfCopy(copy: FileRecord): Occurrence {
  return occurrenceOf({ action: 'name', reason: 'file-changed', key: fileKey(copy) })
}

export function reportsCopy({ kind, reason }: Occurrence): boolean {
  return kind === 'file-name-taken' && reason === 'file-changed'
}
