/** Which attachments a guest keeps the bytes of. */
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { isCanvas, isViewSpec, mediaKindOf } from '../../../src-shared/files/media.ts'

export interface FileBudget {
  /** Of the views and pictures that are fetched unasked. */
  readonly prefetchedBytesMax: number
  /** Of the other attachments that stay after a start. */
  readonly openedBytesMax: number
}

export const fileBudget: FileBudget = {
  prefetchedBytesMax: 200 * 1024 * 1024,
  openedBytesMax: 300 * 1024 * 1024,
}

/** The files of views and canvases, which do not work without them, and then the newest pictures. */
export function prefetchedFiles(
  records: Iterable<FileRecord>,
  budget: FileBudget,
): readonly FileRecord[] {
  const active = newestFirst(records).filter(({ state }) => state === 'active')
  const pictures = active.filter(({ type }) => mediaKindOf(type) === 'picture')
  return fitting(
    [...active.filter(isViewSpec), ...active.filter(isCanvas), ...pictures],
    budget.prefetchedBytesMax,
  )
}

/** The contents to drop. `held`: the records whose bytes are here. A content stays if any of its names must [V13]. */
export function surplusContents(
  held: readonly FileRecord[],
  mustStay: (file: FileRecord) => boolean,
  budget: FileBudget,
): ReadonlySet<string> {
  const staying = [...prefetchedFiles(held, budget), ...held.filter(mustStay)]
  const hashes = new Set(staying.map(({ hash }) => hash))
  const opened = newestFirst(held).filter(({ hash }) => !hashes.has(hash))
  const surplus = new Set(opened.map(({ hash }) => hash))
  for (const { hash } of fitting(opened, budget.openedBytesMax)) surplus.delete(hash)
  return surplus
}

/** Without data notes, which are in the log. Pending names lie beyond every log index. */
function newestFirst(records: Iterable<FileRecord>): FileRecord[] {
  return [...records]
    .filter(({ note }) => note === undefined)
    .sort((a, b) => Number(a.changedAt < b.changedAt) - Number(a.changedAt > b.changedAt))
}

/** One record for each content. A file that does not fit leaves its room to smaller ones. */
function fitting(records: readonly FileRecord[], bytesMax: number): FileRecord[] {
  const taken = new Map<string, FileRecord>()
  let left = bytesMax
  for (const record of records) {
    if (taken.has(record.hash) || record.size > left) continue
    taken.set(record.hash, record)
    left -= record.size
  }
  return [...taken.values()]
}
