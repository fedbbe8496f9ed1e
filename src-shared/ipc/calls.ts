/**
 * Every call that a window may make: its name, request schema and response type. Preload, main process, headless device and
 * window all use this table.
 */

import { z } from 'zod'
import type { DeviceId, NoteId } from '../base/ids.ts'
import { fileBytesMax, filePathLengthMax } from '../files/file.ts'
import { queryLengthMax } from '../notes/query.ts'
import {
  bodyBytesMax,
  mergedBodyBytesMax,
  notebookLengthMax,
  pathLengthMax,
  tagLengthMax,
} from '../notes/replicated/limits.ts'
import { backupCalls } from './backup-calls.ts'
import { type Call, type CallError, call } from './call.ts'
import {
  type EventName,
  type Events,
  type FirstRow,
  type NoteSummary,
  type OpenedNote,
  type Presence,
  type SearchResult,
  type StepBatch,
  searchLimitMax,
  type WindowId,
} from './contract.ts'
import { dailyCalls } from './daily-calls.ts'
import type {
  Consequences,
  DestructiveAction,
  DoctorReport,
  Nearby,
  PairingState,
  Reached,
  Unsent,
} from './devices.ts'
import type { AddedFile, FileInfo, ListedFile } from './files.ts'
import type { HistoryPage, Review, VersionWithText } from './history.ts'
import type { ImportPreview, ImportProgress, ImportReport, ImportUndone } from './imports.ts'
import { linkCalls } from './link-calls.ts'
import {
  addressSchema,
  authorLengthMax,
  changesSchema,
  choiceSchema,
  chosenNotesSchema,
  codeSchema,
  confirmSchema,
  conflictChoicesSchema,
  cursorsPerReportMax,
  destinationSchema,
  deviceIdSchema as deviceId,
  deviceNameSchema,
  importFilesPerRequestMax,
  linksPerRequestMax,
  noteIdSchema as noteId,
  noteMetadata,
  notesPerRequestMax,
  reviewSchema,
  someFields,
  sourceSchema,
  stepsPerPushMax,
  tagsSchema,
  timeSchema,
  titleSchema as title,
  trimmedAddressSchema,
  votersSchema,
  welcomeSchema,
} from './schemas.ts'
import type { Status } from './status.ts'

const nothing = z.null()
/** The limit is in UTF-8 bytes. A UTF-16 unit takes at least one byte, so this first check rejects no valid text. */
const body = z.string().max(bodyBytesMax)
const run = z.string().min(1).max(authorLengthMax)
const importRun = z.strictObject({ run, source: sourceSchema })
const path = z.string().min(1).max(pathLengthMax)
/** A link to a file, or the address of an image on the web. */
const fileLink = z.string().max(2 * filePathLengthMax)
/** One chunk of an upload that is too large for one call. Chunks are sent in order. */
const chunk = {
  /** Byte offset of the chunk. */
  from: z.int().min(0).max(fileBytesMax),
  bytes: z.base64(),
  isLast: z.boolean(),
}
const scope = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['all', 'pinned', 'trash', 'review']) }),
  z.strictObject({
    kind: z.literal('notebook'),
    notebook: z.string().min(1).max(notebookLengthMax),
  }),
  z.strictObject({ kind: z.literal('tag'), tag: z.string().min(1).max(tagLengthMax) }),
])
const noteEdit = z.strictObject({
  id: noteId,
  title: title.nullable().optional(),
  tags: z.strictObject({ add: tagsSchema, remove: tagsSchema }).optional(),
  ...someFields,
})
const noteIds = z.strictObject({ ids: z.array(noteId).max(notesPerRequestMax) })
const version = z.int().min(0)
const offset = z.int().min(0).max(mergedBodyBytesMax)
const cursors = z.array(z.strictObject({ anchor: offset, head: offset })).max(cursorsPerReportMax)
const step = z.strictObject({
  author: z.string().min(1).max(authorLengthMax),
  changes: changesSchema,
})
const importedFile = z.strictObject({ path, bytes: z.base64(), modifiedAt: timeSchema.optional() })
const importedPart = importedFile.extend({ source: sourceSchema, ...chunk })
const oneNote = z.strictObject({ id: noteId })
const oneDevice = z.strictObject({ id: deviceId })

