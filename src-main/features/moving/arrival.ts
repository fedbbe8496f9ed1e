/** The target's side of a move: makes new notes, whose links lead to each other and to their attachments. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { DataFiles } from '../../core/attachments/data-notes/data-files.ts'
import type { Destination, Meaning } from '../../core/link-keeping/meanings.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { sortedTags } from '../../logic/replicated/apply.ts'
import type { Arrived, ArrivingNote } from './arriving-note.ts'
import { linkEdits, meaningsIn } from './links.ts'
import { type NamedNote, Naming, type TakesPeriod } from './naming.ts'
import type { MovingParts } from './parts.ts'
import {
  distinctPlaces,
  missingName,
  numberingOf,
  type ViewPlaces,
  viewMeaningsIn,
  withViewLinksKept,
} from './view-links.ts'

interface PlannedNote extends NamedNote {
  readonly edits: readonly Edit[]
}

interface Plan {
  readonly planned: readonly PlannedNote[]
  /** The copies among them that are not as they would be made, so that their notes need other ids. */
  readonly changed: readonly NoteId[]
}

/** Resolves when all notes are durable here. */
export async function receiveNotes(
  parts: MovingParts,
  notes: readonly ArrivingNote[],
  takesPeriod: TakesPeriod,
): Result<Arrived> {
  const passedOver = new Set<NoteId>()
  let found = await plan(parts, notes, takesPeriod, passedOver)
  while (found.ok && found.value.changed.length > 0) {
    for (const id of found.value.changed) passedOver.add(id)
    found = await plan(parts, notes, takesPeriod, passedOver)
  }
  if (!found.ok) return found
  const { planned } = found.value
  const writes = parts.writes()
  const create = ({ note, names, fields, edits }: PlannedNote) => {
    const { createdAt, updatedAt } = note
    const body = applyEdits(note.body, edits)
    const isDerived = note.titleDerived && !note.dataKind && derivedTitle(body) === names.title
    const title = isDerived ? null : names.title
    const tags = sortedTags(note.tags)
    const creation = { title, body, tags, fields, origin: null, createdAt, updatedAt }
    return writes.createOnce(creation, { ms: 0 }, names.id)
  }
  const results = await writes.inBatch(() => Promise.all(planned.map(create)))
  const failure = results.find((result) => !result.ok)
  return failure ?? ok({ notes: planned.map(({ names, edits }) => ({ id: names.id, edits })) })
}

async function plan(
  parts: MovingParts,
  notes: readonly ArrivingNote[],
  takesPeriod: TakesPeriod,
  passedOver: ReadonlySet<NoteId>,
): Result<Plan> {
  const { links, attachments, documents } = parts
  const copies = new Map(notes.map(({ key }) => [key, copyIdsOf(parts, key)]))
  const ids = new Map(
    Array.from(copies, ([key, all]) => [key, all.find((id) => !passedOver.has(id)) ?? '']),
  )
  const slice = links.slices()
  await links.index.read()
  const naming = new Naming(parts, new Set(ids.values()), takesPeriod)
  const named: NamedNote[] = []
  for (const note of notes) {
    named.push(naming.name(note, ids.get(note.key) ?? ''))
    await slice()
  }
  const names = links.index.names.with(named.map((each) => each.names))
  const fresh = named.filter((each) => !documents.isIdTaken(each.names.id))
  const dataFiles = DataFiles.from(
    fresh.map(({ note, names: { id, title }, fields }) => ({
      ...note,
      id,
      title,
      fields,
      text: '',
      origin: null,
      trashed: false,
    })),
  )
  const files = new FileNames([...attachments.records(), ...dataFiles.records()])
  const placeOf = (location: NoteNames) => ({ names, files, location, home: homeOfNote(null) })
  const rows = distinctPlaces(
    named.flatMap((each) => (each.note.dataKind ? [] : placeOf(each.names))),
  )
  const numberings = fresh.flatMap((each) => numberingOf(each.note.title, each.names, names) ?? [])
  const destinationOf = (to: string, id: NoteId | undefined): Destination | undefined => {
    if (id === undefined) return attachments.at(to) ?? undefined
    return dataFiles.of(id) ?? attachments.dataFiles.of(id) ?? names.get(id)
  }
  const planned: PlannedNote[] = []
  const changed: NoteId[] = []
  for (const each of named) {
    const { note } = each
    const { id } = each.names
    const places = { own: placeOf(each.names), rows }
    const stored = documents.isIdTaken(id) ? await links.notes.text(id) : null
    const linked = stored === null ? null : linkedBy(note, stored, places)
    // A copy that is here already may go on linking to one that has been edited since.
    const idOf = (key: string): NoteId | undefined =>
      copies.get(key)?.find((copy) => linked?.has(copy)) ?? ids.get(key)
    const copyOf = (to: string): Destination | undefined => destinationOf(to, idOf(to))
    const inLinks = linkEdits(note, places.own, copyOf)
    const relinked = applyEdits(note.body, inLinks)
    const body = withViewLinksKept(note, relinked, places, copyOf)
    if (!body.ok) return failWith('not-now', nameLost(note.title, body.error))
    const missing = stored === null ? missingName(note, numberings) : undefined
    if (missing !== undefined) return failWith('not-now', nameLost(note.title, missing))
    const isUntouched = stored === body.value && links.notes.note(id)?.trashed === false
    if (documents.isIdTaken(id) && !isUntouched) changed.push(id)
    const whole = { from: 0, to: note.body.length, insert: body.value }
    planned.push({ ...each, edits: body.value === relinked ? inLinks : [whole] })
    await slice()
  }
  return ok({ planned, changed })
}

/** The copies of a note that earlier requests have made and that are not deleted, and then the id for a new one. */
function copyIdsOf({ documents, links }: MovingParts, key: string): readonly NoteId[] {
  const ids: NoteId[] = []
  for (let attempt = 0; ; attempt++) {
    const id = textHash(`${key}\n${attempt}`).slice(0, 32)
    if (!documents.isIdTaken(id)) return [...ids, id]
    if (links.notes.note(id)?.trashed === false) ids.push(id)
  }
}

function linkedBy(note: ArrivingNote, text: string, places: ViewPlaces): ReadonlySet<Meaning> {
  const kind = note.dataKind ?? null
  const inViews = viewMeaningsIn(kind, text, places)
  return new Set([...meaningsIn(kind, text, places.own).values(), ...inViews.values()])
}

function nameLost(title: string, name: string) {
  return message(
    'move.name-lost',
    '“{title}” picks notes by the name “{name}”, which is taken there. Rename the note of that name, or change the filter.',
    { title, name },
  )
}
