/**
 * Tells from two states whether their logs have forked. Terms cannot: a voter that was restored from a backup votes again in a term, so
 * two logs can have different entries of one index and term. And a snapshot has no terms. But each record of the state names the
 * index of its last change, and a note's history names all earlier ones.
 */
import { z } from 'zod'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { HeldNote } from '../../../../src-shared/notes/evicted-text.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { HistoryFrame } from '../../../storage/history-files/frames.ts'
import { tookEffect } from '../../../storage/history-files/took-effect.ts'

/** The entries since a fork are the newest, so these are enough. */
export const marksMax = 64
/** The most histories that one comparison reads. Syncing waits for them. */
export const historiesMax = 4

const markSchema = z.object({
  /** `command`: the last one of `client` on the note. */
  kind: z.enum(['note', 'command', 'file', 'member']),
  key: z.string(),
  client: z.string().optional(),
  index: z.int().nonnegative(),
  /** Tells two changes of one index apart. */
  stamp: z.string(),
})

export const marksSchema = z.array(markSchema).max(marksMax)

/** The last change of one record. */
type LogMark = z.infer<typeof markSchema>
type Subject = Pick<LogMark, 'kind' | 'key' | 'client'>
type MarkedState = Pick<NotesState, 'notes' | 'purged' | 'series' | 'files' | 'members'>

/** The marks of one log, and the index up to which they are complete. */
export interface MarkedLog {
  readonly index: number
  readonly marks: readonly LogMark[]
}

export interface LocalLog {
  readonly index: number
  readonly state: MarkedState
  frames(id: NoteId): Promise<readonly HistoryFrame[]>
}

/** The newest marks up to `index`, newest first. */
export function markLog(state: MarkedState, index: number): MarkedLog {
  const upTo = (changedAt: number): number => (changedAt <= index ? changedAt : 0)
  const notes = newest(state.notes.values(), (note) => upTo(touchedAt(note)))
  const purged = newest(state.purged.values(), (each) => upTo(each.index))
  const files = newest(state.files, ([, file]) => upTo(file.changedAt))
  const subjects: Subject[] = [
    ...notes.flatMap(subjectsOf),
    ...purged.map(({ id }): Subject => ({ kind: 'note', key: id })),
    ...files.map(([key]): Subject => ({ kind: 'file', key })),
    ...Array.from(state.members.keys(), (key): Subject => ({ kind: 'member', key })),
  ]
  const marks = subjects.flatMap((subject) => markOf(state, subject) ?? [])
  const upToIndex = marks.filter((mark) => mark.index <= index)
  return { index, marks: newest(upToIndex, (mark) => mark.index) }
}

/** True if the local log cannot have had the other's entries. What it has not reached, or has no history of, proves nothing. */
export async function contradictsMarks(local: LocalLog, other: MarkedLog): Promise<boolean> {
  const changedSince: LogMark[] = []
  for (const mark of other.marks) {
    if (mark.index > local.index) continue
    const own = markOf(local.state, mark)
    if (mark.index > (own?.index ?? 0) && awaitsBundle(local.state, mark)) continue
    if (own === null) return true
    const isLater = own.index > mark.index && lastEntryOf(local.state, own) > other.index
    if (isLater) changedSince.push(mark)
    else if (own.index !== mark.index || own.stamp !== mark.stamp) return true
  }
  const notes = changedSince.filter(
    ({ kind, key }) => kind === 'note' && local.state.notes.has(key),
  )
  const inDoubt = notes.flatMap(({ key, index }) => {
    const command = other.marks.find(
      (mark) => mark.kind === 'command' && mark.key === key && mark.index === index,
    )
    const isConfirmed = command !== undefined && !changedSince.includes(command)
    return isConfirmed ? [] : { key, index, at: command?.stamp }
  })
  for (const { key, index, at } of inDoubt.slice(0, historiesMax)) {
    if (lacksStep(await local.frames(key), index, at)) return true
  }
  return false
}

/** A bundle's commands get the indices of entries before its last one. So a log that is in the middle of it lacks them, though it is past those. */
function awaitsBundle({ series }: MarkedState, { key }: Subject): boolean {
  return [...series.values()].some(({ noteId }) => noteId === key)
}

/** A log that has this entry has the mark. The mark's own index does not tell that, if its command was in a bundle. */
function lastEntryOf({ notes, purged }: MarkedState, { kind, key, index }: LogMark): number {
  if (kind !== 'note' && kind !== 'command') return index
  const note = notes.get(key)
  return note === undefined ? (purged.get(key)?.index ?? index) : tookEffect(note, index).by
}

function subjectsOf({ id: key, seqs }: HeldNote): Subject[] {
  const commands = Object.keys(seqs).map((client): Subject => ({ kind: 'command', key, client }))
  return [{ kind: 'note', key }, ...commands]
}

/** Null: the state has no such record. */
function markOf(state: MarkedState, { kind, key, client }: Subject): LogMark | null {
  const subject = { kind, key, ...(client !== undefined && { client }) }
  const mark = (index: number, stamp = ''): LogMark => ({ ...subject, index, stamp })
  if (kind === 'member') {
    const member = state.members.get(key)
    return member ? mark(member.changedAt) : null
  }
  if (kind === 'file') {
    const file = state.files.get(key)
    return file ? mark(file.changedAt, file.hash) : null
  }
  const note = state.notes.get(key)
  const purged = state.purged.get(key)
  const seqs = (note ?? purged)?.seqs
  if (kind === 'command' && seqs !== undefined) {
    const last = seqs[client ?? '']
    return last ? mark(last.index, last.at) : null
  }
  if (purged !== undefined) return mark(purged.index)
  return note ? mark(note.index, note.chain) : null
}

/** Whether a history covers the index, and has no command of that time there. `at` is unknown for the move of a rename. */
function lacksStep(frames: readonly HistoryFrame[], index: number, at?: string): boolean {
  const placed = frames.filter((frame) => frame.kind !== 'text')
  const next = placed.find((frame) => frame.index >= index)
  if (next?.kind !== 'step') return false
  if (next.index === index) return at !== undefined && next.command.at !== at
  return next !== placed[0] || next.command.kind === 'note.create'
}

/** The `marksMax` items with the highest indices, in one pass: a state may have 100,000 notes. */
function newest<T>(items: Iterable<T>, indexOf: (item: T) => number): T[] {
  const kept: { readonly item: T; readonly index: number }[] = []
  const trim = (): void => void kept.sort((a, b) => b.index - a.index).splice(marksMax)
  for (const item of items) {
    if (kept.push({ item, index: indexOf(item) }) === 4 * marksMax) trim()
  }
  trim()
  return kept.map(({ item }) => item)
}
