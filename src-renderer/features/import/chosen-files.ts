import { isReadByImport } from '../../../src-shared/notes/file-names.ts'
import type { PickedEntry } from '../../bridge/picked-files.ts'
import type { Bytes, NamedBytes } from '../../bridge/upload.ts'

/** A file that was chosen or dropped. */
export interface ChosenFile {
  /** The name of the folder that was chosen; "" for a file by itself. */
  readonly source: string
  /** Relative to that folder. */
  readonly path: string
  readonly file: Bytes | NamedBytes
}

/** Files that are imported even when they are dropped on a note's text. */
export const exportEndings = [
  '.zip',
  '.enex',
  '.jex',
  '.bear2bk',
  '.bearnote',
  '.textpack',
] as const

/** The name of each chosen folder becomes the source; paths are relative to that folder. */
export function fromPicker(picked: readonly PickedEntry[]): readonly ChosenFile[] {
  return picked.flatMap(({ path, file }) => toChosenFiles(path, file))
}

export async function fromDrop(items: DataTransferItemList): Promise<readonly ChosenFile[]> {
  // Entries must be taken before the first await: the list is emptied when the event is over.
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  return (await Promise.all(entries.map((entry) => filesIn(entry, '')))).flat()
}

async function filesIn(entry: FileSystemEntry, folder: string): Promise<readonly ChosenFile[]> {
  const path = `${folder}${entry.name}`
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => {
      ;(entry as FileSystemFileEntry).file(resolve, reject)
    })
    return toChosenFiles(path, file)
  }
  // Excluded folders are not traversed: `.git` may hold a hundred thousand files.
  const below = `${belowSource(path)}/`
  if (folder !== '' && !isReadByImport(below)) return []
  const inside: ChosenFile[] = []
  for (const child of await childrenOf(entry as FileSystemDirectoryEntry)) {
    inside.push(...(await filesIn(child, `${path}/`)))
  }
  return inside
}

/** `readEntries` returns at most 100 entries per call, and none at the end. */
async function childrenOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const all: FileSystemEntry[] = []
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject)
    })
    if (some.length === 0) return all
    all.push(...some)
  }
}

/** Empty for excluded paths: the trash, settings and caches of other programs. */
export function toChosenFiles(path: string, file: ChosenFile['file']): readonly ChosenFile[] {
  const below = belowSource(path)
  if (!isReadByImport(below)) return []
  return [{ source: path.slice(0, Math.max(0, path.length - below.length - 1)), path: below, file }]
}

function belowSource(path: string): string {
  return path.slice(path.indexOf('/') + 1)
}
