import type { NoteId } from '../../../src-shared/base/ids.ts'
import { commonEnd, commonStart } from '../../../src-shared/notes/editing/common-ends.ts'
import type { PendingNote } from '../../../src-shared/notes/editing/pending.ts'
import { spliceAll } from '../../../src-shared/notes/editing/text.ts'
import type { LogPosition } from '../../../src-shared/notes/replicated/chain.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Changes, weightOf } from '../../../src-shared/notes/replicated/splice.ts'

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
  readonly base: number
  readonly sentCount: number
  /** Replaces base text; then the committed `changes` are applied to it. */
  readonly text: Splice
  readonly changes?: readonly Changes[]
  /** The range of old commands that stay. `commands` follow them. */
  readonly retained: readonly [from: number, count: number]
  readonly commands: readonly NoteCommand[]
}

/** Position and count are in UTF-16 units. */
type Splice = readonly [at: number, deleted: number, inserted: string]

const unchanged: Splice = [0, 0, '']

export function noneOf(noteId: NoteId): PendingNote {
  return { noteId, base: 0, baseText: '', commands: [], sentCount: 0 }
}

/**
 * Commands are immutable, so object identity finds the unchanged ones; all others are written in full. A start therefore reads
 * the results of mapping and merging and never recomputes them. `changes` lead from the old base text to the new one.
 */
export function updateFrom(
  before: PendingNote,
  { noteId, base, baseText, commands, sentCount }: PendingNote,
  changes: readonly Changes[] | null = null,
): Omit<OutboxChange, 'after' | 'committed'> {
  const from = Math.max(0, before.commands.indexOf(commands[0] as NoteCommand))
  const changed = commands.findIndex((command, at) => command !== before.commands[from + at])
  const count = changed < 0 ? commands.length : changed
  const text = changes === null ? spliceBetween(before.baseText, baseText) : unchanged
  const queue = { sentCount, retained: [from, count], commands: commands.slice(count) } as const
  return { noteId, base, text, ...(changes?.length ? { changes } : {}), ...queue }
}

/** The state after consecutive updates. */
export function updated(before: PendingNote, updates: readonly OutboxChange[]): PendingNote {
  let pending = before
  let { baseText } = before
  let waiting: Changes[] = []
  for (const { base, sentCount, retained, commands, text, changes = [] } of updates) {
    const [at, deleted, inserted] = text
    if (deleted > 0 || inserted !== '') {
      const whole = spliceAll(baseText, waiting)
      baseText = whole.slice(0, at) + inserted + whole.slice(at + deleted)
      waiting = []
    }
    waiting.push(...changes)
    const older = pending.commands.slice(retained[0], retained[0] + retained[1])
    pending = { ...pending, base, sentCount, commands: [...older, ...commands] }
  }
  return { ...pending, baseText: spliceAll(baseText, waiting) }
}

/** Replaces the text between the common prefix and the common suffix. */
function spliceBetween(before: string, after: string): Splice {
  if (before === after) return unchanged
  const from = commonStart(before, after)
  const same = commonEnd(before, after, Math.min(before.length, after.length) - from)
  return [from, before.length - from - same, after.slice(from, after.length - same)]
}

export function commandCount(pending: readonly PendingNote[]): number {
  return pending.reduce((sum, { commands }) => sum + commands.length, 0)
}

/** Roughly the length of its JSON. */
export function pendingLength({ baseText, commands }: PendingNote): number {
  return commands.reduce((sum, each) => sum + commandLength(each), baseText.length)
}

/** Roughly the length of its JSON. */
export function updateLength({ text, changes = [], commands }: OutboxChange): number {
  const committed = changes.reduce((sum, each) => sum + weightOf(each), text[2].length)
  return commands.reduce((sum, each) => sum + commandLength(each), committed)
}

/** Estimated size of a command without its text. */
const fieldsLength = 200

/** Roughly the length of its JSON. */
export function commandLength(command: NoteCommand): number {
  if (command.kind === 'note.create') return fieldsLength + command.body.length
  if (command.kind === 'note.change') return fieldsLength + weightOf(command.changes)
  return JSON.stringify(command).length
}
