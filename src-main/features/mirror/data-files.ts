/** The files of canvases and view specs: which of them a note can take, and the records of those that were attachments. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { portablePath } from '../../../src-shared/notes/file-names.ts'
import { type DataFile, isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import {
  dataBytesMax,
  decodeData,
  isReadableFile,
} from '../../core/attachments/data-notes/file-identity.ts'
import { formerContents } from '../../core/attachments/data-notes/file-versions.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { MirrorError } from './errors.ts'
import type { MirrorFolder } from './folder.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { Entry } from './record-codec.ts'
import type { Records } from './records.ts'

export interface DataFilePorts {
  readonly folder: MirrorFolder
  readonly records: Records
  readonly notes: MirroredNotes
  readonly found: Set<NoteId>
}

export const unreadableData = message(
  'mirror.unreadable-data',
  'The file is incomplete, invalid or too large, so Quire keeps its own version. Save the file again, or delete it to get that version back.',
)

/** Null: no note can hold the file. `name` has its ending. */
export async function readData(
  folder: MirrorFolder,
  path: string,
  name = path,
): Promise<string | null> {
  const kind = dataKindOfPath(name)
  const file = await folder.find(path)
  if (kind === null || file === null || file.size > dataBytesMax(kind)) return null
  const bytes = await folder.readIfThere(path)
  const text = bytes && decodeData(kind, bytes)
  return isReadableFile(name, text) ? text : null
}

/** [I13] Throws unless `saved` may replace `before`. An empty file is valid, and so is most YAML that breaks off within a line. */
export function ensureWhole(path: string, before: string, saved: string | null): void {
  if (saved === null || (saved.trim() === '' && before.trim() !== ''))
    throw new MirrorError(unreadableData)
  if (dataKindOfPath(path) !== 'base' || saved === '' || saved.endsWith('\n')) return
  const known = before.trimEnd().split(/\r?\n/)
  const lines = saved.split(/\r?\n/)
  const end = lines.at(-1) ?? ''
  const isBegun = !known.includes(end) && known.some((line) => line.startsWith(end))
  // Somebody may have shortened the last line, or left the cursor on an indented new one.
  const lacksLines = lines.length < known.length
  if (isBegun && (lacksLines || (before.endsWith('\n') && end.trim() !== '')))
    throw new MirrorError(unreadableData)
}

/**
 * [I14] Gives the records of attachments that have become notes to those notes. `placeAsAttachments` gives the file that each path
 * would have without the conversion.
 */
export async function convertRecords(
  ports: DataFilePorts,
  files: readonly FileRecord[],
  placeAsAttachments: () => ReadonlyMap<string, FileRecord>,
): Promise<void> {
  await reassignMerged(ports, files)
  const dataFiles = files.filter(isDataFile)
  let placed: ReadonlyMap<string, FileRecord> | undefined
  for (const [path, content] of dataFiles.length === 0 ? [] : [...ports.records.contents]) {
    if (content.noteId !== null || dataKindOfPath(path) === null) continue
    placed ??= placeAsAttachments()
    const file = placed.get(path) ?? (await findFormerOwner(ports.notes, dataFiles, path, content))
    if (isDataFile(file)) await convertRecord(ports, path, file)
  }
}

/** A join may have merged a data note into another note, or made it an attachment. Its record passes to that. */
async function reassignMerged(
  { records, notes }: DataFilePorts,
  files: readonly FileRecord[],
): Promise<void> {
  for (const [path, { noteId, hash }] of [...records.contents]) {
    if (noteId === null || dataKindOfPath(path) === null || !notes.isForeign(noteId)) continue
    const owners = new Set([...records.contents.values()].map((content) => content.noteId))
    const hasHad = async (file: FileRecord): Promise<boolean> =>
      isDataFile(file)
        ? !owners.has(file.note) && notes.hadContent(file, hash)
        : [file, ...formerContents({ records: () => files }, file)].some(
            (each) => each.hash === hash,
          )
    for (const file of files) {
      // Either may begin with the top folder of a zip.
      const isAtPath = `/${file.path}`.endsWith(`/${path}`) || path.endsWith(`/${file.path}`)
      if (file.state !== 'active' || !isAtPath || !(await hasHad(file))) continue
      const { now, past } = await records.read(path)
      const owner = isDataFile(file)
        ? { noteId: file.note, historyFrom: notes.historyFrom(file.note) }
        : { noteId: null, base: null }
      const reassign = <E extends Entry>(entry: E): E =>
        entry.noteId === noteId ? { ...entry, ...owner, address: addressOf(file) } : entry
      await records.write({ path, now: now && reassign(now), past: past.map(reassign) })
      break
    }
  }
}

/** For a note that was renamed, moved or trashed before the mirror saw its conversion. */
async function findFormerOwner(
  notes: MirroredNotes,
  files: readonly DataFile[],
  path: string,
  { hash, address }: Pick<Entry, 'hash' | 'address'>,
): Promise<DataFile | null> {
  let atPath: DataFile | null = null
  for (const file of files) {
    const original = notes.originalOf(file)
    if (original === null) continue
    if (addressOf(original) === address) return file
    if (address !== undefined || fileNameOf(portablePath(original.path)) !== fileNameOf(path))
      continue
    if (await notes.hadContent(file, hash)) return file
    if (portablePath(original.path) === path) atPath = file
  }
  return atPath
}

async function convertRecord(
  { folder, records, notes, found }: DataFilePorts,
  path: string,
  file: DataFile,
): Promise<void> {
  const { now, past } = await records.read(path)
  if (now === null) return
  // The scan reports a file that cannot be read.
  const present = await readData(folder, path).catch(() => null)
  const convert = async <E extends Entry>(entry: E): Promise<E> => {
    if (entry.noteId !== null) return entry
    const text =
      present !== null && sha256(present) === entry.hash
        ? present
        : await notes.findBase(file, entry.hash)
    return {
      ...entry,
      noteId: file.note,
      address: addressOf(notes.originalOf(file) ?? file),
      base: isReadableFile(path, text) ? { text, links: [] } : null,
      historyFrom: notes.historyFrom(file.note),
    }
  }
  // What another program saved as an attachment was recorded without a time.
  if (now.at === 0) found.add(file.note)
  const dated = past.map((entry) => ({ ...entry, at: entry.at || entry.until - 1 }))
  const at = now.at || (past.at(-1)?.until ?? 0)
  await records.write({
    path,
    now: await convert({ ...now, at }),
    past: await Promise.all(dated.map(convert)),
  })
}
