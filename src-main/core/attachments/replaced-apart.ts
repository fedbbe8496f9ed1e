/**
 * Finds the attachments that two groups with a common past hold with different contents, because one or both have replaced them. A replaced
 * content keeps its record as a copy, also after a purge, so the two file tables tell which side went on from the other's content.
 *
 * [E25] A content that only one side has replaced gives way to the replacement. If both have, one content stays as a conflict copy.
 * [P24] A file is paired only with itself, and a content gives way only to a side that has had it.
 */

import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import {
  addressOf,
  type FileRecord,
  type FileTable,
  fileKey,
} from '../../../src-shared/files/file.ts'
import { copyKindOf, isFormerContent } from '../../../src-shared/files/replacing.ts'
import { shownFiles } from './former-paths.ts'

/** One file, as the joining device and the group have it. */
export interface ReplacedFile {
  readonly ours: FileRecord
  readonly theirs: FileRecord
  readonly replacedBy: 'us' | 'them' | 'both'
  /** Whether only we have given it another path. */
  readonly isRenamed: boolean
  /** Our former contents that equal the group's present one. Repeating our replacement makes such a copy again. */
  readonly repeatedCopies: readonly FileRecord[]
}

interface Lineage {
  readonly file: FileRecord
  /** The contents that it had before a replacement, also those that are purged. */
  readonly copies: readonly FileRecord[]
  /** The file and its copies. */
  readonly records: readonly FileRecord[]
}

/** Both logs are the same up to `index`. Canvases and view specs are left out, because they are merged. */
export function findReplacedFiles(
  ourTable: FileTable,
  theirTable: FileTable,
  index: number,
): readonly ReplacedFile[] {
  const ourLineageOf = createTracer(ourTable)
  const theirLineageOf = createTracer(theirTable)
  const byKey = new Map<string, FileRecord[]>()
  for (const file of comparedFiles(theirTable)) {
    for (const key of keysOf(file)) pushTo(byKey, key, file)
  }
  const paired = new Set<FileRecord>()
  return comparedFiles(ourTable).flatMap((file): ReplacedFile | [] => {
    const namesakes = keysOf(file)
      .flatMap((key) => byKey.get(key) ?? [])
      .filter((each) => !paired.has(each))
    const equal = namesakes.find(({ hash }) => hash === file.hash)
    if (equal !== undefined) paired.add(equal)
    if (equal !== undefined || namesakes.length === 0) return []
    const ours = ourLineageOf(file)
    const twin = namesakes.find((each) => areRenamedAlike(file, each))
    const candidates = (twin === undefined ? namesakes : [twin]).map(theirLineageOf)
    const isChanged = file.changedAt > index
    const theirs =
      candidates.find((each) => follows(each, ours) || (isChanged && follows(ours, each))) ??
      candidates.find((each) => isChanged && shareContent(ours, each))
    if (theirs === undefined) return []
    paired.add(theirs.file)
    const areWeAhead = isChanged && follows(ours, theirs)
    const isOneSided = areWeAhead !== follows(theirs, ours)
    return {
      ours: file,
      theirs: theirs.file,
      replacedBy: isOneSided ? (areWeAhead ? 'us' : 'them') : 'both',
      isRenamed: isChanged && !keysOf(theirs.file).includes(fileKey(file)),
      repeatedCopies: ours.copies.filter(
        (copy) => isFormerContent(copy) && copy.hash === theirs.file.hash,
      ),
    }
  })
}

/** Renamed files come first, so that a newer file under a former path does not pass for one of them. */
function comparedFiles(table: FileTable): readonly FileRecord[] {
  return shownFiles(table)
    .filter((file) => dataKindOfPath(file.path) === null && !isFormerContent(file))
    .toSorted((a, b) => Number(a.formerPaths === undefined) - Number(b.formerPaths === undefined))
}

/** A newer file may have a former path of theirs, and its copies would then pass for copies of both. */
function areRenamedAlike(one: FileRecord, other: FileRecord): boolean {
  const areRenamed = one.formerPaths !== undefined && other.formerPaths !== undefined
  return areRenamed && fileKey(one) === fileKey(other)
}

function keysOf({ source, path, formerPaths = [] }: FileRecord): readonly string[] {
  return [path, ...formerPaths].map((each) => fileKey({ source, path: each }))
}

function createTracer(table: FileTable): (file: FileRecord) => Lineage {
  const labeled = [...table.values()].filter(({ path }) => path.includes(' ('))
  return (file) => {
    const addresses = [file.path, ...(file.formerPaths ?? [])].map((path) =>
      addressOf({ ...file, path }),
    )
    const copies = labeled.filter((copy) =>
      addresses.some((address) => copyKindOf(addressOf(copy), address) !== null),
    )
    return { file, copies, records: [file, ...copies] }
  }
}

/** Whether `later` has had the present content of `earlier`. An older use of it, to which `earlier` has gone back, does not count. */
function follows(later: Lineage, earlier: Lineage): boolean {
  const isOlderUse = ({ client, at, hash }: FileRecord): boolean =>
    earlier.copies.some((copy) => copy.client === client && copy.at === at && copy.hash === hash)
  return later.records.some((record) => record.hash === earlier.file.hash && !isOlderUse(record))
}

function shareContent(one: Lineage, other: Lineage): boolean {
  return one.records.some(({ hash }) => other.records.some((record) => record.hash === hash))
}
