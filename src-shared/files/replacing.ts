/** Builds the command that replaces a file, for the current file table. Not part of the replicated format. */
import type { DeviceId } from '../basics/ids.ts'
import { fileNameOf } from '../basics/paths.ts'
import { addLabel, freePathBeside, numberUntilFree } from './choosing.ts'
import type { ReplaceFile } from './command.ts'
import { type FileRecord, type FileTable, fileKey, type NamedFile, validatePath } from './file.ts'

export interface Replacement {
  /** With `at` and the hash it identifies the replacement. */
  readonly client: DeviceId
  readonly at: string
  readonly file: NamedFile
  /** The content that the writer started from. */
  readonly baseHash: string
}

/**
 * Whether the first of a name's pending replacements is done: the name has its content, or had it through this replacement or a later
 * one. One that found its content in place leaves no record, so after a crash only a later one shows that its turn is over.
 */
export function isFirstCarriedOut(table: FileTable, queue: readonly Replacement[]): boolean {
  const [first] = queue
  if (first === undefined) return false
  const present = table.get(fileKey(first.file))
  if (present?.hash === first.file.hash && present.state === 'active') return true
  const byTime = new Map(queue.map((each) => [each.at, each]))
  for (const { at, client, hash } of table.values()) {
    const queued = byTime.get(at)
    if (queued?.client === client && queued.file.hash === hash) return true
  }
  return false
}

/** Whether the table has the content that this command brought, under any name: a displaced record keeps its `client` and `at`. */
export function hasRecordOf(
  table: FileTable,
  { client, at, file }: Omit<Replacement, 'baseHash'>,
): boolean {
  for (const record of table.values()) {
    if (record.at === at && record.client === client && record.hash === file.hash) return true
  }
  return false
}

/** Content that the writer has not seen stays out of the trash, so that emptying it does not lose a concurrent replacement. */
export function replaceCommand(table: FileTable, replacement: Replacement): ReplaceFile {
  const { client, at, file, baseHash } = replacement
  const present = table.get(fileKey(file))
  const isConflict = present?.state === 'active' && present.hash !== baseHash
  const label = `${isConflict ? 'conflict' : 'replaced'} ${at.slice(0, 10)}`
  const path = pathBeside(file, label, (key) => table.has(key))
  const former = { path, state: isConflict ? 'active' : 'trashed' } as const
  return { kind: 'files.replace', client, at, file, base: present?.changedAt ?? 0, former }
}

/** Why another content of a file lies beside it. `imported`: it is what a repeated import has brought. */
export type CopyKind = 'conflict' | 'replaced' | 'imported'

/** Whether `copy` is a name under which `replaceCommand` keeps a concurrent content of the file at `path`. */
export function isConflictCopy(copy: string, path: string): boolean {
  return copyKindOf(copy, path) === 'conflict'
}

/** Null: `copy` is not the name of another content of the file at `path`. */
export function copyKindOf(copy: string, path: string): CopyKind | null {
  const [, start, label, kind, ending] =
    /^(.* \(((conflict|replaced|imported) \d{4}-\d\d-\d\d)\))(?:-\d+)?(\.[^./]+)?$/s.exec(copy) ??
    []
  if (label === undefined) return null
  const at = path.lastIndexOf('/') + 1
  const isCopy = `${start}${ending ?? ''}` === path.slice(0, at) + addLabel(path.slice(at), label)
  return isCopy ? (kind as CopyKind) : null
}

/** Whether this is a copy that a replacement or an import has left in the trash. */
export function isFormerContent({ state, path }: FileRecord): boolean {
  return state === 'trashed' && / \((?:replaced|imported) /.test(path)
}

/** For the path of such a copy: that of its file. Otherwise null. */
export function originalPathOf(copy: string): string | null {
  const path = copy.replace(/ \((?:replaced|imported) \d{4}-\d\d-\d\d\)(?:-\d+)?(?=\.[^./]+$)/, '')
  return path === copy ? null : path
}

/** A free path for another content of this file: in its folder, unless that makes the path too long. */
export function pathBeside(
  { source, path }: NamedFile,
  label: string,
  isTaken: (key: string) => boolean,
): string {
  const name = addLabel(fileNameOf(path), label)
  const isPathTaken = (tried: string): boolean => isTaken(fileKey({ source, path: tried }))
  const beside = freePathBeside(path, name, isPathTaken)
  return validatePath(beside) === null ? beside : numberUntilFree(name, isPathTaken)
}
