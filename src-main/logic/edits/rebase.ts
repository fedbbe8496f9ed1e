/**
 * Turns an edit that was made outside the editor, such as by a script or in a file, into a change of the displayed text (`screen`).
 * This is slow for long texts, so the functions take plain data and can run in a worker thread.
 */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'
import { importChangesLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type Changes, splice, weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import { type EditMethod, needsMerge } from '../../../src-shared/rebasing/decision.ts'
import { trimConflictRecord } from './conflict-records.ts'
import { mapByCharacters } from './mapping.ts'
import { mergeEdit, mergeInputs } from './merge-edit.ts'
import { changesIfResent } from './resent-text.ts'
import type { Texts } from './rewrites/follow.ts'
import type { Rewrite } from './rewrites/records.ts'
import { composeAll } from './text.ts'

/** The changes between an edit's base and the displayed text. */
export interface SinceBase {
  /** The text that the edit was made for. */
  readonly base: string
  /** The changes from `base` to the displayed text: first the committed ones, then the pending ones. */
  readonly changes: readonly [Changes, ...Changes[]]
  /**
   * `own`: they are all pending edits of this device. `apart`: one is another device's edit that was not typed live. `live`: otherwise.
   */
  readonly kind: 'own' | 'live' | 'apart'
  /** How the pending edits were made. Undefined: they were typed, or it is no longer known. */
  readonly pendingMethod?: EditMethod | undefined
  readonly revs: Pick<MergedFrom, 'base' | 'over'>
  readonly rewrites: readonly Rewrite[]
  readonly dataKind: DataKind | null
}

export interface Rebased {
  /** A change of the screen. */
  readonly changes: Changes
  /** The conflict record, if a merge kept both sides somewhere. */
  readonly merged?: MergedFrom | undefined
}

/**
 * The edit counts as later than everything in `since`.
 *
 * @param edit The whole new text, or changes that fit the base.
 * @param since Null: the edit was made for the screen.
 */
export function rebaseEdit(
  screen: string,
  edit: string | Changes,
  since: SinceBase | null,
): Rebased {
  const changesOf = (text: string) => (typeof edit === 'string' ? diff(text, edit) : edit)
  if (since === null) return { changes: changesOf(screen) }
  const { base, kind, revs, rewrites, dataKind } = since
  if (!dataKind && kind === 'own' && typeof edit === 'string') {
    const onScreen = changesIfResent([base, screen, edit], since.pendingMethod)
    if (onScreen !== null) return { changes: onScreen }
  }
  const changes = changesOf(base)
  const theirs = composeAll(since.changes)
  const method = typeof edit === 'string' ? 'text' : 'changes'
  const isLive = kind !== 'apart'
  const isMapped =
    isLive &&
    !needsMerge({ text: base, kind: dataKind, ours: changes, theirs, first: 'theirs', method })
  const mapEdit = () => ({ changes: mapByCharacters(base, theirs, changes).foreign })
  const given: Texts = [base, screen, splice(base, changes)]
  const rules = { kind: dataKind, rewrites, isLive }
  if (isMapped) {
    const { texts } = mergeInputs(given, rules)
    return texts === given ? mapEdit() : { changes: diff(screen, mapTexts(texts)) }
  }
  const { text, conflicts } = mergeEdit(given, rules)
  const merged = conflicts.length > 0 ? trimConflictRecord({ ...revs, changes }) : undefined
  return { changes: diff(screen, text), merged }
}

function mapTexts([base, screen, edited]: Texts): string {
  return splice(screen, mapByCharacters(base, diff(base, screen), diff(base, edited)).foreign)
}

export interface RebasedFile {
  /** A change of the screen. */
  readonly changes: Changes
  /** The change from the base to the file's text, if the merge kept both sides somewhere. */
  readonly conflicting: Changes | null
  /** The change from the committed text to the file's. Null if it is too long to store, or if the merge gives exactly the file's text. */
  readonly toFile: Changes | null
}

/**
 * Merges what changed in an imported file since `base` into the screen.
 *
 * @param committed The note's committed text, unless it is the screen's.
 */
export function rebaseFile(
  screen: string,
  file: { readonly base: string; readonly text: string; readonly kind: DataKind | null },
  rewrites: readonly Rewrite[],
  committed = screen,
): RebasedFile {
  const { text, conflicts } = mergeEdit([file.base, screen, file.text], {
    kind: file.kind,
    rewrites,
  })
  const toFile = text === file.text ? null : diff(committed, file.text)
  const isSmallEnough = toFile !== null && weightOf(toFile) <= importChangesLengthMax
  const conflicting = conflicts.length > 0 ? diff(file.base, file.text) : null
  return { changes: diff(screen, text), conflicting, toFile: isSmallEnough ? toFile : null }
}
