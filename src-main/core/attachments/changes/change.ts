/** What a pending rename, trashing or restoring of an attachment is, and how the files look with such changes on top. Pure. */
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'

export type FileAction =
  { readonly kind: 'rename'; readonly to: string } | { readonly kind: 'trash' | 'restore' }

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
  /** `name`: the name of a new file, which was added under another. With `file-changed`: that of a content which another has displaced. */
  readonly action: FileAction['kind'] | 'name'
  readonly reason: 'name-taken' | 'file-changed' | 'file-deleted'
  /** The `fileKey` of the file as it is now. */
  readonly key: string
}

export interface FilesByKey {
  /** Finds a file by its key, or by that of a former path. */
  at(key: string): FileRecord | null
}

/** The file that the change means. */
export function subjectOf(
  { source, paths, hashes }: FileChange,
  files: FilesByKey,
): FileRecord | null {
  const found = paths.flatMap((path) => files.at(fileKey({ source, path })) ?? [])
  return found.find((file) => file.source === source && hashes.includes(file.hash)) ?? null
}

/** The keys of all paths that the change reads or takes. Changes that share none may be committed in any order. */
export function keysOf({ source, paths, action }: FileChange): readonly string[] {
  const all = action.kind === 'rename' ? [...paths, action.to] : paths
  return all.map((path) => fileKey({ source, path }))
}

/** Files with changes on top. Applying one takes the same time however many files and earlier changes there are. */
export class ChangedFiles {
  readonly #unchangedAt: FilesByKey['at']
  /** Each changed file as it is shown, by its *first key*: the one that it has without the changes. */
  readonly shown = new Map<string, FileRecord>()
  /** When each changed file's first change was made, by its first key. */
  readonly since = new Map<string, string>()
  /** For each change whose file was found: that file's first key. */
  readonly subjects = new Map<FileChange, string>()
  /** Every key that a change has looked up. What happens to other files leaves the result as it is. */
  readonly keysRead = new Set<string>()
  /** For each key that a change has given to a file: the first key of the file that got it last. */
  readonly #firstKeys = new Map<string, string>()

  constructor(unchangedAt: FilesByKey['at'], changes: readonly FileChange[]) {
    this.#unchangedAt = unchangedAt
    for (const change of changes) this.apply(change)
  }

  /** The file that has or had this key, whether it is changed or not. */
  at(key: string): FileRecord | null {
    const first = this.#firstKeys.get(key)
    if (first !== undefined) return this.shown.get(first) ?? null
    const file = this.#unchangedAt(key)
    return file && (this.shown.get(fileKey(file)) ?? file)
  }

  /** It leaves out a change that would be dropped, and one of a file that has become a note. */
  apply(change: FileChange): void {
    for (const key of keysOf(change)) this.keysRead.add(key)
    const file = subjectOf(change, this)
    if (file === null || file.note !== undefined) return
    const first = fileKey(file.beforeChanges ?? file)
    this.subjects.set(change, first)
    const after = withAction(file, change.action)
    if (after === null || otherFileAt(this, file, after.path) !== null) return
    this.#firstKeys.set(fileKey(after), first)
    this.shown.set(first, after)
    if (!this.since.has(first)) this.since.set(first, change.at)
  }
}

/** The file that is in the way if `file` gets this path. A former path of another file counts as free. */
export function otherFileAt(files: FilesByKey, file: FileRecord, path: string): FileRecord | null {
  const key = fileKey({ source: file.source, path })
  const other = key === fileKey(file) ? null : files.at(key)
  return other !== null && fileKey(other) === key ? other : null
}

/** Null: a deleted file is not renamed, because that would restore it. */
function withAction(file: FileRecord, action: FileAction): FileRecord | null {
  const beforeChanges = file.beforeChanges ?? file
  if (action.kind !== 'rename')
    return { ...file, beforeChanges, state: action.kind === 'trash' ? 'trashed' : 'active' }
  if (file.state === 'trashed') return null
  const renamed = { ...file, beforeChanges, path: action.to }
  const formerPaths = [...(file.formerPaths ?? []), file.path].filter(
    (path) => fileKey({ ...file, path }) !== fileKey(renamed),
  )
  const hasOwnPlace = formerPaths.some((path) => folderOf(path) !== folderOf(renamed.path))
  return { ...renamed, formerPaths, hasOwnPlace }
}
