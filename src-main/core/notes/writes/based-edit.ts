/**
 * Text edits that a script makes against a revision, not against the displayed text. They are rebased over the later committed
 * changes and the pending ones, so that they merge and never overwrite.
 */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../../src-shared/basics/utf8.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { scriptAuthor } from '../../../../src-shared/ipc/steps.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { validateText } from '../../../../src-shared/notes/replicated/command-check.ts'
import {
  bodyMaxLabel,
  mergedBodyBytesMax,
  mergedBodyMaxLabel,
} from '../../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import {
  invert,
  isIdle,
  misfit,
  readChanges,
  replacing,
  weightOf,
} from '../../../../src-shared/notes/replicated/splice.ts'
import { type EditMethod, mayNeedMerge } from '../../../../src-shared/rebasing/decision.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../../logic/edits/document.ts'
import { revAfter } from '../../../logic/edits/queue.ts'
import { type Rebased, rebaseEdit, type SinceBase } from '../../../logic/edits/rebase.ts'
import { spliceAll } from '../../../logic/edits/text.ts'
import { push } from '../../../logic/edits/window-steps.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'
import { validateData, validateNewData } from './data-checks.ts'
import { doesNotFit } from './metadata-edit.ts'
import type { Edited, PlannedEdit } from './planned-edit.ts'

export const tooLarge: ApiError = userError(
  'too-large',
  message(
    'note.too-large',
    'One edit can add at most {editMax}, and a note can hold at most {noteMax}.',
    { editMax: bodyMaxLabel, noteMax: mergedBodyMaxLabel },
  ),
)

/** Whether the revision has only just arrived, so that an edit without it counts as live typing, not as an offline edit. */
export type IsLive = (rev: number) => boolean

/** The text at an earlier revision; null when the note does not remember it. */
export function textAt(note: Note | null, rev: number): string | null {
  if (rev === 0) return note === null ? '' : null
  if (note === null || rev > note.rev) return null
  const undoing = changesSince(note, rev)?.map(({ changes, removed }) => invert(changes, removed))
  return undoing === undefined ? null : spliceAll(note.body, undoing.reverse())
}

function changesSince(note: Note, rev: number): Note['recent'] | null {
  if (rev > note.rev) return null
  // From the end, because most edits are based on the newest revision.
  const since = note.recent.slice(note.recent.findLastIndex((change) => change.rev <= rev) + 1)
  return since.length === note.rev - rev ? since : null
}

type Planned = Outcome<PlannedEdit<Parameters<typeof rebaseEdit>, Rebased>, ApiError>

/** Plans a change set that was made at `baseRev`. */
export function planChanges(
  document: Document,
  request: { readonly baseRev: number; readonly changes: unknown; readonly isLive: IsLive },
): Planned {
  const changes = readChanges(request.changes)
  if (changes === null) return failWith('does-not-fit', 'The changes are not a valid change set.')
  const base = textAt(document.note, request.baseRev)
  if (base === null) return baseUnknown(document, request.baseRev)
  const error = misfit(changes, base)
  if (error !== null) {
    return failWith(
      'does-not-fit',
      `The changes do not fit the text at ${request.baseRev}: ${error}.`,
    )
  }
  const since = sinceBase(document, base, request)
  // Estimate the work, which decides whether a thread does it. Mapping reads only the changes; a merge reads the whole text.
  const mapped = since === null ? [] : [changes, ...since.changes]
  const weight = mapped.reduce((sum, each) => sum + weightOf(each), 0)
  const isMerged =
    since !== null &&
    (since.kind === 'apart' ||
      since.rewrites.length > 0 ||
      mayNeedMerge(
        { text: base, kind: since.dataKind, ours: changes, method: 'changes' },
        since.changes,
      ))
  const length = isMerged ? weight + base.length : weight
  const finish = pushFrom('changes')
  return ok({ work: rebaseEdit, args: [document.text, changes, since], length, finish })
}

