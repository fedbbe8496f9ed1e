/**
 * The inputs of a note's earlier merges, as part of an update. In memory a command is known as a merge's result by the identity of its
 * changes. On disk its position in the queue says that.
 */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Changes, weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import { type EarlierMerge, isResultOf, type MergedPart } from '../../logic/edits/earlier-merge.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { applySplice, type Splice, spliceBetween } from './text-splice.ts'

/** `kept`: the merges are those of the state before. */
export type MergesChange = 'kept' | readonly StoredMerge[]

interface StoredMerge {
  /** Which text of the state before `start` applies to: its base text, or the start of its first merge. */
  readonly from: 'base' | 'merge'
  readonly start: Splice
  readonly parts: readonly StoredPart[]
  readonly isRemainder: boolean
}

interface StoredPart extends Omit<MergedPart, 'result'> {
  /** The position of the command that holds it, or the result itself if none does. */
  readonly result: number | Changes
}

type Merges = PendingNote['merges']

/** A note without commands keeps nothing of its merges on disk [O5]. */
function mergesOf({ commands, merges }: PendingNote): Merges {
  return commands.length === 0 ? undefined : merges
}

/** `written`: the commands that the update holds. A start reads them as new objects, so a result among them needs its position again. */
export function mergesChange(
  before: PendingNote,
  after: PendingNote,
  written: readonly NoteCommand[],
): MergesChange | undefined {
  const merges = mergesOf(after)
  const earlier = mergesOf(before)
  if (merges === undefined) return undefined
  const isRewritten = merges.some((merge) => written.some((each) => isResultOf(merge, each)))
  if (merges === earlier && !isRewritten) return 'kept'
  const positions = new Map<Changes, number>()
  for (const [at, command] of after.commands.entries()) {
    if (command.kind === 'note.change') positions.set(command.changes, at)
  }
  return merges.map(({ start, parts, isRemainder }) => {
    const fromBase = spliceBetween(before.baseText, start)
    const fromMerge = spliceBetween(earlier?.[0]?.start ?? '', start)
    const isRedone = fromMerge[2].length < fromBase[2].length
    return {
      from: isRedone ? 'merge' : 'base',
      start: isRedone ? fromMerge : fromBase,
      parts: parts.map((part) => ({ ...part, result: positions.get(part.result) ?? part.result })),
      isRemainder,
    }
  })
}

/** The merges after an update. `commands` is the queue after it. */
export function mergesAfter(
  before: { readonly baseText: string; readonly merges: Merges },
  change: MergesChange | undefined,
  commands: readonly NoteCommand[],
): Merges {
  if (change === 'kept') return before.merges
  const changesAt = (at: number): Changes => {
    const command = commands[at]
    return command?.kind === 'note.change' ? command.changes : []
  }
  return change?.map(({ from, start, parts, isRemainder }) => ({
    start: applySplice(
      from === 'base' ? before.baseText : (before.merges?.[0]?.start ?? ''),
      start,
    ),
    parts: parts.map(({ result, ...part }) => ({
      ...part,
      result: typeof result === 'number' ? changesAt(result) : result,
    })),
    isRemainder,
  }))
}

/** A cache, because every keystroke needs this length and a merge may have thousands of parts. */
const lengths = new WeakMap<object, number>()

/** Roughly the length of their JSON. */
export function mergesLength(merges: readonly EarlierMerge[] | MergesChange | undefined): number {
  if (merges === undefined || merges === 'kept') return 0
  const known = lengths.get(merges)
  if (known !== undefined) return known
  let length = 0
  for (const { start, parts } of merges) {
    length += (typeof start === 'string' ? start : start[2]).length
    for (const { written, origin } of parts)
      length += partFieldsLength + weightOf(written) + weightOf(origin?.edit ?? [])
  }
  lengths.set(merges, length)
  return length
}

/** Estimated size of a part without its text. */
const partFieldsLength = 40
