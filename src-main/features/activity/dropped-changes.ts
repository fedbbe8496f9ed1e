/** Reports a dropped change of an attachment. The log holds no names, so it keeps a digest of the path, and looks that up when it is shown. */
import { createHash } from 'node:crypto'
import { addressOf, type FileTable } from '../../../src-shared/files/file.ts'
import type { DroppedChange } from '../../core/attachments/changes/change.ts'
import type { Occurrence } from './event-list.ts'

const kinds = {
  name: 'file-name-taken',
  rename: 'file-not-renamed',
  trash: 'file-not-trashed',
  restore: 'file-not-restored',
} as const

export function occurrenceOf({ action, reason, key }: DroppedChange): Occurrence {
  return { kind: kinds[action], reason, fileId: fileIdOf(key) }
}

/** The addresses of the files that are not deleted permanently, by their `fileId`. */
export function pathsByFileId(files: FileTable): ReadonlyMap<string, string> {
  const kept = [...files].filter(([, { state }]) => state !== 'purged')
  return new Map(kept.map(([key, file]) => [fileIdOf(key), addressOf(file)]))
}

function fileIdOf(key: string): string {
  return createHash('sha256').update(key).digest('hex').slice(0, 16)
}
