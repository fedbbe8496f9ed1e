/** Which versions a "Delete older versions" hides while it is pending [H8] [H13]. */

import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { isIdle } from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import {
  type ForgetRequest,
  forgetRequestsIn,
  isForgetRequest,
  readForgetRequest,
} from '../../logic/edits/forget-requests.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'

/** The oldest revision that is left once the pending `note.forget` commands are applied. */
export function oldestForgottenTo(note: Pick<Note, 'historyStart'>, document?: Document): number {
  const commands = document?.pending.commands ?? []
  const limits = commands.flatMap((each) => (each.kind === 'note.forget' ? each.before : []))
  return Math.max(oldestRetainedRev(note), ...limits)
}

/** The oldest revision that a request keeps. A version that only repeats the text before it takes that one's place [H30]. */
export function requestedStart(history: NoteHistory, request: ForgetRequest): number {
  const isRepeat = (rev: number): boolean => {
    const changes = history.known.get(rev)?.changes
    return changes ? isIdle(changes) : false
  }
  let rev = namedStart(history, request)
  while (isRepeat(rev + 1)) rev++
  return rev
}

function namedStart(history: NoteHistory, { client, keptAt, value }: ForgetRequest): number {
  const { known, note, forgetRequests } = history
  const oldest = oldestRetainedRev(note)
  if (keptAt === null) return oldest
  const named = [...known.values()].filter(({ version }) => version.at === keptAt)
  if (named.length > 0)
    return named.reduce((min, { version }) => Math.min(min, version.rev), note.rev)
  const isLater = (rev: number): boolean => {
    const version = known.get(rev)?.version
    return version?.deviceId === client && version.at > keptAt
  }
  // That version is deleted already.
  if (isLater(oldest)) return oldest
  // A merge has left nothing of that edit. Its place is just before the edits that followed it.
  let rev = forgetRequests?.get(value) ?? oldest
  while (isLater(rev)) rev--
  return Math.max(rev, oldest)
}

/**
 * The oldest committed revision that may be shown, for a reader without the note's history. Only that tells where a request ends, so
 * all older versions are hidden until it is carried out.
 */
export function oldestShownRev(
  note: Pick<Note, 'historyStart' | 'fields' | 'rev'>,
  document?: Document,
): number {
  if (document?.pending.commands.some(isForgetRequest)) return note.rev + 1
  return forgetRequestsIn(note.fields).length > 0 ? note.rev : oldestForgottenTo(note, document)
}

/** The oldest revision of this history that may be shown. */
export function oldestShownIn(history: NoteHistory, document?: Document): number {
  return history.committedRev === undefined
    ? oldestShownRev(history.note, document)
    : oldestRetainedRev(history.note)
}

/** Changes whenever versions of the note are deleted, or their deletion is asked for. */
export function deletionMark(
  note: Pick<Note, 'historyStart' | 'fields'> | undefined,
  document?: Document,
): string {
  const pending = (document?.pending.commands ?? []).flatMap((each) =>
    each.kind === 'note.set' ? (readForgetRequest(each) ?? []) : [],
  )
  const requests = [...forgetRequestsIn(note?.fields), ...pending].map(({ value }) => value)
  return [oldestForgottenTo(note ?? {}, document), ...requests].join()
}
