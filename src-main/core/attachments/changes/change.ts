/** What a pending rename, trashing or restoring of an attachment is, and how the files look with such changes on top. Pure. */
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'

export type FileAction =
  | { readonly kind: 'rename'; readonly to: string }
  | { readonly kind: 'trash' | 'restore' }

export interface FileChange {
  /** ISO 8601 UTC. No two changes of a device have the same. */
  readonly at: string
  readonly source: string
  /** Where to look for the file: the path that the user saw, then the one before all pending changes, in case a rename is dropped. */
  readonly paths: readonly string[]
  /** The content that the user saw, and one that this device has given the file since. */
  readonly hashes: readonly string[]
  readonly action: FileAction
  /** The log index by which it was committed or dropped. */
  readonly doneAt?: number | undefined
}

/** A change that the group could not take any more. */
export interface DroppedChange {
  /** `name`: the name of a new file, which was added under another. */
  readonly action: FileAction['kind'] | 'name'
  readonly reason: 'name-taken' | 'file-changed' | 'file-deleted'
  /** The `fileKey` of the file as it is now. */
  readonly key: string
}

export interface ChangedFiles {
  /** Each changed file as it is shown, by the `fileKey` that it has without the changes. */
  readonly shown: ReadonlyMap<string, FileRecord>
  /** The same records, by the keys of their new and their former paths. */
  readonly byKey: ReadonlyMap<string, FileRecord>
  /** For each change whose file was found: that file's key in `shown`. */
  readonly subjects: ReadonlyMap<FileChange, string>
}

export const noChangedFiles: ChangedFiles = {
  shown: new Map(),
  byKey: new Map(),
  subjects: new Map(),
}

/** The file that the change means. `at` finds a file by its key, or by that of a former path. */
export function subjectOf(
  { source, paths, hashes }: FileChange,
  at: (key: string) => FileRecord | null,
): FileRecord | null {
  const found = paths.flatMap((path) => at(fileKey({ source, path })) ?? [])
  return found.find((file) => file.source === source && hashes.includes(file.hash)) ?? null
}

/** The keys of all paths that the change reads or takes. Changes that share none may be committed in any order. */
export function keysOf({ source, paths, action }: FileChange): readonly string[] {
  const all = action.kind === 'rename' ? [...paths, action.to] : paths
  return all.map((path) => fileKey({ source, path }))
}

/** Applies the changes in order. It leaves out those that would be dropped, and those of a file that has become a note. */
export function applyChanges(
  records: Iterable<FileRecord>,
  changes: readonly FileChange[],
): ChangedFiles {
  const present = new Map<string, FileRecord>()
  /** For the key of a former path: the key that its file has without the changes. */
  const former = new Map<string, string>()
  const shown = new Map<string, FileRecord>()
  const subjects = new Map<FileChange, string>()
  for (const file of records) {
    present.set(fileKey(file), file)
    for (const path of file.formerPaths ?? []) former.set(fileKey({ ...file, path }), fileKey(file))
  }
  const at = (key: string): FileRecord | null => {
    const first = former.get(key) ?? ''
    return present.get(key) ?? shown.get(first) ?? present.get(first) ?? null
  }
  for (const change of changes) {
    const file = subjectOf(change, at)
    if (file === null || file.note !== undefined) continue
    const first = fileKey(file.beforeChanges ?? file)
    subjects.set(change, first)
    const after = withAction(file, change.action)
    if (after === null || (present.get(fileKey(after)) ?? file) !== file) continue
    present.delete(fileKey(file))
    present.set(fileKey(after), after)
    former.set(fileKey(file), first)
    shown.set(first, after)
  }
  const byKey = new Map<string, FileRecord>()
  for (const file of shown.values()) {
    for (const path of [file.path, ...(file.formerPaths ?? [])]) {
      const key = fileKey({ ...file, path })
      if (at(key) === file) byKey.set(key, file)
    }
  }
  return { shown, byKey, subjects }
}

/** Null: a deleted file is not renamed, because that would restore it. */
function withAction(file: FileRecord, action: FileAction): FileRecord | null {
  const beforeChanges = file.beforeChanges ?? file
  if (action.kind !== 'rename')
    return { ...file, beforeChanges, state: action.kind === 'trash' ? 'trashed' : 'active' }
  if (file.state === 'trashed') return null
  const moved = { ...file, beforeChanges, path: action.to }
  const formerPaths = [...(file.formerPaths ?? []), file.path].filter(
    (path) => fileKey({ ...file, path }) !== fileKey(moved),
  )
  const hasOwnPlace = formerPaths.some((path) => folderOf(path) !== folderOf(moved.path))
  return { ...moved, formerPaths, hasOwnPlace }
}
