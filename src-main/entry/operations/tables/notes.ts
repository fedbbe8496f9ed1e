/** Listing, reading and writing notes, and renaming notebooks and tags. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { type NoteSummary, summariesPerRequestMax } from '../../../../src-shared/ipc/contract.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import {
  newNote,
  noteEdit,
  noteMetadata,
  summaryFields,
} from '../../../../src-shared/ipc/note-schemas.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  string,
  strings,
} from '../../../../src-shared/ipc/public-schema.ts'
import {
  changesSchema,
  noteIdSchema,
  notesPerRequestMax,
  someFields,
} from '../../../../src-shared/ipc/schemas.ts'
import {
  mergedBodyBytesMax,
  notebookLengthMax,
} from '../../../../src-shared/notes/replicated/limits.ts'
import { listLimitDefault, listLimitMax } from '../../../core/notes/reading/note-list.ts'
import { knownRenameOf } from '../../../core/notes/renaming/rename-feed.ts'
import type { EditNote } from '../../../core/notes/writes/write-requests.ts'
import { guest, guestMember, nothing, route } from '../operation.ts'
import { flag, integer, note, noteWrite, oneOf, text, wait } from '../parameters.ts'
import { historyMark, listAt, moment, momentParams, readAt, whenOf } from '../past-routes.ts'
import { regexOf } from '../regex-query.ts'
import {
  dataNotesOption,
  file,
  isPending,
  oneNote,
  publicFile,
  saved,
  unchangedQueries,
  written,
} from '../shared-schemas.ts'
import { limitedWrite, requireNotebook, within } from '../within.ts'

const title = noteEdit.shape.title
const noteEdits = z.strictObject({ edits: z.array(noteEdit).max(notesPerRequestMax) })
const listPart = z.strictObject({ ids: z.array(noteIdSchema).max(summariesPerRequestMax) })
const noteIds = z.strictObject({ ids: z.array(noteIdSchema).max(notesPerRequestMax) })
const deletion = noteIds.extend({ confirmed: boolean.optional() })
const name = string.max(notebookLengthMax)
const nameChange = z.strictObject({ what: z.enum(['notebook', 'tag']), from: name, to: name })

/** Only bounds parsing. The device checks the real limit in UTF-8 bytes, which results in 413. */
const body = string.max(2 * mergedBodyBytesMax)
const edits = { title, ...noteMetadata }
const textChange = z.strictObject({ baseRev: int.min(0), changes: changesSchema })
const fieldChange = z
  .strictObject(edits)
  .refine(
    (edit) => Object.keys(edit).length > 0,
    `expected one of ${Object.keys(edits).join(', ')}`,
  )
/** Picks the schema by the fields present, so that a validation error refers to the form that the client meant. */
const patch = z.looseObject({}).transform((fields, context) => {
  const isChange = 'changes' in fields || 'baseRev' in fields
  const read = (isChange ? textChange : fieldChange).safeParse(fields)
  if (read.success) return read.data
  for (const { path, message } of read.error.issues) {
    context.addIssue({ code: 'custom', path, message })
  }
  return z.NEVER
})

const noteFields = () => ({
  ...summaryFields(),
  inlineTags: strings,
  files: z.array(file),
  history: historyMark,
})
const listedNote = namedObject('ListedNote', noteFields)
const wholeNote = namedObject('Note', () => ({
  ...noteFields(),
  body: string,
  draft: string.optional(),
  pending: int.optional(),
  moment,
}))

/** In the window, only a new title counts as an edit. Tags do not, unlike in the API. */
function organizing<Edit extends EditNote>(edit: Edit): Edit {
  return { ...edit, keepsDate: edit.title === undefined && edit.updatedAt === undefined }
}

