/** The sender's side of a move: sends the notes, compares the copies, and only then puts the originals into Trash. */
import { dataKindIn } from '../../../src-shared/basics/data-kind.ts'
import { type NoteId, newEpoch } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { causeOf, listOf, quoteName, TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Moved, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { movedAwayField } from '../../../src-shared/notes/edited-in-trash.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { type ReadNote, readDocument } from '../../core/link-index/note-reader.ts'
import {
  settingEdit,
  withMetadataEdits,
  withTrashRecord,
} from '../../core/notes/writes/metadata-edit.ts'
import type { Edit } from '../../core/notes/writes/planned-edit.ts'
import { type ApiError, failWith, notNow, type Result } from '../../core/requests/errors.ts'
import { type Arrived, type ArrivingNote, leftBehind } from './arriving-note.ts'
import { filesOf, formerNameOf, type LeavingNote, namedMax, readDeparture } from './departure.ts'
import type { MovingParts } from './parts.ts'
import { fileToSend, picturesOf, type SentFile } from './pictures.ts'
import { previewOf } from './preview.ts'

/** The other collection. A write resolves when it is durable there, and every failure rejects. */
export interface MoveTarget {
  addFile(name: string, bytes: SentFile['bytes']): Promise<{ readonly path: string }>
  addNotes(notes: readonly ArrivingNote[]): Promise<Arrived>
  /** `hashes`: of the attachments that the note shows, and whose bytes are there. */
  read(id: NoteId): Promise<{ readonly text: string; readonly hashes: readonly string[] }>
}

const changedMeanwhile: ApiError = notNow('The note changed while it was being moved.')
const notAsPreviewed = message(
  'move.not-as-previewed',
  'The notes have changed since the preview, so nothing was sent. Try again.',
)

function uncleanableAmong(names: readonly string[]) {
  return message(
    'move.uncleanable',
    'Quire can’t remove the location from {names}, so nothing was sent.',
    { names: listOf(names.map(quoteName), namedMax) },
  )
}

export async function moveNotes(
  parts: MovingParts,
  target: MoveTarget,
  request: MoveRequest,
  random: Random,
): Result<Moved> {
  const departure = await readDeparture(parts, request)
  if (!departure.ok) return departure
  const { notes, files } = departure.value
  const { previewed, notebook } = request
  const pictures = await picturesOf(parts, departure.value)
  if (previewed !== undefined) {
    const { digest } = await previewOf(parts, departure.value, pictures)
    if (previewed !== digest) return failWith('not-now', notAsPreviewed)
  }
  if (pictures.uncleanable.length > 0 && !request.sendsUncleanable)
    return failWith('not-now', uncleanableAmong(pictures.uncleanable))
  // The parsers of views are loaded on first use, because they would slow every start.
  const { refile } = await import('./refiling.ts')
  const refiled = await refile(notes, notebook, parts.links.slices())
  if (!refiled.ok) return refiled
  try {
    const paths = new Map<FileRecord, string>()
    const sentHashes = new Map<FileRecord, string>()
    for (const file of files) {
      const { bytes, hash } = await fileToSend(parts, file, pictures, request)
      paths.set(file, (await target.addFile(fileNameOf(file.path), bytes)).path)
      sentHashes.set(file, hash)
    }
    // A move that is repeated finds its copies, and a copy never does.
    const salt = request.isCopy ? newEpoch(random) : parts.selfId
    const sent = refiled.value
    const arrived = await target.addNotes(arrivingNotes(sent, paths, salt))
    await compare(target, sent, sentHashes, arrived)
  } catch (error) {
    return failWith(
      'not-now',
      message('move.failed', 'Couldn’t finish. Your notes are still here. {cause}', {
        cause: causeOf(error),
      }),
    )
  }
  if (request.isCopy) return ok({ changed: [] })
  const ids = new Set(request.ids)
  const chosen = notes.filter(({ note }) => ids.has(note.id))
  return trashOriginals(parts, chosen)
}

function arrivingNotes(
  notes: readonly LeavingNote[],
  paths: ReadonlyMap<FileRecord, string>,
  salt: string,
): readonly ArrivingNote[] {
  const keys = new Map<NoteId | FileRecord, string>(paths)
  for (const { note, text } of notes)
    keys.set(note.id, textHash(salt + note.id + contentOf(note, text)).slice(0, 32))
  return notes.map(({ note, text, links, cut, named }) => {
    const formerName = formerNameOf(note)
    return {
      key: keys.get(note.id) ?? '',
      title: note.title,
      titleDerived: note.explicitTitle === null,
      ...(formerName !== null && { formerName }),
      body: text,
      ...dataKindIn(note.fields),
      tags: note.tags,
      ...fieldsWithDefaults(note.fields),
      createdAt: note.createdAt,
      updatedAt: note.updatedAt,
      links: [
        ...[...new Map([...named, ...links])].map(([link, to]) => ({
          link,
          to: keys.get(to) ?? leftBehind,
        })),
        ...cut.map((link) => ({ link, to: leftBehind })),
      ],
    }
  })
}

/** All that the user has given to a note. */
function contentOf({ explicitTitle, tags, fields }: ReadNote, text: string): string {
  return JSON.stringify([explicitTitle, tags, fieldsWithDefaults(fields), text])
}

/** Reads each copy back. Rejects unless it has the original's text, apart from its new links, and shows the bytes that were sent. */
async function compare(
  target: MoveTarget,
  notes: readonly LeavingNote[],
  sentHashes: ReadonlyMap<FileRecord, string>,
  arrived: Arrived,
): Promise<void> {
  for (const [at, leaving] of notes.entries()) {
    const { id = '', edits = [] } = arrived.notes[at] ?? {}
    const { text, hashes } = await target.read(id)
    const hasFiles = filesOf(leaving).every((file) => hashes.includes(sentHashes.get(file) ?? ''))
    if (hasFiles && text === applyEdits(leaving.text, edits)) continue
    const { title } = leaving.note
    throw new TextError(
      message('move.differs', 'The copy of “{title}” differs from the original.', { title }),
    )
  }
}

async function trashOriginals(parts: MovingParts, notes: readonly LeavingNote[]): Result<Moved> {
  const writes = parts.writes()
  const trash = (each: LeavingNote) =>
    writes.change(each.note.id, trashIfUnchanged(parts, each), { ms: 0 })
  // A link that was repaired between two of these would count as a change of its note.
  const results = await writes.inBatch(() => Promise.all(notes.map(trash)))
  const errors = results.map((result) => (result.ok ? null : result.error))
  const failure = errors.find(
    (error) => error !== changedMeanwhile && error?.kind !== 'not-found' && error !== null,
  )
  if (failure) return fail(failure)
  return ok({
    changed: notes.flatMap(({ note }, at) => (errors[at] === changedMeanwhile ? note.id : [])),
  })
}

/** An edit that arrives later is reported as one in Trash. */
function trashIfUnchanged({ attachments }: MovingParts, leaving: LeavingNote): Edit {
  return (document, at) => {
    const now = readDocument(document)
    const isSame =
      now !== null &&
      contentOf(now, document.text) === contentOf(leaving.note, leaving.text) &&
      filesOf(leaving).every((file) => attachments.at(addressOf(file))?.hash === file.hash)
    if (!isSame) return fail(changedMeanwhile)
    // The mark goes first, so that no device takes a daily note for one that was merely deleted.
    const mark = settingEdit({ field: movedAwayField, value: true })
    const trashing = withTrashRecord(document, { kind: 'trash' }, false)
    return withMetadataEdits(document, trashing.toSpliced(-1, 0, mark), at)
  }
}
