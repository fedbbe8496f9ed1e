/** A pending file addition that several devices hold. Each of them decides from the file table alone whether it must still be proposed. */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import { marked, numbered, portableFileName } from '../../../../src-shared/files/choosing.ts'
import type { FileTable } from '../../../../src-shared/files/file.ts'
import {
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../../src-shared/files/file.ts'
import { aliasOf } from '../../../logic/edits/parcels/slots.ts'

/** One file of a `files.add`. It never changes. */
export interface Addition {
  /** The author's, as in its own proposals. */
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
    if (settles(record, addition)) return null
    if (record.state === 'purged' && record.changedAt <= base) return file
    // Other content has had the name. This file may have been replaced, or have its second name already.
    byHash ??= groupedByHash(table)
    const isKept = (each: FileRecord) => each.state === 'active' && each.changedAt > base
    if (byHash.get(file.hash)?.some((each) => isFrom(each, addition) || isKept(each))) return null
    if (record.state === 'purged') return file
    const second = secondName(file, (key) => {
      const other = table.get(key)
      return other !== undefined && other.state !== 'purged' && other.hash !== file.hash
    })
    const there = table.get(fileKey(second))
    return there !== undefined && settles(there, addition) ? null : second
  }
}

/** The fallback name for a file whose name is taken. It includes part of the hash, so that it cannot collide in turn. */
export function secondName(file: NamedFile, isTaken: (key: string) => boolean): NamedFile {
  const at = file.path.lastIndexOf('/') + 1
  const name = file.path.slice(at)
  const within = (folder: string, like: string): NamedFile => {
    const named = (tried: string): NamedFile => ({ ...file, path: folder + tried })
    return named(numbered(marked(like, file.hash), (tried) => isTaken(fileKey(named(tried)))))
  }
  const beside = within(file.path.slice(0, at), name)
  return validatePath(beside.path) === null ? beside : within('', portableFileName(name))
}

/** The record has this content, or had it until a deletion that the author did not know of. */
function settles(record: FileRecord, addition: Addition): boolean {
  if (record.hash !== addition.file.hash) return false
  return record.state !== 'purged' || record.changedAt > addition.base || isFrom(record, addition)
}

function isFrom(record: FileRecord, { client, at }: Addition): boolean {
  return record.at === at && (record.client === client || record.client === aliasOf(client))
}

function groupedByHash(table: FileTable): Map<string, FileRecord[]> {
  const groups = new Map<string, FileRecord[]>()
  for (const record of table.values()) {
    const group = groups.get(record.hash)
    if (group === undefined) groups.set(record.hash, [record])
    else group.push(record)
  }
  return groups
}
