/** Reads the notes that are to leave, with their attachments and links. Changes nothing. */
import { dataKindOf, dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { utf8Length } from '../../../src-shared/basics/utf8.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { listOf, quoteName, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { CutLink, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { movedAwayField } from '../../../src-shared/notes/edited-in-trash.ts'
import { linkingNotes } from '../../core/link-index/link-queries.ts'
import type { ReadNote } from '../../core/link-index/note-reader.ts'
import type { LinkPlace, Meaning } from '../../core/link-keeping/meanings.ts'
import { NameView } from '../../core/link-keeping/name-view.ts'
import { failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import { embeddedIn, meaningsIn } from './links.ts'
import type { MovingParts } from './parts.ts'

/** The texts of one move, in UTF-8. They travel in one request. */
export const movedBytesMax = 32 * 1024 * 1024
/** How many names a refusal lists. */
export const namedMax = 3

export interface LeavingNote {
  readonly note: ReadNote
  readonly text: string
  /** What goes along, by the link that leads to it. */
  readonly links: ReadonlyMap<string, Meaning>
  /** The links to what stays, which must find nothing in the target. */
  readonly cut: readonly string[]
  /** The notes and files that its view specs and queries name, whether they go along or not. */
  readonly named: ReadonlyMap<string, Meaning>
}

export interface Departure {
  /** The chosen notes, and then the canvases and view specs that they embed, whose originals stay. */
  readonly notes: readonly LeavingNote[]
  readonly files: ReadonlySet<FileRecord>
  readonly cutLinks: readonly CutLink[]
  /** The notes still show them, but they stay. */
  readonly deletedFiles: ReadonlySet<FileRecord>
}

export async function readDeparture(parts: MovingParts, request: MoveRequest): Result<Departure> {
  const { index, notes, slices } = parts.links
  const moved = new Set(request.isCopy ? [] : request.ids)
  const leaving: LeavingNote[] = []
  const cutLinks: CutLink[] = []
  const deletedFiles = new Set<FileRecord>()
  const slice = slices()
  // The parsers of views are loaded on first use, because they would slow every start.
  const { distinctPlaces, viewMeaningsIn } = await import('./view-links.ts')
  const read = await readWithEmbedded(parts, request.ids, moved)
  if (!read.ok) return read
  const going = read.value
  const rows = distinctPlaces(
    [...going.values()].flatMap(({ note, place }) => (dataKindOf(note.fields) ? [] : place)),
  )
  for (const [id, { note, text, meanings, place }] of going) {
    const links = new Map<string, Meaning>()
    const staying = new Set<string>()
    for (const [link, to] of meanings) {
      if (typeof to !== 'string' && to.state !== 'active') deletedFiles.add(to)
      // A canvas or a view spec that is still an attachment stays: nothing would keep its links.
      else if (typeof to === 'string' ? going.has(to) : dataKindOfPath(to.path) === null)
        links.set(link, to)
      else staying.add(typeof to === 'string' ? (notes.note(to)?.title ?? '') : fileNameOf(to.path))
    }
    for (const to of staying) cutLinks.push({ from: note.title, to })
    for (const from of moved.has(id) ? linkingNotes(index, id, { dataNotes: true }) : []) {
      if (!moved.has(from.id)) cutLinks.push({ from: from.title, to: note.title })
    }
    const cut = [...meanings].flatMap(([link, to]) =>
      links.has(link) || isMovedAway(parts, to) ? [] : link,
    )
    const inViews = viewMeaningsIn(dataKindOf(note.fields), text, { own: place, rows })
    const named = new Map(inViews.entries().filter(([, to]) => !isMovedAway(parts, to)))
    leaving.push({ note, text, links, cut, named })
    await slice()
  }
  const files = new Set(leaving.flatMap(filesOf))
  const missing = await missingAmong(parts, files)
  if (missing !== null) return failWith('not-now', missing)
  return ok({ notes: leaving, files, cutLinks, deletedFiles })
}

/** Links still find a canvas or a view spec in Trash. If an earlier move has put it there, its copy may be in the target. */
function isMovedAway({ links }: MovingParts, to: Meaning): boolean {
  const note = typeof to === 'string' ? links.notes.note(to) : null
  return note?.trashed === true && note.fields[movedAwayField] === true
}

interface GoingNote extends Pick<LeavingNote, 'note' | 'text'> {
  readonly meanings: ReadonlyMap<string, Meaning>
  readonly place: LinkPlace
}

/** `moved`: those whose originals will go to Trash. */
async function readWithEmbedded(
  parts: MovingParts,
  chosen: readonly NoteId[],
  moved: ReadonlySet<NoteId>,
): Result<ReadonlyMap<NoteId, GoingNote>> {
  const { index, notes, slices } = parts.links
  const ids = new Set(chosen)
  const going = new Map<NoteId, GoingNote>()
  const slice = slices()
  let bytes = 0
  await index.read()
  // One state of the files for all notes, so that each file has one record.
  const view = new NameView({ ...parts.links, attachments: parts.attachments })
  const isDataNote = (to: Meaning): to is NoteId =>
    typeof to === 'string' && parts.attachments.dataFiles.of(to)?.state === 'active'
  // The loop also visits the ids that it adds.
  for (const id of ids) {
    const text = await notes.text(id)
    const note = notes.note(id)
    if (text === null || note === null) return fail(noSuchNote)
    bytes += utf8Length(text)
    const refusal = bytes > movedBytesMax ? tooMuch : refusalOf(parts, note, !moved.has(id))
    if (refusal !== null) return failWith('not-now', refusal)
    const kind = dataKindOf(note.fields)
    const place = view.place(id)
    const meanings = meaningsIn(kind, text, place)
    if (meanings.values().some(isDataNote))
      for (const to of embeddedIn(kind, text, place)) if (isDataNote(to)) ids.add(to)
    going.set(id, { note, text, meanings, place })
    await slice()
  }
  return ok(going)
}

export function filesOf({ links }: LeavingNote): readonly FileRecord[] {
  return [...links.values()].filter((to) => typeof to !== 'string')
}

/** The name of the file that the note was imported from, if links know it by that and not by its title. */
export function formerNameOf(note: ReadNote): string | null {
  const { name } = namesOf(note)
  return name === note.title ? null : name
}

const tooMuch = message('move.too-much', 'That is too much text at once. Choose fewer notes.')

/** A conflict's record stays behind, and may be all that has the other side's title. */
function refusalOf({ view }: MovingParts, note: ReadNote, isCopy: boolean): Text | null {
  const { id, title, trashed } = note
  if (trashed) return message('move.trashed', '“{title}” is in Trash. Restore it first.', { title })
  if (isCopy || !view.summary(id)?.reviews) return null
  return message('move.conflicts', '“{title}” has conflicts. Review them first.', { title })
}

async function missingAmong(parts: MovingParts, files: Iterable<FileRecord>): Promise<Text | null> {
  const { isHere } = parts.attachments.forExport
  const names: Text[] = []
  for (const file of files) if (!(await isHere(file))) names.push(quoteName(fileNameOf(file.path)))
  if (names.length === 0) return null
  return message(
    'move.missing-files',
    'This device doesn’t have {names} yet. Try again when your devices have synced.',
    { names: listOf(names, namedMax) },
  )
}
