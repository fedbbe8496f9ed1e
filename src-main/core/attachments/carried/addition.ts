/**
 * An addition is the pending name of a new attachment that its author has shared with peers, so that any of them can propose it. They do
 * not coordinate: each decides from the file table alone whether to propose it, and under which name [P6].
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import {
  addHashSuffix,
  freePathBeside,
  portableFileName,
} from '../../../../src-shared/files/choosing.ts'
import {
  type FileRecord,
  type FileTable,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { aliasOf } from '../../../logic/edits/parcels/slots.ts'

/** One file of a `files.add`. It never changes. */
export interface Addition {
  /** `client` and `at` are those of the author's command, whoever proposes it. They identify the addition in the table. */
  readonly client: DeviceId
  readonly at: string
  /** The author's applied index when it first shared the addition. The group did not have the file then. */
  readonly base: number
  readonly file: NamedFile
}

export function idOf({ client, at, file }: Omit<Addition, 'base'>): string {
  return `${client} ${at} ${file.hash} ${fileKey(file)}`
}

/** For one state of the table, returns the name under which an addition must be proposed, or null if it needs no proposal any more. */
export function proposedNamesIn(table: FileTable): (addition: Addition) => NamedFile | null {
  let byHash: Map<string, FileRecord[]> | undefined
  return (addition) => {
    const { file, base } = addition
    const record = table.get(fileKey(file))
    if (record === undefined) return file
    if (provesCommitted(record, addition)) return null
    if (record.state === 'purged' && record.changedAt <= base) return file
    // Another content has or had the name. The addition is still done if its content is elsewhere in the table: it was replaced or renamed
    // since, or committed under its fallback name.
    byHash ??= groupByHash(table)
    const isActiveSinceBase = (each: FileRecord) => each.state === 'active' && each.changedAt > base
    if (byHash.get(file.hash)?.some((each) => isFrom(each, addition) || isActiveSinceBase(each)))
      return null
    if (record.state === 'purged') return file
    const fallback = fallbackNameOf(file, (tried) => {
      const other = table.get(fileKey(tried))
      return other !== undefined && other.state !== 'purged' && other.hash !== file.hash
    })
    const atFallback = table.get(fileKey(fallback))
    return atFallback !== undefined && provesCommitted(atFallback, addition) ? null : fallback
  }
}

/** The fallback name for a file whose name is taken. It includes part of the hash, so that it cannot collide in turn. */
export function fallbackNameOf(file: NamedFile, isTaken: (tried: NamedFile) => boolean): NamedFile {
  const freePath = (beside: string, name: string): string =>
    freePathBeside(beside, addHashSuffix(name, file.hash), (path) => isTaken({ ...file, path }))
  const name = fileNameOf(file.path)
  const path = freePath(file.path, name)
  if (validatePath(path) === null) return { ...file, path }
  return { ...file, path: freePath('', portableFileName(name)) }
}

/** Whether the record shows that the addition is done: it has this content, or had it until a purge that the author did not know of. */
function provesCommitted(record: FileRecord, addition: Addition): boolean {
  if (record.hash !== addition.file.hash) return false
  return record.state !== 'purged' || record.changedAt > addition.base || isFrom(record, addition)
}

/** The additions of a removed device are proposed under its alias. */
function isFrom(record: FileRecord, { client, at }: Addition): boolean {
  return record.at === at && (record.client === client || record.client === aliasOf(client))
}

function groupByHash(table: FileTable): Map<string, FileRecord[]> {
  return Map.groupBy(table.values(), ({ hash }) => hash)
}
