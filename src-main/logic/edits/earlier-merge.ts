/** What a merge of pending commands remembers, so that it can be redone and its conflicts can be reviewed. */

import type { ChangeNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Changes, isIdle } from '../../../src-shared/notes/replicated/splice.ts'
import { composeAll, spliceAll } from './text.ts'

/**
 * The inputs of a merge whose result is still pending. If more remote changes arrive, the merge is redone from these inputs,
 * because merging a merge result can give text that no user wrote.
 */
export interface EarlierMerge {
  /** The local text that the first part was written on. */
  readonly start: string
  readonly parts: readonly MergedPart[]
  /** The parts are the rest of a batch whose first commands have left the queue. */
  readonly isRemainder: boolean
}

/** One command's share of a batch. */
export interface Part {
  /** Its change of the local text, as originally written. */
  readonly written: Changes
  /** The first part has one, and so has a restoration that changed the base. The others continue the part before them. */
  readonly origin?: Origin
}

export interface MergedPart extends Part {
  /** The merged change. The command holds the same object and is found by identity. */
  readonly result: Changes
  /** It is a restoration that has changed the base [D7]. Only its own command can do that again. */
  readonly isRestored?: true
}

/** What a conflict record says about the local edit. */
export interface Origin {
  readonly base: number
  /** The first remote revision in the merge. */
  readonly from: number
  /** The change from the text at `base` to the local text after the part; null if its original form is unknown. */
  readonly edit: Changes | null
}

/** The inputs of a batch's merge. There is one part for each text command. */
export interface Inputs extends Omit<EarlierMerge, 'parts'> {
  readonly parts: readonly Part[]
}

export function originAt(parts: readonly Part[], at: number): Origin {
  const from = parts.slice(0, at + 1).findLastIndex(({ origin }) => origin !== undefined)
  const origin = parts[from]?.origin as Origin
  const later = parts.slice(from + 1, at + 1).map(({ written }) => written)
  return { ...origin, edit: origin.edit && composeAll([origin.edit, ...later]) }
}

/** The inputs of the earlier merge, so that it can be redone for the commands that are left. Null if the text was edited since. */
export function knownInputs(
  edits: readonly ChangeNote[],
  known: readonly EarlierMerge[],
): Inputs | null {
  const earlier = known.find(({ parts }) => parts.some((each) => each.result === edits[0]?.changes))
  if (earlier === undefined) return null
  const positionOf = new Map(earlier.parts.map(({ result }, at) => [result, at]))
  const positions = edits.map(({ changes }) => positionOf.get(changes) ?? -1)
  if (positions.includes(-1)) return null
  const writtenIn = (from: number, to: number) =>
    earlier.parts.slice(from, to).map(({ written }) => written)
  // A command that the merge made empty was dropped. The next one takes over its share, or else the last.
  const hasEffect = ({ result, isRestored }: MergedPart) => isRestored || !isIdle(result)
  const first = earlier.parts.slice(0, positions[0]).findLastIndex(hasEffect) + 1
  if (!earlier.parts.slice((positions.at(-1) as number) + 1).some(hasEffect))
    positions[positions.length - 1] = earlier.parts.length - 1
  const parts = positions.map((position, at): Part => {
    const from = at === 0 ? first : (positions[at - 1] as number) + 1
    const written = composeAll(writtenIn(from, position + 1) as [Changes, ...Changes[]])
    const hasOrigin =
      at === 0 || earlier.parts.slice(from, position + 1).some((each) => each.origin)
    return hasOrigin ? { written, origin: originAt(earlier.parts, position) } : { written }
  })
  const start = spliceAll(earlier.start, writtenIn(0, first))
  return { start, parts, isRemainder: earlier.isRemainder || start !== earlier.start }
}

/** A cache, because every keystroke asks, and a merge may have thousands of parts. */
const resultSets = new WeakMap<EarlierMerge, ReadonlySet<Changes>>()

export function isResultOf(merge: EarlierMerge, command: NoteCommand): boolean {
  const results = resultSets.get(merge) ?? new Set(merge.parts.map(({ result }) => result))
  resultSets.set(merge, results)
  return command.kind === 'note.change' && results.has(command.changes)
}

/** Whether the command is the first of a merge that has left all its commands empty. */
export function standsForEmptyMerge(
  { changes }: ChangeNote,
  merges: readonly EarlierMerge[] = [],
): boolean {
  return merges.some(
    ({ parts }) => parts[0]?.result === changes && parts.every(({ result }) => isIdle(result)),
  )
}
