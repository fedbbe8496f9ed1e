import { isMarkdownFile } from '../../../src-shared/basics/paths.ts'
import { findBackupFiles } from '../../../src-shared/notes/backup-files.ts'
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

/**
 * The folder to restore from, if the files are Quire's backups and have nothing to import beside them. It is empty if `locate` does not
 * know where they lie. Null: they are for an import.
 */
export function backupFolderOf(
  files: readonly ChosenFile[],
  locate: (file: Bytes) => string | undefined,
): string | null {
  const pathOf = ({ source, path }: ChosenFile): string => `${source}/${path}`
  const backups = findBackupFiles(files.map(pathOf))
  if (!backups.areAlone) return null
  const manifests = files.filter((each) => backups.manifests.has(pathOf(each)))
  // From the backups up to their sets, and from those to the folder that holds them.
  let folders = new Set(manifests.map(({ file }) => parentOf(locate(file) ?? '')))
  for (let level = 0; level < 2 && folders.size > 1; level++)
    folders = new Set([...folders].map(parentOf))
  return [...folders][0] ?? ''
}

/** The full path of the one folder that the files are from. Null: there are several, it has no notes, or `locate` does not know. */
export function chosenFolderOf(
  files: readonly ChosenFile[],
  locate: (file: Bytes) => string | undefined,
): string | null {
  const note = files.find(({ path }) => isMarkdownFile(path))
  if (!note?.source || files.some(({ source }) => source !== note.source)) return null
  const location = locate(note.file)
  return location === undefined ? null : note.path.split('/').reduce(parentOf, location)
}

/** The root of a disk keeps its separator. */
function parentOf(path: string): string {
  return path.replace(/[^/\\]*$/, '').replace(/(?<=[^:])[/\\]$/, '')
}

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
