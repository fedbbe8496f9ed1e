import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { withLoadedNames } from '../../logic/edits/stored-names.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { readWhole } from '../disk/durable.ts'
import { inParallel } from '../disk/in-parallel.ts'
import {
  type Fingerprint,
  noteIdOf,
  noteNameOf,
  quarantineDir,
  type StoredNote,
} from './note-file.ts'
import { decodeRecord } from './record-file.ts'

export interface DamagedFile {
  readonly noteId: NoteId
  readonly file: string
  /** Shown to the user. */
  readonly reason: string
  /** Where the next write quarantines it. */
  readonly quarantinedAs: string
}

export interface Scan {
  readonly files: Map<NoteId, Fingerprint>
  readonly damaged: readonly DamagedFile[]
  /** Paths of half-written files. */
  readonly staleFiles: readonly string[]
}

/** Files that are read at a time. */
const readersMax = 8

/** Reads every note's file. Rejects only when the directory cannot be listed. After `isStopped`, the result is incomplete. */
export async function scan(disk: Disk, dir: string, isStopped = () => false): Promise<Scan> {
  const names = await disk.names(dir)
  const files = new Map<NoteId, Fingerprint>()
  const errors: Omit<DamagedFile, 'quarantinedAs'>[] = []
  await inParallel(names, readersMax, async (name) => {
    const noteId = noteIdOf(name)
    if (noteId === null || isStopped()) return
    const file = `${dir}/${name}`
    const stored = await readNote(disk, { noteId, file })
    if (typeof stored === 'string') return void errors.push({ noteId, file, reason: stored })
    files.set(noteId, { index: stored.index, chain: stored.note.chain })
  })
  return {
    files,
    damaged: await withQuarantinePaths(disk, dir, errors),
    staleFiles: names.flatMap((name) => (name.endsWith('.json.tmp') ? `${dir}/${name}` : [])),
  }
}

/** The note still has its stored property names (`withLoadedNames`). A string result explains why the file is unreadable. */
export async function readNote(
  disk: Disk,
  { noteId, file }: { noteId: NoteId; file: string },
): Promise<StoredNote | string> {
  try {
    const record = decodeRecord(await readWhole(disk, file))
    if (!record.ok) {
      if (record.error.kind === 'damaged') return 'Its checksum is wrong.'
      return `It was written by a later version of the app (format ${record.error.version}).`
    }
    const stored = record.value as StoredNote
    // A sound file under another note's name was moved, or written to the wrong place.
    if (stored.note.id !== noteId) return 'It is the file of another note.'
    return stored
  } catch (cause) {
    if (cause instanceof DiskFailed) return `The disk cannot read it (${cause.message}).`
    throw cause
  }
}

/** For a text that is needed before the scan has ended. Null: there is no intact file. */
export async function readUnscanned(
  disk: Disk,
  dir: string,
  noteId: NoteId,
): Promise<StoredNote | null> {
  const read = await readNote(disk, { noteId, file: `${dir}/${noteNameOf(noteId)}` })
  return typeof read === 'string' ? null : asLoadedNote(read)
}

export function asLoadedNote(stored: StoredNote): StoredNote {
  return { ...stored, note: withLoadedNames(stored.note) }
}

async function withQuarantinePaths(
  disk: Disk,
  dir: string,
  errors: readonly Omit<DamagedFile, 'quarantinedAs'>[],
): Promise<DamagedFile[]> {
  if (errors.length === 0) return []
  const used = new Set(await disk.names(`${dir}/${quarantineDir}`))
  return errors.map((error) => {
    let number = 1
    while (used.has(`${error.noteId}-${number}.json`)) number += 1
    return { ...error, quarantinedAs: `${dir}/${quarantineDir}/${error.noteId}-${number}.json` }
  })
}