export const calls = {
  ...linkCalls,
  ...backupCalls,
  ...dailyCalls,
  'status/get': call(nothing).returns<Status>(),
  /**
   * Responds at once, so that a window can detect a stuck main process. `install` identifies this install and never changes, even
   * in another group. `window` identifies the caller; it is the author id of text steps made for it (an import, a review).
   */
  'status/alive': call(nothing).returns<{ install: string; window: WindowId }>(),
  /** The user has read this field of `Status`. It is null or empty from now on, in every window, until there is something new. */
  'status/dismiss': call(z.enum(['caution', 'loss', 'upgrade', 'keptNotes'])).returns<null>(),
  /**
   * The top rows of the list, answered at once: while the device replays its log, the rows that it saved last. All other calls
   * except `status/alive` and `notes/first-text` wait for the replay.
   */
  'notes/first': call(nothing).returns<readonly FirstRow[]>(),
  /** While the device replays its log: one note's text with all saved edits. Null: wait for `notes/open`. */
  'notes/first-text': call(oneNote).returns<string | null>(),
  'notes/list': call(nothing).returns<readonly NoteSummary[]>(),
  'notes/open': call(oneNote).tries<OpenedNote>(),
  'notes/close': call(oneNote).returns<null>(),
  /**
   * Takes steps made at `version` and answers when they are durable; the window keeps them until then.
   * `behind`: the window must apply the steps in `missed` and try again.
   */
  'notes/push': call(
    z.strictObject({ id: noteId, version, steps: z.array(step).max(stepsPerPushMax) }),
  ).tries<{ version: number }, CallError | { kind: 'behind'; missed: StepBatch }>(),
  /** Answers when all that was typed into the note until now is durable: for a window that lost the response to a push. */
  'notes/kept': call(oneNote).tries<null>(),
  /** For a window that lost events: everything since its version, or null when that is no longer known (open it again). */
  'notes/pull': call(z.strictObject({ id: noteId, version })).returns<StepBatch | null>(),
  'notes/create': call(
    z.strictObject({
      id: noteId.optional(),
      title: title.optional(),
      body: body.optional(),
      ...noteMetadata,
    }),
  ).tries<{ id: NoteId }>(),
  'notes/edit': call(noteEdit).tries<null>(),
  /** Every edit is attempted, even if one fails. */
  'notes/edit-all': call(
    z.strictObject({ edits: z.array(noteEdit).max(notesPerRequestMax) }),
  ).tries<null>(),
  /** More than `bulkConfirmMin` notes need `confirmed`: the window has asked the user. */
  'notes/trash': call(noteIds.extend({ confirmed: z.boolean().optional() })).tries<null>(),
  'notes/restore': call(noteIds).tries<null>(),
  'notes/purge': call(noteIds.extend({ confirmed: z.boolean().optional() })).tries<null>(),
  /** Renames a notebook or a tag, and those nested in it, also in notes that arrive later. */
  'names/rename': call(
    z.strictObject({
      what: z.enum(['notebook', 'tag']),
      from: z.string().max(notebookLengthMax),
      to: z.string().max(notebookLengthMax),
    }),
  ).tries<null>(),
  /** Versions of a note's text, a page at a time; `cursor` from the page before. */
  'notes/history': call(
    z.strictObject({ id: noteId, cursor: z.string().max(20).nullable() }),
  ).tries<HistoryPage>(),
  'notes/version': call(z.strictObject({ id: noteId, rev: version })).tries<VersionWithText>(),
  /** Every device forgets the versions before this one, for ever. */
  'notes/forget': call(z.strictObject({ id: noteId, before: version })).tries<null>(),
  'notes/reviews': call(oneNote).tries<readonly Review[]>(),
  /** `places`: one choice for each conflict, in order; absent: `as` holds for all. */
  'notes/resolve': call(
    z.strictObject({
      id: noteId,
      review: reviewSchema,
      as: choiceSchema,
      places: conflictChoicesSchema,
    }),
  ).tries<null>(),
  'notes/search': call(
    z.strictObject({
      query: z.string().max(queryLengthMax),
      within: scope,
      limit: z.int().min(1).max(searchLimitMax),
      /** Also count the matches beyond `limit`, which takes longer. */
      isCounted: z.boolean().optional(),
    }),
  ).returns<SearchResult>(),
  /** Hands over files of any format, in order; a large one in chunks. `isFirst` starts a run and discards the window's last. */
  'imports/add': call(
    z.strictObject({
      run,
      isFirst: z.boolean(),
      parts: z.array(importedPart).max(importFilesPerRequestMax),
    }),
  ).tries<null>(),
  /** Reads the run's files without changing anything. May be repeated: with `confirmed` after `to-confirm`, or with a code page. */
  'imports/preview': call(
    z.strictObject({
      run,
      language: z.string().max(64),
      codePage: z.string().max(64).optional(),
      confirmed: z.boolean().optional(),
    }),
  ).tries<ImportPreview>(),
  'imports/start': call(
    z.strictObject({
      run,
      notebook: destinationSchema.optional(),
    }),
  ).tries<ImportReport>(),
  'imports/progress': call(nothing).returns<ImportProgress>(),
  /** Discards the window's run. If it is importing, it stops and answers with its report. */
  'imports/cancel': call(nothing).returns<null>(),
  'imports/undo': call(z.strictObject({ id: z.string().max(64) })).tries<ImportUndone>(),
  'files/import': call(
    importRun.extend({ files: z.array(importedFile).max(importFilesPerRequestMax) }),
  ).tries<ImportReport>(),
  /**
   * A zip in base64 chunks, in order. Null: send the next chunk. A zip that expands to far more than its size is rejected as
   * `to-confirm`, and accepted when it is sent again with `confirmed`.
   */
  'files/zip': call(
    importRun.extend({ ...chunk, confirmed: z.boolean().optional() }),
  ).tries<ImportReport | null>(),
  /** An imported attachment that is too large for one call, in chunks. Null: send the next chunk. */
  'files/attach': call(importRun.extend({ path, ...chunk })).tries<ImportReport | null>(),
  /** A file for a note, in chunks. Null: send the next chunk. The last response waits until bytes and name are durable here. */
  'files/add': call(
    z.strictObject({ run, note: noteId, name: z.string().max(filePathLengthMax), ...chunk }),
  ).tries<AddedFile | null>(),
  /** Resolves each link to a file, in order; null where there is none. */
  'files/look': call(
    z.strictObject({ note: noteId, links: z.array(fileLink).max(linksPerRequestMax) }),
  ).returns<readonly (FileInfo | null)[]>(),
  /** Allows this web image to be loaded through the device. */
  'files/want': call(z.strictObject({ address: fileLink })).returns<null>(),
  /** Downloads an image from the web and adds it as a file of the note. */
  'files/keep': call(z.strictObject({ note: noteId, address: fileLink })).tries<AddedFile>(),
  /** The files that an export of these notes (null: all) would lack, because they are not on this device. */
  'files/missing': call(z.strictObject({ ids: chosenNotesSchema.shape.ids.nullable() })).returns<
    readonly string[]
  >(),
  /** The largest first. */
  'files/list': call(nothing).returns<readonly ListedFile[]>(),
  /** For each file that no note links to any more: how many older versions do, by path. Reads every note's history. */
  'files/past': call(nothing).returns<Readonly<Record<string, number>>>(),
  /** Trashes, restores or purges a file. */
  'files/mark': call(
    z.strictObject({
      path: z.string().max(2 * filePathLengthMax + 1),
      as: z.enum(['kept', 'trashed', 'purged']),
    }),
  ).tries<null>(),
  'presence/get': call(nothing).returns<Presence>(),
  /** The note that this window has open and its cursors at `version`; null: no note is open. */
  'presence/tell': call(
    z.strictObject({ id: noteId, version, cursors }).nullable(),
  ).returns<null>(),
  'presence/turn': call(z.strictObject({ on: z.boolean() })).returns<Presence>(),
  'devices/nearby': call(nothing).returns<readonly Nearby[]>(),
  'devices/add': call(
    z.strictObject({ address: addressSchema, code: codeSchema, bring: z.boolean() }),
  ).tries<{ id: DeviceId }>(),
  /** Tries to reach a member at this address. `detail` describes the result. */
  'devices/reach': call(
    z.strictObject({ id: deviceId, address: trimmedAddressSchema }),
  ).tries<Reached>(),
  'devices/rename': call(z.strictObject({ id: deviceId, name: deviceNameSchema })).tries<null>(),
  /** The consequences of removing a device, shown before the user confirms. */
  'devices/consequences': call(oneDevice).returns<Consequences>(),
  /** `successor`: the learner that replaces the removed voter; null: any suitable one. */
  'devices/remove': call(
    z.strictObject({ id: deviceId, successor: deviceId.nullable() }),
  ).tries<null>(),
  /** Diagnoses the connections to the other devices. Takes some seconds. */
  'devices/doctor': call(nothing).returns<DoctorReport>(),
  'devices/lead': call(oneDevice).tries<null>(),
  /** Promotes a learner. If the voter limit is reached, it replaces the voter that is online least. */
  'devices/vote': call(oneDevice).tries<null>(),
  /** Sets the maximum number of voters. */
  'devices/voters': call(votersSchema).tries<null>(),
  /** The consequences of `devices/recover`, and the confirmation that the user must type. */
  'devices/recovering': call(nothing).returns<DestructiveAction>(),
  /** Founds a new group with what this device holds; the old files lie at `backup`, in the data directory. */
  'devices/recover': call(confirmSchema).tries<{ backup: string }>(),
  /** The consequences of erasing a removed device, and the confirmation that the user must type. */
  'devices/erasing': call(nothing).returns<DestructiveAction>(),
  'devices/erase': call(confirmSchema).tries<null>(),
  /** Notes with edits that never reached the others. */
  'devices/unsent': call(nothing).returns<readonly Unsent[]>(),
  'pairing/get': call(nothing).returns<PairingState>(),
  'pairing/open': call(nothing).tries<PairingState>(),
  'pairing/close': call(nothing).returns<PairingState>(),
  /** A member shows the code, and the new device types it. */
  'pairing/host': call(nothing).tries<PairingState>(),
  /** Accepts or rejects the device that asks to join. */
  'pairing/answer': call(welcomeSchema).returns<PairingState>(),
} as const

type Table = typeof calls

export type CallName = keyof Table

export function isCallName(name: unknown): name is CallName {
  return typeof name === 'string' && Object.hasOwn(calls, name)
}

export type Calls = {
  readonly [N in CallName]: Table[N] extends Call<infer Params, infer Result>
    ? { readonly params: Frozen<Params>; readonly result: Result }
    : never
}

/** Deep readonly. */
type Frozen<T> = T extends string | number | boolean | null | undefined
  ? T
  : { readonly [K in keyof T]: Frozen<T[K]> }

export interface Bridge {
  call<N extends CallName>(name: N, request: Calls[N]['params']): Promise<Calls[N]['result']>
  subscribe<N extends EventName>(name: N, listener: (event: Events[N]) => void): () => void
}
