/** Attachments. */

import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { canvasLengthMax } from '../../../../src-shared/canvas/canvas.ts'
import { addressOf, fileBytesMax, filePathLengthMax } from '../../../../src-shared/files/file.ts'
import { type FileInfo, unreadReasons } from '../../../../src-shared/ipc/files.ts'
import { linksPerRequestMax } from '../../../../src-shared/ipc/links.ts'
import { int, object, string, strings } from '../../../../src-shared/ipc/public-schema.ts'
import {
  chosenNotesSchema,
  noteIdSchema as note,
  someFields,
} from '../../../../src-shared/ipc/schemas.ts'
import { parseAttachmentFolder } from '../../../../src-shared/notes/attachment-folder.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { NotesDevice } from '../../../app/guest/notes-device.ts'
import { noSuchFile } from '../../../core/attachments/errors.ts'
import {
  addText,
  listOpenable,
  readText,
  replaceText,
} from '../../../core/attachments/text-files.ts'
import type { Result } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import type { ListFiles } from '../../../features/files/file-api.ts'
import { homeIn, linkToPage, suggestFiles } from '../../../features/files/link-names.ts'
import { replaceHere } from '../../../features/files/replacing.ts'
import { findQuotes } from '../../../features/links/file-quotes.ts'
import { stateFrom } from '../../../logic/replicated/files/codec.ts'
import { call, fallible, guest, guestMember, nothing, route } from '../operation.ts'
import { filePath, flag, invalid, parameter, wait } from '../parameters.ts'
import { noSuchRoute, ProblemError, unwrap } from '../problem.ts'
import {
  bodyChunks,
  chunk,
  dataNotesOption,
  file,
  fileFields,
  isPending,
  originSchema,
  publicFile,
  runSchema as run,
  saved,
  withBytes,
} from '../shared-schemas.ts'

/** A link to a file, or the address of an image on the web. */
const address = string.max(2 * filePathLengthMax)
const fileChunk = z.strictObject({
  run,
  note: originSchema,
  name: string.max(filePathLengthMax),
  ...chunk,
})
const noteLinks = z.strictObject({
  note: originSchema,
  links: z.array(address).max(linksPerRequestMax),
})
const noteText = z.strictObject({ note, text: string.max(mergedBodyBytesMax) })
const shownNotes = z.strictObject({ ids: z.array(note).max(linksPerRequestMax) })
const exportedNotes = z.strictObject({ ids: chosenNotesSchema.shape.ids.nullable() })
const namedFile = z.strictObject({ path: string.max(2 * filePathLengthMax + 1) })
const replacementChunk = fileChunk.omit({ note: true }).extend(namedFile.shape)
const newPath = namedFile.shape.path.min(1)
/** True: the change needs no majority. It is saved and shown here, and committed later. */
const queue = z.boolean().optional()
const newName = namedFile.extend({ to: newPath, queue })
const newTarget = namedFile.extend({ from: originSchema, to: newPath })
const mark = namedFile.extend({ as: z.enum(['kept', 'trashed', 'purged']), queue })
const filePage = namedFile.extend({
  page: int.min(1),
  selection: z.array(int.min(0)).length(4).optional(),
  label: address.optional(),
  from: originSchema.optional(),
})
const typedName = z.strictObject({ query: string.max(filePathLengthMax), from: note.nullable() })
const newText = namedFile.extend({
  text: string.max(canvasLengthMax),
  baseHash: string.regex(/^[0-9a-f]{64}$/),
})
const newDataFile = z.strictObject({
  kind: z.enum(['canvas', 'base']),
  name: string.max(filePathLengthMax),
  text: string.max(canvasLengthMax),
  notebook: someFields.notebook,
})
const linkingNote = parameter({ type: 'string' }, (id, name) =>
  id === null || isNoteId(id) ? id : invalid(name, 'the id of a note'),
)

const awaitPublicFile = async (marking: Result<FileInfo>) => publicFile(unwrap(await marking))

const searchability = z.object({
  state: z.enum(['pending', 'searchable', 'partial', 'not-searchable']),
  reason: z.enum(unreadReasons).optional(),
})

async function listWithPdfInfo(device: NotesDevice, filter: ListFiles, withPictures: boolean) {
  return (await device.member()).pdfs.addSearchability(
    await device.files.list(filter),
    withPictures,
  )
}

