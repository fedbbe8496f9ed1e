/**
 * The records of the outbox's log. An update is the difference between two states of a note's pending commands: `updateFrom`
 * computes it for a write, and `applyUpdates` replays it at startup.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Changes, weightOf } from '../../../src-shared/notes/replicated/splice.ts'
import { cachedByPrefix } from '../../logic/edits/long-queues.ts'
import type { Carried, Parcel } from '../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { pendingCount } from '../../logic/edits/queue.ts'
import { spliceAll } from '../../logic/edits/text.ts'
import type { LogPosition } from '../../logic/replicated/chain.ts'
import { type MergesChange, mergesAfter, mergesChange, mergesLength } from './stored-merges.ts'
import { applySplice, type Splice, spliceBetween, unchanged } from './text-splice.ts'

/** An entry that is known to be committed. */
export interface CommitPosition extends LogPosition {
  /** This member's term when it applied the entry, which the journal may not have stored yet. */
  readonly reporterTerm?: number
}

/** One note's update: a delta from its last logged state, or from the empty state. */
export interface OutboxChange {
  readonly noteId: NoteId
  /** Sequence number of the frame with the base state; 0 for the empty state. */
  readonly after: number
  /** The raft log is known to be committed up to this entry. */
  readonly committed: CommitPosition
  /** The revision that the commands apply to. Its text is the base text. */
  readonly base: number
  readonly sentCount: number
  /** Replaces base text; then the committed `changes` are applied to it. */
  readonly text: Splice
  readonly changes?: readonly Changes[]
  /** The range of old commands that stay. `commands` follow them. */
  readonly retained: readonly [from: number, count: number]
  readonly commands: readonly NoteCommand[]
  /** Absent: the note has no parcels. */
  readonly carried?: CarriedChange
  /** Absent: no command is the result of a merge. */
  readonly merges?: MergesChange
}

/** The change of a note's parcels. As with commands, `retained` is the range of old ones that stay, and `parcels` follow them. */
interface CarriedChange extends Omit<Carried, 'start'> {
  readonly start: Splice
  readonly retained: OutboxChange['retained']
}

export function emptyPending(noteId: NoteId): PendingNote {
  return { noteId, base: 0, baseText: '', commands: [], sentCount: 0 }
}

/**
 * Commands are immutable, so object identity finds the unchanged ones; all others are written in full. A start therefore reads
 * the results of mapping and merging and never recomputes them. `changes` lead from the old base text to the new one.
 */
export function updateFrom(
  before: PendingNote,
  after: PendingNote,
  changes: readonly Changes[] | null = null,
): Omit<OutboxChange, 'after' | 'committed'> {
  const { noteId, base, baseText, commands, sentCount, carried } = after
  const retained = retainedOf(before.commands, commands)
  const text = changes === null ? spliceBetween(before.baseText, baseText) : unchanged
  const queue = { sentCount, retained, commands: commands.slice(retained[1]) }
  const merges = mergesChange(before, after, queue.commands)
  const update = {
    noteId,
    base,
    text,
    ...(changes?.length ? { changes } : {}),
    ...queue,
    ...(merges && { merges }),
  }
  return carried === undefined ? update : { ...update, carried: carriedChange(before, carried) }
}

function retainedOf<T>(before: readonly T[], after: readonly T[]): OutboxChange['retained'] {
  if (before === after) return [0, after.length]
  const from = Math.max(0, before.indexOf(after[0] as T))
  const changed = after.findIndex((each, at) => each !== before[from + at])
  return [from, changed < 0 ? after.length : changed]
}

function carriedChange({ carried: before }: PendingNote, after: Carried): CarriedChange {
  const retained = retainedOf(before?.parcels ?? [], after.parcels)
  const start = spliceBetween(before?.start ?? '', after.start)
  return { ...after, start, retained, parcels: after.parcels.slice(retained[1]) }
}

function carriedAfter(before: Carried | undefined, change: CarriedChange): Carried {
  const { retained, start, parcels, ...rest } = change
  const older = before?.parcels.slice(retained[0], retained[0] + retained[1]) ?? []
  return {
    ...rest,
    start: applySplice(before?.start ?? '', start),
    parcels: [...older, ...parcels],
  }
}

/** The state after consecutive updates. */
export function applyUpdates(before: PendingNote, updates: readonly OutboxChange[]): PendingNote {
  let { carried, baseText, merges } = before
  const queue = [...before.commands]
  let waiting: Changes[] = []
  for (const update of updates) {
    const { retained, commands, text, changes = [] } = update
    carried = update.carried && carriedAfter(carried, update.carried)
    const isSpliced = text[1] > 0 || text[2] !== ''
    // The changes of many updates are applied together, when a later one needs the text.
    if (isSpliced || typeof update.merges === 'object') {
      baseText = spliceAll(baseText, waiting)
      waiting = []
    }
    // In place, because most updates keep all commands and there may be thousands of both.
    queue.splice(retained[0] + retained[1])
    queue.splice(0, retained[0])
    for (const command of commands) queue.push(command)
    merges = mergesAfter({ baseText, merges }, update.merges, queue)
    if (isSpliced) baseText = applySplice(baseText, text)
    waiting.push(...changes)
  }
  const { base, sentCount } = updates.at(-1) ?? before
  const pending = { noteId: before.noteId, base, baseText: spliceAll(baseText, waiting) }
  return {
    ...pending,
    commands: queue,
    sentCount,
    ...(carried && { carried }),
    ...(merges && { merges }),
  }
}

/** False for an update that only clears its note. */
export function hasContent({ text, changes, commands, carried, merges }: OutboxChange): boolean {
  return text[2] !== '' || commands.length > 0 || (changes ?? carried ?? merges) !== undefined
}

export function commandCount(pending: readonly PendingNote[]): number {
  return pending.reduce((sum, each) => sum + pendingCount(each), 0)
}

/** Roughly the length of its JSON. */
export function pendingLength({ baseText, commands, carried, merges }: PendingNote): number {
  const sealed = carried === undefined ? 0 : carried.start.length + parcelsLength(carried.parcels)
  return baseText.length + sealed + mergesLength(merges) + commandsLength(commands)
}

const commandsLength = cachedByPrefix(
  (commands) => commands.reduce((sum, each) => sum + commandLength(each), 0),
  (first, second) => first + second,
)

/** A cache, because every keystroke needs this length and a note may have thousands of parcels. */
const parcelsLengths = new WeakMap<readonly Parcel[], number>()

function parcelsLength(parcels: readonly Parcel[]): number {
  const length =
    parcelsLengths.get(parcels) ??
    parcels.reduce(
      (sum, { command, from = [] }) => sum + commandLength(command) + weightOf(from),
      0,
    )
  parcelsLengths.set(parcels, length)
  return length
}

/** Roughly the length of its JSON. */
export function updateLength({
  text,
  changes = [],
  commands,
  carried,
  merges,
}: OutboxChange): number {
  const sealed =
    carried === undefined ? 0 : carried.start[2].length + parcelsLength(carried.parcels)
  const committed = changes.reduce((sum, each) => sum + weightOf(each), text[2].length + sealed)
  return commands.reduce((sum, each) => sum + commandLength(each), committed + mergesLength(merges))
}

/** Estimated size of a command without its text. */
const fieldsLength = 200

/** Roughly the length of its JSON. */
export function commandLength(command: NoteCommand): number {
  if (command.kind === 'note.create') return fieldsLength + command.body.length
  if (command.kind === 'note.change') return fieldsLength + weightOf(command.changes)
  return JSON.stringify(command).length
}
