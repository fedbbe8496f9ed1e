import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { fitsInBytes } from '../../../src-shared/base/utf8.ts'
import { diff } from '../../../src-shared/notes/editing/diff.ts'
import { type Document, scriptAuthor } from '../../../src-shared/notes/editing/document.ts'
import { mapBoth } from '../../../src-shared/notes/editing/mapping.ts'
import { receiptFor } from '../../../src-shared/notes/editing/merge-apart.ts'
import { merge } from '../../../src-shared/notes/editing/merging/merge.ts'
import { composeAll } from '../../../src-shared/notes/editing/text.ts'
import { push } from '../../../src-shared/notes/editing/window-steps.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { textFault } from '../../../src-shared/notes/replicated/command-check.ts'
import {
  bodyMaxInWords,
  mergedBodyBytesMax,
  mergedBodyMaxInWords,
} from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  isIdle,
  misfit,
  readChanges,
  replacing,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { Refused } from '../api/device-api.ts'

/**
 * A script makes its edits against a revision, not against the screen. They are rebased over the later committed changes and the
 * pending ones, so that they merge and never overwrite.
 */

export const tooLarge: Refused = {
  kind: 'too-large',
  message: `One edit adds at most ${bodyMaxInWords}, and a note holds at most ${mergedBodyMaxInWords}.`,
}

/** Whether the revision has only just arrived, so that an edit without it counts as live typing, not as an offline edit. */
export type IsLive = (rev: number) => boolean

/** The text at an earlier revision; null when the note does not remember it. */
export function textAt(note: Note | null, rev: number): string | null {
  if (rev === 0) return note === null ? '' : null
  if (note === null || rev > note.rev) return null
  let text = note.body
  for (const change of changesSince(note, rev)?.toReversed() ?? []) {
    text = splice(text, invert(change.changes, change.removed))
  }
  return changesSince(note, rev) === null ? null : text
}

function changesSince(note: Note, rev: number): Note['recent'] | null {
  if (rev > note.rev) return null
  const since = note.recent.filter((change) => change.rev > rev)
  return since.length === note.rev - rev ? since : null
}

/** The document with a change set that was made at `baseRev`. */
export function withChangesAt(
  document: Document,
  ask: { readonly baseRev: number; readonly changes: unknown; readonly isLive: IsLive },
  at: string,
): Outcome<Document, Refused> {
  const changes = readChanges(ask.changes)
  if (changes === null) return refuse('does-not-fit', 'That is not a change set.')
  const base = textAt(document.note, ask.baseRev)
  if (base === null) return baseUnknown(document, ask.baseRev)
  const fault = misfit(changes, base)
  if (fault !== null) {
    return refuse('does-not-fit', `The changes do not fit the text at ${ask.baseRev}: ${fault}.`)
  }
  return pushedAt(document, { baseRev: ask.baseRev, isLive: ask.isLive, base, changes }, at)
}

/** A diff that was computed ahead: `changes` lead from `text` to the new body. */
export interface Compared {
  readonly text: string
  readonly changes: Changes
}

/** Replaces the text by applying its diff against the text at `baseRev`, or against the screen if that is null. */
export function withTextAt(
  document: Document,
  ask: { readonly baseRev: number | null; readonly body: string; readonly isLive: IsLive },
  at: string,
  compared?: Compared,
): Outcome<Document, Refused> {
  if (!fitsInBytes(ask.body, mergedBodyBytesMax)) return fail(tooLarge)
  const fault = textFault(ask.body)
  if (fault !== null) return refuse('does-not-fit', `It cannot be taken: ${fault}.`)
  const { baseRev, isLive } = ask
  const since = (text: string) =>
    text === compared?.text ? compared.changes : diff(text, ask.body)
  if (baseRev === null || isMadeOnScreen(document, baseRev, ask.body)) {
    return pushed(document, since(document.text), { at })
  }
  const base = textAt(document.note, baseRev)
  if (base === null) return baseUnknown(document, baseRev)
  return pushedAt(document, { baseRev, isLive, base, changes: since(base) }, at)
}

/**
 * A script that got a 202 has no newer revision, so its next text names the old base but includes its pending edit. If the
 * pending edits only insert, and the new text contains them all, taking that text as it is loses and duplicates nothing.
 */
function isMadeOnScreen({ note, pending, text }: Document, baseRev: number, body: string): boolean {
  if (pending.commands.length === 0 || baseRev !== (note?.rev ?? 0)) return false
  return addsOnly(diff(note?.body ?? '', text)) && addsOnly(diff(text, body))
}

function addsOnly(changes: Changes): boolean {
  return changes.every((section) => typeof section === 'number' || section[0] === 0)
}

interface BasedEdit {
  readonly baseRev: number
  /** The text at `baseRev`. */
  readonly base: string
  readonly changes: Changes
  readonly isLive: IsLive
}

function pushedAt(document: Document, edit: BasedEdit, at: string): Outcome<Document, Refused> {
  const { baseRev, base, changes } = edit
  const over = [baseRev + 1, document.note?.rev ?? 0] as const
  if (!wasApart(document, edit)) {
    return pushed(document, broughtToScreen(document, edit), { at })
  }
  const { text, places } = merge(base, document.text, splice(base, changes))
  const merged = places.length > 0 ? receiptFor({ base: baseRev, changes, over }) : undefined
  return pushed(document, diff(document.text, text), { at, merged })
}

/** Whether another device changed the note after the edit's base, other than by live typing. */
function wasApart({ note, client }: Document, { baseRev, isLive }: BasedEdit): boolean {
  const since = (note === null ? null : changesSince(note, baseRev)) ?? []
  return since.some((each) => each.client !== client && !isLive(each.rev))
}

/** Rebases the edit over the committed changes since its base, then over the pending ones. The edit counts as the later one. */
function broughtToScreen(
  { note, pending }: Document,
  { baseRev, base, changes }: BasedEdit,
): Changes {
  const over: Changes[] = []
  if (note !== null) over.push(...(changesSince(note, baseRev) ?? []).map((each) => each.changes))
  // After an offline restart, the pending commands may be based on a revision that is not applied yet.
  if (note !== null && note.rev < pending.base) over.push(diff(note.body, pending.baseText))
  for (const command of pending.commands) {
    if (command.kind === 'note.create') over.push(replacing(0, 0, 0, command.body))
    if (command.kind === 'note.change') over.push(command.changes)
  }
  const [first, ...rest] = over
  return first === undefined
    ? changes
    : mapBoth(base, composeAll([first, ...rest]), changes).foreign
}

function pushed(
  document: Document,
  changes: Changes,
  { at, merged }: { readonly at: string; readonly merged?: MergedFrom | undefined },
): Outcome<Document, Refused> {
  if (isIdle(changes)) return ok(document)
  const after = push(document, document.version, [{ author: scriptAuthor, changes }], at, merged)
  if (after.ok) return after
  if (after.error.kind === 'too-large') return fail(tooLarge)
  const why = after.error.kind === 'refused' ? after.error.reason : after.error.kind
  return refuse('does-not-fit', `It cannot be taken: ${why}.`)
}

function baseUnknown(document: Document, baseRev: number): Outcome<Document, Refused> {
  const rev = document.note?.rev ?? 0
  if (baseRev > rev) {
    return refuse('does-not-fit', `There is no revision ${baseRev} yet; the newest is ${rev}.`)
  }
  return refuse(
    'rev-too-old',
    `Revision ${baseRev} is no longer known; read revision ${rev} and try again.`,
  )
}

function refuse(
  kind: Refused['kind'],
  message: string,
): { readonly ok: false; readonly error: Refused } {
  return fail({ kind, message })
}