export const noteOperations = [
  // The top rows of the list, which a window draws before it has the whole list.
  guest.call('notes/first', dataNotesOption, (option, { notes }) => notes.first(option)),
  // Requested while the device starts: one note's text with all saved edits. Null: wait for `notes/open`.
  guest.call('notes/first-text', oneNote, ({ id }, { notes }) => notes.firstText(id)),
  guest.call('notes/list', dataNotesOption, (option, { notes }) => notes.all(option)),
  // The same list in parts: all ids in its order, then the summaries of some. Notes that are gone by then are left out.
  guest.call('notes/ids', dataNotesOption, (option, { notes }) => notes.ids(option)),
  guest.call('notes/summaries', listPart, ({ ids }, { notes }) => notes.summaries(ids)),
  route('GET /v1/notes', 'List notes, newest first; a query finds no other forms of its words', {
    params: {
      query: text,
      regex: flag,
      tag: text,
      notebook: text,
      trashed: flag,
      limit: integer(1, listLimitMax, listLimitDefault),
      cursor: text,
      ...momentParams,
      dataNotes: flag,
      within,
    },
    output: object(() => ({
      notes: z.array(listedNote),
      cursor: string.nullable(),
      moment,
      complete: boolean.optional(),
    })),
    run: async ({ at, index, ...asked }, device, { within }) => {
      const { notes, files } = device
      const request = { ...asked, regex: await regexOf(asked), notebooks: within }
      const when = whenOf(at, index, within)
      if (when !== null) return listAt(device, when, request)
      const page = await notes.list(request)
      if (!page.ok) return page
      const rows = page.value.notes.map(async (row) =>
        toListItem(row, within ? [] : await files.linkedFrom(row.id)),
      )
      return { notes: await Promise.all(rows), cursor: page.value.cursor }
    },
  }),
  route('GET /v1/notes/{id}', 'Read a note', {
    params: { id: note, read: oneOf('local', 'linearizable'), ...momentParams, within },
    output: wholeNote,
    run: async ({ id, read, at, index }, device, { within }) => {
      const when = whenOf(at, index, within)
      const found = await device.notes.read(id, { linearizable: read === 'linearizable' })
      if (!found.ok) return found
      if (when !== null) return readAt(device, when, id)
      const { summary, files, body, draft, pending } = found.value
      const unsent = pending > 0 ? { draft: draft ?? body, pending } : { pending: undefined }
      return { ...toListItem(summary, within ? [] : files), body, ...unsent }
    },
  }),

  guest
    .write(
      'notes/create',
      // `dataKind`: for the copy of a canvas or a view spec.
      newNote.extend({ dataKind: z.enum(['canvas', 'base']).optional() }),
      (note, { notes }, { wait, within }) => {
        requireNotebook(within, note.notebook ?? null)
        return notes.create(note, wait)
      },
      ({ id }) => ({ id }),
    )
    .route('POST /v1/notes', 'Create a note', {
      params: { wait, within },
      body: newNote.extend({
        body: body.optional(),
        title: title.transform((title) => title ?? undefined).optional(),
      }),
      ...written,
      isCreated: (write) => write.state === 'applied' && !write.isRepeat,
    }),
  route('PUT /v1/notes/{id}', 'Replace the text of a note', {
    params: noteWrite,
    body: z.strictObject({ body, baseRev: int.min(0).optional(), ...someFields }),
    ...written,
    run: ({ id, baseRev = null, ...note }, { notes }, { wait }) =>
      notes.putText(id, { ...note, baseRev, keepsPatchedTags: true }, wait),
  }),
  route('POST /v1/notes/{id}/append', 'Add text to the end of a note', {
    params: limitedWrite,
    body: z.strictObject({ text: string.min(1) }),
    ...written,
    run: ({ id, text }, { notes }, { wait }) => notes.appendText(id, text, wait),
  }),
  route('POST /v1/notes/{id}/replace', 'Replace a passage that occurs once in a note', {
    params: limitedWrite,
    body: z.strictObject({ find: string.min(1), replace: string }),
    ...written,
    run: async ({ id, ...replacement }, device, { wait }) =>
      (await device.member()).writes().replacePassage(id, replacement, wait),
  }),
  route('POST /v1/notes/{id}/merge', 'Merge the difference between two texts into a note', {
    params: noteWrite,
    body: z.strictObject({ base: string, body: string }),
    ...written,
    run: ({ id, ...merge }, { notes }, { wait }) => notes.mergeText(id, merge, wait),
  }),
  route('PATCH /v1/notes/{id}', 'Apply a change set to a note, or set its fields', {
    params: limitedWrite,
    body: patch,
    documentedBody: z.union([textChange, fieldChange]),
    ...written,
    run: ({ id, ...edit }, { notes }, { wait, within }) => {
      if ('changes' in edit) return notes.changeText(id, edit, wait)
      if (edit.notebook !== undefined) requireNotebook(within, edit.notebook)
      return notes.edit(id, { ...edit, isPatch: true }, wait, within)
    },
  }),
  guest.write('notes/edit', noteEdit, ({ id, ...edit }, { notes }, { wait }) =>
    notes.edit(id, organizing(edit), wait),
  ),
  // Every edit is attempted, even if one fails.
  guest.write('notes/edit-all', noteEdits, ({ edits }, { notes }) =>
    notes.editAll(edits.map(organizing)),
  ),

  // A window names several notes at once, and a route one.
  guest.write('notes/trash', deletion, (request, { notes }) => notes.markAll('trash', request)),
  guest.write('notes/purge', deletion, (request, { notes }) => notes.markAll('purge', request)),
  guest.write('notes/restore', noteIds, (request, { notes }) => notes.markAll('restore', request)),
  route('DELETE /v1/notes/{id}', 'Move a note to the trash, or delete it permanently', {
    params: { ...limitedWrite, purge: flag },
    ...written,
    run: ({ id, purge }, { notes }, { wait }) => notes.mark(purge ? 'purge' : 'trash', id, wait),
  }),
  route('POST /v1/notes/{id}/restore', 'Restore a note from the trash', {
    params: limitedWrite,
    ...written,
    run: ({ id }, { notes }, { wait }) => notes.mark('restore', id, wait),
  }),

  // Renames a notebook or a tag, and those nested in it, also in notes that arrive later.
  guestMember.write(
    'names/rename',
    nameChange,
    (change, member, { wait }) => member.links.allRenames.rename(change, wait),
    (renamed) => renamed.unchangedQueries ?? null,
  ),
  // The latest of those renames, from any device, oldest first.
  guest.call('names/renames', nothing, async (_request, device) => {
    const { selfId, renames } = await device.member()
    const feed = device.renameFeed ?? { device: selfId, renames: renames.recent }
    return { device: feed.device, renames: feed.renames.map(knownRenameOf) }
  }),
  // Takes a rename back in the views, queries and settings that have followed it.
  guestMember.write('names/restore-in-views', nameChange, async (change, member) => {
    await member.links.allRenames.restoreNamers(change)
    return ok(null)
  }),
  renameRoute('notebook'),
  renameRoute('tag'),
] as const

function renameRoute<What extends 'notebook' | 'tag'>(what: What) {
  return route(`POST /v1/${what}s/rename`, `Rename a ${what}, and those nested in it`, {
    params: { wait, dataNotes: flag },
    // The device checks the names.
    body: z.strictObject({ from: string.min(1), to: string.min(1) }),
    output: object(() => ({
      from: string,
      to: string,
      notes: int,
      index: int.optional(),
      unchangedQueries,
      state: saved,
    })),
    isPending,
    run: async ({ dataNotes, ...names }, device, { wait }) => {
      const { links, view } = await device.member()
      const renamed = await links.allRenames.rename({ what, ...names }, wait)
      if (!renamed.ok) return renamed
      const { index } = renamed.value
      const progress = index === null ? ({ state: 'saved' } as const) : { index }
      return {
        ...names,
        notes: view.filterByKind(renamed.value.notes, { dataNotes }).length,
        unchangedQueries: renamed.value.unchangedQueries,
        ...progress,
      }
    },
  })
}

function toListItem(note: NoteSummary, files: readonly FileInfo[]) {
  return { ...note, inlineTags: note.inlineTags ?? [], files: files.map(publicFile) }
}
