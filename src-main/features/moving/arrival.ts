/** The target's side of a move: makes new notes, whose links lead to each other and to their attachments. */
import { ok } from '../../../src-shared/basics/outcome.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { DataFiles } from '../../core/attachments/data-notes/data-files.ts'
import type { Destination } from '../../core/link-keeping/meanings.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { Result } from '../../core/requests/errors.ts'
import { sortedTags } from '../../logic/replicated/apply.ts'
import type { Arrived, ArrivingNote } from './arriving-note.ts'
import { linkEdits } from './links.ts'
import { type NamedNote, Naming, type TakesPeriod } from './naming.ts'
import type { MovingParts } from './parts.ts'

interface PlannedNote extends NamedNote {
  readonly edits: readonly Edit[]
}

/** Resolves when all notes are durable here. */
export async function receiveNotes(
  parts: MovingParts,
  notes: readonly ArrivingNote[],
  takesPeriod: TakesPeriod,
): Result<Arrived> {
  let planned: readonly PlannedNote[] | null = null
  for (let attempt = 0; planned === null; attempt++)
    planned = await plan(parts, notes, takesPeriod, attempt)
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

/** Null: one of this attempt's ids belongs to a copy that has been edited or deleted, so all notes need others. */
async function plan(
  parts: MovingParts,
  notes: readonly ArrivingNote[],
  takesPeriod: TakesPeriod,
  attempt: number,
): Promise<readonly PlannedNote[] | null> {
  const { links, attachments, documents } = parts
  const ids = new Map(notes.map(({ key }) => [key, textHash(`${key}\n${attempt}`).slice(0, 32)]))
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
  const destinationOf = (to: string): Destination | undefined => {
    const id = ids.get(to)
    if (id === undefined) return attachments.at(to) ?? undefined
    return dataFiles.of(id) ?? attachments.dataFiles.of(id) ?? names.get(id)
  }
  const planned: PlannedNote[] = []
  for (const each of named) {
    const { id } = each.names
    const place = { names, files, location: each.names, home: homeOfNote(null) }
    const edits = linkEdits(each.note, place, destinationOf)
    if (documents.isIdTaken(id)) {
      const isUntouched = (await links.notes.text(id)) === applyEdits(each.note.body, edits)
      if (!isUntouched || links.notes.note(id)?.trashed !== false) return null
    }
    planned.push({ ...each, edits })
    await slice()
  }
  return planned
}
