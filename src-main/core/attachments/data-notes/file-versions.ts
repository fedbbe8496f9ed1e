/**
 * Lists the contents that a canvas or a view spec has had, first as an attachment and then as a note. A join or a restore compares the
 * lists of both sides to find a merge base.
 */

import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'
import { addressOf, type FileRecord, type NamedFile } from '../../../../src-shared/files/file.ts'
import { copyKindOf, originalPathOf } from '../../../../src-shared/files/replacing.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { type NoteHistory, textsBefore } from '../../../storage/history-files/note-history.ts'
import { isFirstAt, originalAddressOf } from './file-identity.ts'

export interface FileVersion {
  readonly hash: string
  /** Both sides are known to have had it, whatever their histories still hold. */
  readonly isShared?: boolean
  /** Returns null if the content is not on this device, or is not text. */
  text(): Promise<string | null>
}

export interface VersionPorts {
  /** All records of the file table, including the tombstones of purged files, which keep their hashes. */
  records(): Iterable<FileRecord>
  readText(file: NamedFile): Promise<string | null>
  readonly slice: Slice
}

export interface VersionedNote {
  readonly id: NoteId
  readonly origin: Origin | null
  /** The note's text, including pending edits. */
  readonly text: string
  /** Null while the note's creation is pending. */
  readonly history: NoteHistory | null
}

export function versionOfText(text: string): FileVersion {
  return { hash: textHash(text), text: async () => text }
}

/** Oldest first. `contents` are those that the name has now: the committed one, and any pending ones. */
export function attachmentVersions(
  ports: VersionPorts,
  contents: readonly NamedFile[],
): FileVersion[] {
  const former = contents[0] === undefined ? [] : formerContents(ports, contents[0])
  return [...former, ...contents].map((file) => storedVersion(ports, file))
}

/** Oldest first. Only the hashes stay in memory. */
export async function noteVersions(
  ports: VersionPorts,
  { id, origin, text, history }: VersionedNote,
): Promise<FileVersion[]> {
  const newestFirst = [versionOfText(text)]
  if (history !== null) {
    newestFirst.push(versionOfText(history.note.body))
    let count = 0
    for (const older of textsBefore(history)) {
      const skipped = count++
      newestFirst.push({ hash: textHash(older), text: async () => textBefore(history, skipped) })
      await ports.slice()
    }
  }
  if (origin === null) return newestFirst.reverse()
  const address = originalAddressOf(origin)
  // The former contents at an address are those of its first note. Later ones only reuse the name.
  const former = isFirstAt(address, id) ? formerContents(ports, address) : []
  const known = new Set(newestFirst.map(({ hash }) => hash))
  const before = [
    ...former.map((file) => storedVersion(ports, file)),
    { hash: origin.imported.text, text: async () => null },
  ]
  return [...before.filter(({ hash }) => !known.has(hash)), ...newestFirst.reverse()]
}

/**
 * Those of our versions that the other side has had too, oldest first. They must come in the same order there, so that a return to an
 * earlier text counts as a change.
 */
export function commonVersions(
  ours: readonly FileVersion[],
  theirs: readonly FileVersion[],
): FileVersion[] {
  const positions = new Map<string, number[]>()
  for (const [at, { hash }] of theirs.entries()) pushTo(positions, hash, at)
  const common: FileVersion[] = []
  let reached = 0
  for (const own of ours) {
    const at = positions.get(own.hash)?.find((position) => position >= reached)
    const other = at === undefined ? undefined : theirs[at]
    if (other === undefined && !own.isShared) continue
    reached = at ?? reached
    common.push({ hash: own.hash, text: async () => (await own.text()) ?? other?.text() ?? null })
  }
  return common
}

/** Whether the name is that of a former content of a canvas or a view spec. While it is pending, it is on its way to the trash. */
export function isFormerData({ path }: Pick<NamedFile, 'path'>): boolean {
  return dataKindOfPath(path) !== null && originalPathOf(path) !== null
}

/** The copies that replacements and imports have left of this file, oldest first. */
export function formerContents(
  { records }: Pick<VersionPorts, 'records'>,
  file: Pick<NamedFile, 'source' | 'path'>,
): FileRecord[] {
  const copies = [...records()].filter(
    (copy) => isFormerData(copy) && copyKindOf(addressOf(copy), addressOf(file)) !== null,
  )
  return copies.sort((a, b) => compareCodeUnits(sortKeyOf(a), sortKeyOf(b)))
}

/** A join gives all copies the same time, so the date and number in their names break ties. */
function sortKeyOf({ at, path }: FileRecord): string {
  const [, date, number = '1'] = /([\d-]{10})\)(?:-(\d+))?\.\w+$/.exec(path) ?? []
  return `${at} ${date} ${number.padStart(9, '0')}`
}

function storedVersion({ readText }: VersionPorts, file: NamedFile): FileVersion {
  return { hash: file.hash, text: () => readText(file) }
}

function textBefore(history: NoteHistory, skipped: number): string | null {
  const [text = null] = Iterator.from(textsBefore(history)).drop(skipped)
  return text
}
