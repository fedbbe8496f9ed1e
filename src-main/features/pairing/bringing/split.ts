/** Finds how far the old and the new group have the same log: after recoveries, or because one is a copy of the other's folder. */
import { asLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import type { Ancestor } from '../../../core/data-dir/parent-file.ts'
import { hasSeq } from '../../../core/notes/diverged/note-side.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { loadedNote, type NotesState } from '../../../logic/replicated/state.ts'

export interface Split {
  /** Both have a common past. If not, `index` is 0. */
  readonly isRelated: boolean
  /** Both logs are the same up to this index. */
  readonly index: number
  /** They differ after this one. What lies between the two is in doubt. */
  readonly indexMax: number
  /** A recovery has recorded it, or the device has only followed the group. Otherwise the notes have told it. */
  readonly isKnown: boolean
  /** One side may be a copy of the other's folder, and have used the same seqs for other commands. */
  readonly mayBeCopy: boolean
}

export interface SplitSide {
  readonly clusterId: string
  /** Nearest first. */
  readonly ancestors: readonly Ancestor[]
  /** With all texts loaded. */
  readonly state: NotesState
}

interface OldSide extends SplitSide {
  readonly committedIndex: number
  readonly isAlone: boolean
  /** The logs differ before `recordedIndex`, although the notes' seqs may not show it. */
  readonly isForked?: boolean
}

const unbounded = Number.POSITIVE_INFINITY

export function findSplit(from: OldSide, to: SplitSide): Split {
  const common = commonIndex(from, to)
  const proven = provenIndex(from.state, to.state)
  if (common === undefined && proven === 0)
    return { isRelated: false, index: 0, indexMax: 0, isKnown: false, mayBeCopy: false }
  const lacking = firstLackingIndex(from.state, to.state)
  const recorded = recordedIndex(from, to)
  // A sole voter commits by itself. If it has the id of the group or of an ancestor, it may be a copy or a restored backup.
  const isSoleVoter = from.isAlone && (common === undefined || lineOf(to).has(from.clusterId))
  const mayBeCopy = isSoleVoter || from.isForked === true || lacking <= recorded
  const isKnown = common !== undefined && !mayBeCopy
  const index = isKnown ? Math.max(recorded, proven) : Math.min(proven, lacking - 1)
  const indexMax = Math.min(
    common === undefined || proven > common ? unbounded : common,
    lacking - 1,
  )
  return { isRelated: true, index, indexMax, isKnown, mayBeCopy }
}

/** How far the two logs should be the same, by their groups' ancestors. The end of the old log may have been replaced. */
export function recordedIndex(from: OldSide, to: SplitSide): number {
  return Math.min(commonIndex(from, to) ?? 0, from.committedIndex)
}

/** Where the two left their nearest common group. Undefined: they name none. */
function commonIndex(from: SplitSide, to: SplitSide): number | undefined {
  const theirLine = lineOf(to)
  const [common] = [...lineOf(from)].flatMap(([clusterId, index]) => {
    const other = theirLine.get(clusterId)
    return other === undefined ? [] : Math.min(index, other)
  })
  return common
}

/** Whether their note has had every command of ours. A copy uses the same seqs for other commands, so it may only seem so. */
function hasSeqsOf(mine: Note, theirs: Pick<Note, 'seqs'>): boolean {
  return Object.entries(mine.seqs).every(([client, last]) => hasSeq(theirs, { client, ...last }))
}

/** The group and its ancestors, nearest first, each with the index up to which the group has its log. */
function lineOf({ clusterId, ancestors }: SplitSide): ReadonlyMap<string, number> {
  let index = unbounded
  const line = new Map([[clusterId, index]])
  for (const ancestor of ancestors) {
    index = Math.min(index, ancestor.index)
    line.set(ancestor.clusterId, index)
  }
  return line
}

/** The highest index at which both states show the same entry. */
function provenIndex(ours: NotesState, theirs: NotesState): number {
  let index = 0
  for (const { id, addedAt } of ours.members.values()) {
    if (theirs.members.get(id)?.addedAt === addedAt) index = Math.max(index, addedAt, 1)
  }
  // After their split, both may apply a carried edit that both held, and by chance at the same index.
  const indexMax = Math.min(firstUnknownAddition(ours, theirs), firstUnknownAddition(theirs, ours))
  for (const mine of Array.from(ours.notes.values(), asLoaded)) {
    const other = loadedNote(theirs, mine.id)
    if (other === undefined || touchedAt(mine) <= index) continue
    const places = new Set(commandsOf(other).map(placeOf))
    const same = commandsOf(mine).filter((command) => places.has(placeOf(command)))
    const shown = [mine.chain === other.chain ? mine.index : 0, ...same.map((each) => each.index)]
    index = Math.max(index, ...shown.filter((each) => each <= indexMax))
  }
  return index
}

/** Where one side first added a member that the other does not know. A recovery adds its founder at the end of the old log. */
function firstUnknownAddition({ members }: NotesState, other: NotesState): number {
  const unknown = [...members.values()].filter(({ id }) => !other.members.has(id))
  return Math.min(...unknown.map(({ addedAt }) => addedAt))
}

function commandsOf({ recent, seqs }: Note) {
  return [...recent, ...Object.entries(seqs).map(([client, last]) => ({ client, ...last }))]
}

function placeOf({ index, client, at }: ReturnType<typeof commandsOf>[number]): string {
  return `${index} ${client} ${at}`
}

/** An index up to which our log has something that theirs lacks. */
function firstLackingIndex(ours: NotesState, theirs: NotesState): number {
  let index = unbounded
  for (const mine of Array.from(ours.notes.values(), asLoaded)) {
    const other = loadedNote(theirs, mine.id)
    const isLacking = other === undefined ? !theirs.purged.has(mine.id) : !hasSeqsOf(mine, other)
    if (isLacking) index = Math.min(index, touchedAt(mine))
  }
  for (const purged of ours.purged.values()) {
    if (!theirs.purged.has(purged.id)) index = Math.min(index, purged.index)
  }
  return index
}
