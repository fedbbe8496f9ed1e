/** Summaries of all notes without their texts, so that an export or a mirror can then read the texts one at a time. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, linksIn } from '../../../src-shared/files/links.ts'
import { renamedField } from '../../../src-shared/links/note-names.ts'
import {
  asLoaded,
  copyString,
  type EvictedNote,
  type HeldNote,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import { readGroups } from '../../storage/disk/in-parallel.ts'
import { offloadedLinksOf } from '../derived/offloaded-links.ts'
import { chosenNote, type ExportedNote, exportedNote, originPath } from './export-paths.ts'

export interface NoteAccess {
  ids(): readonly NoteId[]
  note(id: NoteId): HeldNote | undefined
  pending(id: NoteId): PendingNote | undefined
  /** Reads an evicted text, and leaves it evicted. */
  whole(note: EvictedNote): Promise<Note>
}

/** The named notes, or all outside the trash, with their pending edits. Their texts must be in memory. */
export function* exportedNotes(
  access: NoteAccess,
  named: readonly NoteId[] | null = null,
): Iterable<ExportedNote> {
  const toExported = named === null ? exportedNote : chosenNote
  for (const id of named ?? access.ids()) {
    const note = access.note(id)
    const loaded = note === undefined ? null : asLoaded(note)
    const exported = toExported(id, loaded, access.pending(id) ?? null)
    if (exported !== null) yield exported
  }
}

/** Captures the note as it is now. The function gives it with its text, or by default null if it is in the trash or purged. */
export function capture(
  access: NoteAccess,
  id: NoteId,
  toExported = exportedNote,
): () => Promise<ExportedNote | null> {
  const note = access.note(id) ?? null
  const pending = access.pending(id) ?? null
  return async () =>
    toExported(id, note === null || isLoaded(note) ? note : await access.whole(note), pending)
}

/** Other work gets a turn this often, in ms. */
const sliceMs = 8
/** A longer text is parsed in another thread. Parsing costs far more than the copying that `Offload.lengthMin` is chosen for. */
export const parsedHereLengthMax = 64 * 1024

/** The Markdown notes outside the trash as they are now. `whole` reads the text of one of them again. */
export async function outlinesOf(
  access: NoteAccess,
  files: Iterable<FileRecord>,
  clock: Clock,
  offload: Offload,
) {
  const names = new FileNames(files)
  const captured = new Map(access.ids().map((id) => [id, capture(access, id)]))
  const outlines: ExportedNote[] = []
  const slice = timeSlices(clock, sliceMs, () => sleep(clock))
  const parseLongNote = async (note: ExportedNote): Promise<ExportedNote> =>
    note.body.length <= parsedHereLengthMax
      ? note
      : { ...note, parsedLinks: await offloadedLinksOf(offload, note.body) }
  for (const group of readGroups(captured, ([id]) => access.note(id)?.body.length ?? 0)) {
    for (const note of await Promise.all(group.map(([, read]) => read()))) {
      if (note !== null && note.dataKind === undefined) {
        const mayLink = names.mayBeLinkedFrom(note.body)
        outlines.push(outlineOf(mayLink ? await parseLongNote(note) : note, mayLink))
      }
      await slice()
    }
  }
  const whole = async ({ id }: ExportedNote) =>
    parseLongNote((await captured.get(id)?.()) as ExportedNote)
  return { outlines, whole }
}

/** The note without its text: it has its title and its links instead. `mayLink` false spares parsing it. */
export function outlineOf(note: ExportedNote, mayLink: boolean): ExportedNote {
  const { title, body, parsedLinks, ...rest } = note
  const fileLinks = mayLink ? linksIn(body, parsedLinks).filter(mayNameFile).map(copyString) : []
  // Links find an imported note by its file's name, and not by its first line, which may be a link to another note.
  const path = note.names?.[renamedField] === true ? null : originPath(note)
  return { ...rest, title: title ?? copyString(derivedTitle(body, path)), body: '', fileLinks }
}

/** Most wiki links name a note, and have no ending. */
function mayNameFile(link: string): boolean {
  return link.startsWith('[[') ? link.includes('.') : !isNoteFile(link)
}
