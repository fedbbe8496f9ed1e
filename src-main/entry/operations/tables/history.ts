/** The versions of a note, and merges that wait for a review. */

import { z } from 'zod'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import {
  conflictExcerpt,
  historyRemains,
  mergeReview,
  noteVersion,
  retainedHistory,
  versionFields,
} from '../../../../src-shared/ipc/history.ts'
import {
  boolean,
  int,
  object,
  string,
  stringOrNull,
} from '../../../../src-shared/ipc/public-schema.ts'
import {
  bodyBytesMax,
  mergedBodyBytesMax,
  sectionsMax,
} from '../../../../src-shared/notes/replicated/limits.ts'
import type { NotesDevice } from '../../../app/guest/notes-device.ts'
import { listLimitDefault, listLimitMax } from '../../../core/notes/reading/note-list.ts'
import type { Edit } from '../../../core/notes/writes/planned-edit.ts'
import { restorationEdit } from '../../../core/notes/writes/restoring.ts'
import { withoutDroppedTags } from '../../../core/notes/writes/tag-edits.ts'
import { noSuchNote } from '../../../core/requests/errors.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import { forgetOlderVersions, previewForgetting } from '../../../features/history/forgetting.ts'
import { historyPageVersions, type VersionOption } from '../../../features/history/history-view.ts'
import { type ResolveReview, resolveReview } from '../../../features/history/resolve-review.ts'
import {
  pinRestoredPassage,
  previewRestore,
  restoreVersion,
} from '../../../features/history/restore-version.ts'
import { previewRevert, revert } from '../../../features/history/revert.ts'
import { fallible, guest, guestMember, guestRowsOn, route, write } from '../operation.ts'
import {
  flag,
  integer,
  invalid,
  makeRequired,
  note,
  parameter,
  text,
  wait,
  wholeNumber,
} from '../parameters.ts'
import { oneNote, pendingField, saved, written } from '../shared-schemas.ts'

/** A revision, or "title". */
const reviewId = string.regex(/^([0-9]{1,15}|title)$/)
const choice = z.enum(['mine', 'theirs', 'both', 'done'])
const ownText = z.strictObject({ text: string.max(bodyBytesMax) })
const oneVersion = z.strictObject({ version: string.max(64) })
/** One choice for each conflict, in order; absent: the one choice holds for all. */
const places = z
  .array(z.union([z.enum(['mine', 'theirs', 'both']), ownText, oneVersion]))
  .max(sectionsMax)
  .optional()
const resolution = oneNote.extend({ review: reviewId, as: choice, places })
/** A merge renumbers the pending versions. With `hash`, a request fails unless the version still has the text that was read. */
const seenVersion = { ...pendingField, hash: string.max(64).nullish() }
const seenParams = { pending: flag, hash: text }
const olderVersions = oneNote.extend({ before: int.min(0), ...seenVersion })
const range = { from: int.min(0), to: int.min(0) }
const page = oneNote.extend({ cursor: string.max(20).nullable(), ...pendingField })
const oneRevision = oneNote.extend({ rev: int.min(1), ...seenVersion })
const oldChange = oneNote.extend({ ...range, ...seenVersion })

const revision = parameter(
  { type: 'integer', minimum: 0 },
  (text, name) => wholeNumber(text) ?? invalid(name, 'a revision number'),
)
const cursor = parameter({ type: 'string' }, (text, name) =>
  text && wholeNumber(text) === null
    ? invalid(name, 'the cursor of the previous page')
    : text || null,
)
const review = parameter(
  { type: 'string' },
  (text, name) => reviewId.safeParse(text).data ?? invalid(name, 'a revision number or "title"'),
)

const viewOf = async (device: NotesDevice) => (await device.member()).historyView
const guestHistory = guestRowsOn(viewOf)