/** Plans to replace the text by its diff against the text at `baseRev`, or against the screen if that is null. */
export function planText(
  document: Document,
  request: { readonly baseRev: number | null; readonly body: string; readonly isLive: IsLive },
): Planned {
  const { baseRev, body, isLive } = request
  const error = validateBody(body) ?? validateNewData(document, body)
  if (error !== null) return fail(error)
  let since: SinceBase | null = null
  if (baseRev !== null) {
    const base = textAt(document.note, baseRev)
    if (base === null) return baseUnknown(document, baseRev)
    since = sinceBase(document, base, { baseRev, isLive })
  }
  const length = Math.max(body.length, document.text.length)
  const finish = pushFrom('text')
  return ok({ work: rebaseEdit, args: [document.text, body, since], length, finish })
}

export function validateBody(body: string): ApiError | null {
  if (!fitsInBytes(body, mergedBodyBytesMax)) return tooLarge
  const error = validateText(body)
  return error === null ? null : doesNotFit(error)
}

/** The committed and pending changes since the base revision, which the edit must be rebased over. Null: there are none. */
function sinceBase(
  document: Document,
  base: string,
  { baseRev, isLive }: { readonly baseRev: number; readonly isLive: IsLive },
): SinceBase | null {
  const { note, client, pending } = document
  const committed = (note === null ? null : changesSince(note, baseRev)) ?? []
  const over = committed.map((each) => each.changes)
  // After an offline restart, the pending commands may be based on a revision that is not applied yet.
  if (note !== null && note.rev < pending.base) over.push(diff(note.body, pending.baseText))
  for (const command of pending.commands) {
    if (command.kind === 'note.create') over.push(replacing(0, 0, 0, command.body))
    if (command.kind === 'note.change') over.push(command.changes)
  }
  const [first, ...rest] = over
  if (first === undefined) return null
  const isOffline = committed.some((each) => each.client !== client && !isLive(each.rev))
  const isLocal = committed.length === 0 && pending.commands.length > 0
  return {
    base,
    dataKind: dataKindOfDocument(document),
    changes: [first, ...rest],
    kind: isOffline ? 'apart' : isLocal ? 'own' : 'live',
    pendingMethod: document.pendingMethod,
    revs: { base: baseRev, over: [baseRev + 1, revAfter(pending)] },
    rewrites: rewritesOf(document),
  }
}

/** Adds a rebased edit to the document's pending commands. Fails if it would make a canvas or a view spec unreadable. */
export function pushEdit(document: Document, edit: Rebased, at: string): Edited {
  const after = pushUnchecked(document, edit, at)
  const error =
    after.ok && after.value !== document ? validateData(document, after.value.text) : null
  return error === null ? after : fail(error)
}

/** Like `pushEdit`. If another device's change arrives while the edit is pending, its method decides whether they are merged [D11]. */
export function pushFrom(method: EditMethod): typeof pushEdit {
  return (document, edit, at) => {
    const after = pushEdit(document, edit, at)
    if (!after.ok || after.value === document || document.pendingMethod === 'text') return after
    return ok({ ...after.value, pendingMethod: method })
  }
}

/** Like `pushEdit`, but may leave a canvas or a view spec unreadable. */
export function pushUnchecked(document: Document, edit: Rebased, at: string): Edited {
  const { changes, merged } = edit
  if (isIdle(changes)) return ok(document)
  const after = push(document, document.version, [{ author: scriptAuthor, changes }], at, merged)
  if (after.ok) return after
  if (after.error.kind === 'too-large') return fail(tooLarge)
  const reason = after.error.kind === 'refused' ? after.error.reason : after.error.kind
  return fail(doesNotFit(reason))
}

function baseUnknown(document: Document, baseRev: number): Outcome<never, ApiError> {
  const rev = document.note?.rev ?? 0
  if (baseRev > rev) {
    return failWith('does-not-fit', `There is no revision ${baseRev} yet; the newest is ${rev}.`)
  }
  return failWith(
    'rev-too-old',
    `Revision ${baseRev} is no longer known; read revision ${rev} and try again.`,
  )
}
