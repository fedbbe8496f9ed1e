/** A backup holds a pending replacement as `NAME (saved DATE).EXT`. This makes it a replacement again. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { pathBeside } from '../../../src-shared/files/replacing.ts'
import { placeholderMetadata } from '../../core/attachments/bring-files.ts'
import { formerContents } from '../../core/attachments/data-notes/file-versions.ts'
import type { BasedFile } from '../../core/attachments/merged-contents.ts'
import type { OpenedBackup } from './read.ts'

export interface SavedFile {
  /** What the first save started from. */
  readonly base: FileRecord
  /** Oldest first, under the file's own path. Each continues the one before. */
  readonly saves: NamedFile[]
}

export interface PendingFiles {
  readonly additions: readonly NamedFile[]
  /** The canvases and view specs, by `fileKey`. They are found by the names of their copies, which is all that older backups have. */
  readonly saved: ReadonlyMap<string, SavedFile>
  /** The new contents of all other attachments, oldest first for each name. */
  readonly replacements: readonly BasedFile[]
}

/** A copy without its bytes stays an addition, so that it replaces nothing. */
export function splitPendingFiles(
  { state, pendingFiles, manifest }: OpenedBackup,
  damaged: ReadonlySet<string> = new Set(),
): PendingFiles {
  const additions: NamedFile[] = []
  const saved = new Map<string, SavedFile>()
  const replacements: BasedFile[] = []
  const isHeld = (copy: NamedFile): boolean =>
    !damaged.has(copy.hash) && manifest.files.some(({ hash }) => hash === copy.hash)
  const files = [
    ...pendingFiles.map((file) => ({ ...file, ...placeholderMetadata })),
    ...state.files.values(),
  ].filter(({ path }) => dataKindOfPath(path) !== null)
  for (const { replaces, ...copy } of pendingFiles) {
    if (replaces !== undefined && dataKindOfPath(replaces.path) === null && isHeld(copy)) {
      replacements.push({ file: { ...copy, path: replaces.path }, baseHash: replaces.baseHash })
      continue
    }
    const [, start, date, ending] =
      /^(.* \(saved (\d{4}-\d\d-\d\d)\))(?:-\d+)?(\.\w+)$/s.exec(copy.path) ?? []
    const isOriginal = (file: NamedFile): boolean =>
      file.source === copy.source &&
      pathBeside(file, `saved ${date}`, () => false) === `${start}${ending}`
    const original = date === undefined ? undefined : files.find(isOriginal)
    if (date === undefined || original === undefined || !isHeld(copy)) {
      additions.push(copy)
      continue
    }
    const file = saved.get(fileKey(original)) ?? { base: baseOn(date, original, files), saves: [] }
    file.saves.push({ ...copy, path: original.path })
    saved.set(fileKey(original), file)
  }
  return { additions, saved, replacements }
}

/** Each save with the content that it continues. */
export function replacementsOf({ base, saves }: SavedFile): readonly BasedFile[] {
  return saves.map((file, position) => ({ file, baseHash: (saves[position - 1] ?? base).hash }))
}

/** Older backups do not name the base. It cannot be a content that was written on a later day than the save. */
function baseOn(date: string, file: FileRecord, all: readonly FileRecord[]): FileRecord {
  const contents = [...formerContents({ records: () => all }, file), file]
  return contents.findLast(({ at }) => at.slice(0, date.length) <= date) ?? file
}