export const historyOperations = [
  guestHistory.fallible('notes/history', page, ({ id, ...request }, view) =>
    view.versions(id, { limit: historyPageVersions, ...request }),
  ),
  route('GET /v1/notes/{id}/history', 'List the versions of a note, newest first', {
    params: { id: note, limit: integer(1, listLimitMax, listLimitDefault), cursor, pending: flag },
    output: object(() => ({
      versions: z.array(noteVersion),
      cursor: stringOrNull,
      complete: boolean,
      loss: string.optional(),
      retention: string,
      kept: retainedHistory,
    })),
    run: async ({ id, ...request }, device) => {
      const listed = await (await viewOf(device)).versions(id, request)
      if (!listed.ok) return listed
      const { kept, isComplete } = listed.value
      const since = kept.policy === 'everything' ? '' : ` since revision ${kept.from}`
      const retention = `every version${since} is kept`
      return ok({ ...listed.value, complete: isComplete, retention })
    },
  }),
  guestMember.fallible('notes/revert-preview', oldChange, ({ id, ...range }, member) =>
    previewRevert(member, id, range),
  ),
  guestMember.write('notes/revert', oldChange, ({ id, ...range }, member, { wait, window }) =>
    revert(member, member.writes(window), id, range, wait),
  ),
  route('POST /v1/notes/{id}/history/revert', 'Undo an old change and keep all later ones', {
    params: { id: note, wait, ...seenParams },
    body: z.strictObject(range),
    ...written,
    run: async ({ id, ...range }, device, { wait }) => {
      const member = await device.member()
      return revert(member, member.writes(), id, range, wait)
    },
  }),
  guestHistory
    .fallible(
      'notes/version',
      oneNote.extend({ rev: int.min(0), ...pendingField }),
      ({ id, rev, pending }, view) => view.version(id, rev, { pending }),
    )
    .route('GET /v1/notes/{id}/history/{rev}', 'Read a version', {
      // A read does not wait, but rejects an invalid value.
      params: { id: note, rev: revision, wait, pending: flag },
      output: object(() => ({
        id: string,
        ...versionFields(),
        body: string,
        hash: string.optional(),
      })),
      present: (found, { id }) => ({ ...found, id, body: found.text }),
    }),
  guestMember.fallible('notes/restore-preview', oneRevision, ({ id, ...version }, member) =>
    previewRestore(member, id, version),
  ),
  guestMember.fallible(
    'notes/passage-restored',
    oneRevision.extend({ before: string.max(mergedBodyBytesMax) }),
    ({ id, ...passage }, member) => pinRestoredPassage(member, id, passage),
  ),
  guest.write('notes/restore-version', oneRevision, ({ id, ...version }, device, { window }) =>
    restoreInWindow(device, id, version, window),
  ),
  route('POST /v1/notes/{id}/history/{rev}/restore', 'Restore a text as a new version', {
    params: { id: note, rev: revision, wait, ...seenParams },
    ...written,
    run: async ({ id, ...version }, device, { wait }) => {
      const member = await device.member()
      return restoreVersion(member, id, version, (text) =>
        member.writes().restoreText(id, text, wait),
      )
    },
  }),
  fallible('notes/forget-preview', oneNote, async ({ id }, device) =>
    previewForgetting(await device.member(), id),
  ),
  write(
    'notes/forget',
    olderVersions,
    async ({ id, ...version }, device, { wait }) =>
      forgetOlderVersions({ ...(await device.member()), drafts: device.drafts }, id, version, wait),
    ({ remains }) => remains,
  ).route('DELETE /v1/notes/{id}/history', 'Delete older versions permanently, on every device', {
    params: { id: note, before: makeRequired(revision), wait, ...seenParams },
    ...written,
    output: z.union([
      object(() => ({
        id: string,
        rev: int,
        index: int.optional(),
        state: saved,
        remains: historyRemains,
      })),
      ...written.output.options,
    ]),
  }),
  guestHistory.fallible('notes/reviews', oneNote, ({ id }, view) => view.reviews(id)),
  guestHistory.call('notes/carried-conflicts', oneNote, ({ id }, view) =>
    view.carriedConflicts(id),
  ),
  route('GET /v1/notes/{id}/receipts', 'List the unresolved conflicts of a note', {
    params: { id: note },
    output: object(() => ({
      receipts: z.array(mergeReview),
      carried: z.array(conflictExcerpt).optional(),
    })),
    run: async ({ id }, device) => {
      const view = await viewOf(device)
      const receipts = await view.reviews(id)
      if (!receipts.ok) return receipts
      const carried = await view.carriedConflicts(id)
      return ok({ receipts: receipts.value, ...(carried !== null && { carried }) })
    },
  }),
  guest.write(
    'notes/resolve',
    resolution,
    ({ id, ...request }, device, { wait, window }) => resolveIn(device, id, request, wait, window),
    ({ edit }) => edit,
  ),
  route('POST /v1/notes/{id}/receipts/{review}', 'Resolve a conflict', {
    params: { id: note, review, wait },
    body: z.strictObject({ resolve: choice, places }),
    ...written,
    run: ({ id, review, resolve, places }, device, { wait }) =>
      resolveIn(device, id, { review, as: resolve, places }, wait),
  }),
] as const

/** `by`: the requesting window, which may undo the change. */
async function resolveIn(
  device: NotesDevice,
  id: NoteId,
  request: ResolveReview,
  wait: Wait,
  by?: WindowId,
) {
  const { texts, historyView, writes } = await device.member()
  const note = await texts.note(id)
  if (note === undefined) return fail(noSuchNote)
  return resolveReview(writes(by), await historyView.forReview(note), request, wait)
}

/** Restores a version as the window's own edit: it can undo that, and links follow a changed title as after typing. */
async function restoreInWindow(
  device: NotesDevice,
  id: NoteId,
  version: { readonly rev: number } & VersionOption,
  window: WindowId,
) {
  const member = await device.member()
  const { offload, links, writes } = member
  return restoreVersion(member, id, version, (text) => {
    const restore = restorationEdit(offload, text)
    const edit: Edit = (before, at) => {
      const after = restore(before, at)
      if (after instanceof Promise || !after.ok) return after
      links.titles.onTyped(before, after.value, window)
      return ok(withoutDroppedTags(before, after.value, at))
    }
    return writes(window).change(id, edit, { ms: 0 })
  })
}
