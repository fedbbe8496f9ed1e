import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { ImportedNote } from '../../../src-main/core/note-files/reading/imported-note.ts'
import { DiskScratch } from '../../../src-main/features/import/containers/scratch.ts'
import type { ImportItem } from '../../../src-main/features/import/importer.ts'
import {
  type NotOpened,
  type OpenedImport,
  openImport,
} from '../../../src-main/features/import/open-import.ts'
import { spool } from '../../../src-main/features/import/uploads.ts'
import type { Disk } from '../../../src-main/storage/disk/disk.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'

interface Upload {
  /** Of the scratch file. */
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
  readonly fileName?: string
  readonly source?: string
  readonly isConfirmed?: boolean
  readonly language?: string
  readonly encoding?: string
  readonly codePage?: string
}

/** Opens an upload as a device does, and passes its items to `use`. */
export async function withItems<T>(
  disk: Disk,
  {
    name,
    bytes,
    fileName = '',
    source = '',
    isConfirmed = false,
    language = 'en-US',
    encoding = null,
    codePage,
  }: Upload,
  use: (items: AsyncIterable<ImportItem>, opened: OpenedImport) => Promise<T>,
): Promise<Outcome<T, NotOpened>> {
  const scratch = new DiskScratch(disk, name)
  try {
    const range = await spool(scratch, bytes)
    if (!range.ok) return range
    const options = { isConfirmed, language, encoding, codePage: codePage ?? null }
    const opened = await openImport(
      scratch,
      { kind: 'file', source, file: { path: fileName, ...range.value } },
      options,
    )
    return opened.ok ? ok(await use(opened.value.items(), opened.value)) : opened
  } finally {
    await scratch.remove()
  }
}

/** All that the importers make of a file. */
export async function read(
  fileName: string,
  data: string | Uint8Array,
  options: Partial<Upload> = {},
) {
  const upload = {
    name: 'scratch',
    fileName,
    bytes: Readable.from([Buffer.from(data)]),
    ...options,
  }
  const outcome = await withItems(new WatchedDisk(), upload, async (items, { formats }) => {
    const notes: ImportedNote[] = []
    const files: Record<string, Buffer> = {}
    const lines: string[] = []
    for await (const item of items) {
      if (item.kind === 'note') notes.push(item.note)
      else if (item.kind === 'file') files[item.file.path] = Buffer.from(item.file.bytes)
      else if (item.kind === 'attachment')
        files[item.file.path] = await buffer(Readable.from(item.file.bytes))
      else lines.push(`${item.kind} ${item.path}: ${item.reason}`)
    }
    return { formats: formats.map(({ format }) => format), notes, files, lines }
  })
  if (!outcome.ok) throw new Error(outcome.error.message)
  return outcome.value
}