interface RenameRequest {
  readonly path: string
  readonly to: string
  readonly queue?: boolean | null | undefined
}

async function renameFile(device: NotesDevice, request: RenameRequest, wait: Wait) {
  const queueing = request.queue ? wait : undefined
  return (await device.member()).links.fileRenames.rename(request.path, request.to, queueing)
}

const attachmentFolder = string.refine(
  (typed) => parseAttachmentFolder(typed) !== null,
  'expected the path of a folder',
)

export const fileOperations = [
  // The largest first.
  guest.call('files/list', dataNotesOption, async (option, device) =>
    (await listWithPdfInfo(device, { note: null, unused: null, ...option }, true)).toSorted(
      (a, b) => b.size - a.size,
    ),
  ),
  route('GET /v1/files', 'List attachments', {
    params: { note: linkingNote, unused: flag, pictures: flag, dataNotes: flag },
    output: object(() => ({
      files: z.array(
        z.object({
          ...fileFields,
          notes: strings,
          canvases: strings.optional(),
          search: searchability.optional(),
        }),
      ),
    })),
    run: async ({ pictures, ...filter }, device) => ({
      files: (await listWithPdfInfo(device, filter, pictures ?? false)).map((each) => ({
        ...each,
        ...publicFile(each),
      })),
    }),
  }),
  // `file` is null if there is none at this path.
  guest.call('files/info', namedFile, async ({ path }, { files }) => ({
    file: await files.infoAt(path),
  })),
  // Responds when a file that this device skips has arrived.
  fallible('files/fetch', namedFile, async ({ path }, { files }) => {
    const opened = await files.open(path)
    return opened.ok ? ok(opened.value.info) : opened
  }),
  // The file that a canvas or a view spec is; null for any other note.
  guestMember.call('files/of-note', z.strictObject({ id: note }), ({ id }, { attachments }) => {
    const record = attachments.dataFiles.of(id)
    return { file: record && attachments.info(record) }
  }),
  // `dataNotes`: the caller lists canvases and view specs among its notes, so those that are notes are left out.
  guestMember.call(
    'files/openable',
    z.strictObject({ dataNotes: z.boolean() }).nullable(),
    (request, member) => listOpenable(member, request?.dataNotes),
  ),
  // For the completion of a link.
  guestMember.call('files/names', typedName, ({ query, from }, member) =>
    suggestFiles(member, query, from),
  ),
  guestMember.call('files/page-link', filePage, (request, member) => ({
    link: linkToPage(member, request),
  })),
  // The links to passages of a PDF, in the notes outside Trash.
  guestMember.call('files/quotes', namedFile, async ({ path }, member) => {
    const file = member.attachments.at(path)
    if (file === null) return []
    return findQuotes(member.links, file, (link, from) => {
      const found = member.attachments.names.resolve(link, homeIn(member, from))
      return found !== null && addressOf(found) === addressOf(file)
    })
  }),
  guestMember.call('files/text', namedFile, ({ path }, member) => readText(member, path)),
  // Responds when the new content is durable here, also without a majority.
  guestMember.fallible('files/replace-text', newText, (text, member) => replaceText(member, text)),
  // Adds a canvas or a view spec.
  guestMember.fallible('files/new-text', newDataFile, (file, member) => addText(member, file)),
  // Resolves each link to a file, in order; null where there is none.
  guest.call('files/look', noteLinks, ({ note, links }, { files }) =>
    files.resolveLinks(note, links),
  ),
  // The picture of each note for the list, in order; null where there is none.
  guest.call('files/thumbnails', shownNotes, ({ ids }, { files }) => files.thumbnails(ids)),
  // The text with which a copy of the note shows the same files.
  guest.call('files/relink', noteText, ({ note, text }, { files }) =>
    files.relinkForCopy(note, text),
  ),
  // The embedded notes and the attachments that an export of these notes (null: all) would lack.
  call('files/missing', exportedNotes, ({ ids }, { transfer }) => transfer.leftOut(ids)),
  // For each file that no note links to any more: how many older versions do, by path. Reads every note's history.
  call('files/past', nothing, (_, { files }) => files.inOlderVersions()),
  // A file for a note, in chunks. Null: send the next chunk. The last response waits until bytes and name are durable here.
  guest.fallible('files/add', fileChunk, (part, { files }, { window }) =>
    files.addChunk(withBytes(part), window),
  ),
  // Points a note's or a canvas's links to the file at `to`, the path that `files/add` has returned.
  guestMember.fallible('files/replace-here', newTarget, (request, member, { window }) =>
    replaceHere(member, member.writes(window), request),
  ),
  call('files/folder', nothing, (_, { files }) => files.folder.get()),
  call(
    'files/choose-folder',
    z.strictObject({ folder: attachmentFolder }),
    ({ folder }, { files }) => {
      files.folder.set(parseAttachmentFolder(folder) ?? '')
      return null
    },
  ),
  // New content for a file, in chunks like those of `files/add`. It needs no majority.
  fallible('files/replace', replacementChunk, (part, { files }, { window }) =>
    files.replacements.add(withBytes(part), window),
  ),
  route('PUT /v1/files/{+path}', 'Add or replace an attachment', {
    params: { wait, path: filePath, replace: flag },
    consumes: '*/*',
    output: object(() => ({ ...fileFields, state: saved })),
    run: async ({ path, replace }, { files }, { wait, http }) => {
      if (Number(http.req.header('content-length')) > fileBytesMax)
        throw new ProblemError(
          'too-large',
          `The file is larger than ${fileBytesMax / 2 ** 30} GiB.`,
        )
      const bytes = bodyChunks(http.env.incoming)
      const { info, state } = unwrap(await files.put(path, bytes, wait, replace === true))
      return {
        ...publicFile(info),
        ...(state === 'saved' && { state }),
        isNew: state === 'applied',
      }
    },
    isCreated: ({ isNew }) => isNew,
    isPending: ({ state }) => state === 'saved',
  }),
  // Allows this web image to be loaded through the device.
  call('files/want', z.strictObject({ address }), ({ address }, { files }) =>
    files.requested.add(address),
  ),
  // Downloads an image from the web and adds it as a file of the note.
  fallible('files/keep', z.strictObject({ note, address }), ({ note, address }, { files }) =>
    files.saveFromWeb(note, address),
  ),
  // Responds when the group has the new path, and the repaired links are saved here. With `queue`, at the latest when the rename is.
  fallible('files/rename', newName, (request, device, { wait }) =>
    renameFile(device, request, wait),
  ),
  route('PATCH /v1/files/{+path}', 'Rename or move an attachment, and repair the links to it', {
    params: { wait, path: filePath, queue: flag },
    body: z.strictObject({ to: newPath }),
    output: object(() => ({ ...fileFields, updated: strings, state: saved })),
    run: async (request, device, { wait }) => {
      const { attachments, documents, conditions } = await device.member()
      const renamed = unwrap(await renameFile(device, request, wait))
      const isCommitted = (): boolean =>
        attachments.isCommitted(renamed.path) &&
        renamed.updated.every((id) => documents.pending(id) === null)
      const isDone = renamed.state !== 'saved' && (await conditions.until(isCommitted, wait.ms))
      const state = isDone ? undefined : ('saved' as const)
      const info = await device.files.infoAt(renamed.path)
      const updated = renamed.updated.filter((id) => attachments.dataFiles.of(id) === null)
      return info === null ? fail(noSuchFile) : { ...publicFile(info), updated, state }
    },
    isPending: ({ state }) => state === 'saved',
  }),
  guest.write('files/mark', mark, ({ path, as, queue }, { files }, { wait }) =>
    files.mark(path, stateFrom(as), queue ? wait : undefined),
  ),
  route('DELETE /v1/files/{+path}', 'Move an attachment to the trash, or delete it permanently', {
    params: { wait, path: filePath, purge: flag, queue: flag },
    output: file,
    run: ({ path, purge, queue }, { files }, { wait }) =>
      awaitPublicFile(files.mark(path, purge ? 'purged' : 'trashed', queue ? wait : undefined)),
    isPending,
  }),
  route('POST /v1/files/{+path}/restore', 'Restore an attachment from the trash', {
    params: { wait, path: filePath, queue: flag },
    output: file,
    run: ({ path, queue }, { files }, { wait }) => {
      if (!path.endsWith('/restore')) throw noSuchRoute()
      const address = path.slice(0, -'/restore'.length)
      return awaitPublicFile(files.mark(address, 'active', queue ? wait : undefined))
    },
    isPending,
  }),
] as const
