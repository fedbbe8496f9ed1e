/**
 * Windows are collaborative editing clients of their device: they send steps made at a version and receive the steps they missed.
 */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import type { StepConflict, TextStep } from '../../../src-shared/ipc/steps.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { bodyBytesMax, mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import {
  insertedTextOf,
  insertsWithin,
  isIdle,
  lengthAfter,
  lengthBefore,
  misfit,
  readChanges,
  type Section,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { conflictRecordSince } from './conflict-records.ts'
import {
  type Document,
  dataKindOfDocument,
  type EditError,
  isPurged,
  nextHeader,
  reject,
  withSteps,
} from './document.ts'
import { recentRevisionOf } from './file-creation.ts'
import { applyMetadataEdit, restorationMark } from './metadata-edits.ts'
import { boundedDiff, raisesRev, splitSectionsMax, textAfter } from './queue.ts'
import { composeAll } from './text.ts'
import { queueEdit } from './versions.ts'

export type PushError =
  | EditError
  /** The edit or the resulting text exceeds its size limit. */
  | { readonly kind: 'too-large' }
  /** The window must apply `missed` and retry. Its own steps among them were accepted already. */
  | { readonly kind: 'behind'; readonly missed: readonly TextStep[] }
  /** The version is not known here (any more): open the note again. */
  | { readonly kind: 'reopen' }

/**
 * Applies the steps that a window made at `version`. A retry after a lost response gets `behind`, with the window's own steps in
 * `missed`. `conflict` is the conflict record for steps that were made on an older text and conflicted with later changes.
 */
export function push(
  document: Document,
  version: number,
  given: readonly { readonly author: string; readonly changes: unknown }[],
  at: string,
  conflict?: MergedFrom,
): Outcome<Document, PushError> {
  if (version !== document.version) {
    const missed = stepsSince(document, version)
    return fail(missed === null ? { kind: 'reopen' } : { kind: 'behind', missed })
  }
  if (isPurged(document)) return reject('the note was deleted')
  let { length } = document.text
  const steps: TextStep[] = []
  for (const { author, changes: value } of given) {
    const changes = readChanges(value)
    if (changes === null) return reject('the change set is malformed')
    if (lengthBefore(changes) !== length) return reject('the lengths do not add up to the text')
    length = lengthAfter(changes)
    steps.push({ author, changes })
  }
  const updated = withSteps(document, steps)
  const [first, ...rest] = steps.map((step) => step.changes).filter((changes) => !isIdle(changes))
  if (first === undefined) return ok(updated)
  // The steps are composed and applied once, because each splice copies the whole text.
  const edit = composeAll([first, ...rest])
  const error = misfit(edit, document.text)
  if (error !== null) return reject(error)
  if (rest.length > 0 && !edit.every(insertsWellFormed))
    return reject('a boundary splits a surrogate pair')
  if (!insertsWithin(edit, bodyBytesMax)) return fail(tooLarge)
  const text = splice(document.text, edit)
  if (length > document.text.length && !fitsInBytes(text, mergedBodyBytesMax)) return fail(tooLarge)
  // The queue would split a change with this many sections, and a canvas or a view spec would be invalid between the parts.
  const isJoined = edit.length > splitSectionsMax && dataKindOfDocument(document) !== null
  const changes = isJoined ? boundedDiff(document.text, text) : edit
  if (isIdle(changes)) return ok(updated)
  const queued = queueEdit(document, { at, ...nextHeader(document) }, changes, conflict)
  return ok({ ...updated, ...queued, text })
}

/** Like `push`, for steps that bring back old text [D7]. They are accepted even if the record is not. */
export function pushRestored(
  ...[document, version, given, at, conflict]: Parameters<typeof push>
): ReturnType<typeof push> {
  const pushed = push(document, version, given, at, conflict)
  if (!pushed.ok || pushed.value.text === document.text) return pushed
  const recorded = applyMetadataEdit(document, restorationMark(document, pushed.value.text, at), at)
  return recorded.ok ? push(recorded.value, version, given, at, conflict) : pushed
}

/** A step may have split a surrogate pair that an earlier step inserted. */
function insertsWellFormed(section: Section): boolean {
  return typeof section === 'number' || insertedTextOf(section).isWellFormed()
}

const tooLarge = { kind: 'too-large' } as const

/** The steps after `version`, in order; null if that version is unknown or too old. */
export function stepsSince(document: Document, version: number): readonly TextStep[] | null {
  const behind = document.version - version
  if (behind < 0 || behind > document.steps.length) return null
  return behind === 0 ? [] : document.steps.slice(-behind)
}

/**
 * The record for a conflict that a window found in a merge of its own. The window sends the base as a text, so this looks for the
 * newest pending or recent revision with that text.
 */
export function recordOfStepConflict(
  { note, pending }: Document,
  { base, ours }: StepConflict,
): MergedFrom {
  const edits = pending.carried === undefined ? pending.commands.filter(raisesRev) : []
  let rev = note && recentRevisionOf(note, base)
  let text = pending.baseText
  for (const [at, command] of edits.entries()) {
    text = textAfter(text, [command])
    if (text === base) rev = pending.base + at + 1
  }
  return conflictRecordSince(pending, ours.isWellFormed() ? rev : null, boundedDiff(base, ours))
}
