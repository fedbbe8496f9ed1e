/** Reads what `plan.ts` needs to know about a note from the two memberships; `facts.ts` explains each fact. Writes nothing. */
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import { sideOf } from '../../../core/notes/diverged/note-side.ts'
import { textAt } from '../../../core/notes/writes/based-edit.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { authorField, broughtField } from '../../../storage/history-files/authors.ts'
import { hadText } from '../../../storage/history-files/note-history.ts'
import type { JoinFacts, OldNote, Ours, Relation, Theirs } from './facts.ts'
import type { GroupHistories } from './group-histories.ts'
import type { NewGroup } from './groups.ts'
import type { LastState } from './last-state.ts'

export interface Join extends Relation {
  readonly from: LastState
  readonly to: NewGroup
  readonly histories: GroupHistories
}

type Depth = 'with-history' | 'without-history'

/** All facts that take time to read. The group goes on meanwhile, so call `theirsOf` afterwards, with no `await` before the first write. */
export async function readFacts(join: Join, shown: OldNote): Promise<Omit<JoinFacts, 'theirs'>> {
  const { from, to, histories, isSameGroup, split, parentIndex, restoredAt } = join
  const { id } = shown
  const isContained = groupContains(join, id)
  const onlyResends = isContained && to.machine.state.notes.has(id)
  const ours = await readOurs(from, shown, onlyResends ? 'without-history' : 'with-history')
  const theirSide = onlyResends && !hasUnclearSeqs(to, ours) ? null : await histories.side(id)
  const wasRevived = to.machine.state.purged.has(id) && (await hasRevival(join, shown))
  await to.texts.load(id)
  const renames = from.state.renames.filter(({ index }) => index > split.index)
  const relation = { isSameGroup, split, parentIndex, restoredAt }
  return { ...relation, ours, isContained, theirSide, wasRevived, renames }
}

/** A plan that only resends unsent edits needs no history. */
export async function readOurs(from: LastState, shown: OldNote, depth: Depth): Promise<Ours> {
  const note = loadedNote(from.state, shown.id)
  const frames = note && depth === 'with-history' ? await from.frames(note.id) : []
  return {
    selfId: from.selfId,
    members: from.state.members,
    shown,
    committed: note === undefined ? null : sideOf(note, frames),
    pending: from.pending.get(shown.id) ?? null,
  }
}

/** The note's text must be loaded. */
export function theirsOf({ selfId, machine, documents }: NewGroup, id: NoteId): Theirs {
  const note = loadedNote(machine.state, id) ?? null
  const tombstone = machine.state.purged.get(id) ?? null
  const newId = tombstone === null ? id : revivedId(id, selfId)
  const freeId = documents.isIdTaken(newId) ? null : newId
  const wasBrought = documents.pending(id) !== null || note?.seqs[selfId] !== undefined
  return { selfId, id, note, tombstone, freeId, wasBrought }
}

/** Whether the group has had every committed change of our note. */
export function groupContains({ from, to, split, isSameGroup }: Join, id: NoteId): boolean {
  const mine = loadedNote(from.state, id)
  if (mine === undefined) return isSameGroup // only the same group can know its unsent creation
  if (touchedAt(mine) > split.index) return false
  // The logs agree that far. The texts may still differ, if our state was damaged.
  const theirs = loadedNote(to.machine.state, id)
  return theirs === undefined || (textAt(theirs, mine.rev) ?? mine.body) === mine.body
}

/** Whether only their history can tell which unsent commands have arrived: the note has parcels, or the group has applied a later seq. */
function hasUnclearSeqs(to: NewGroup, { selfId, shown, pending }: Ours): boolean {
  const { commands = [], carried } = pending ?? {}
  const used = to.machine.state.notes.get(shown.id)?.seqs[selfId]?.seq ?? 0
  return carried !== undefined || commands.some(({ seq }) => seq < used)
}

/** The id under which a joiner brings back a note that the group has deleted permanently. */
export function revivedId(id: NoteId, joiner: DeviceId): NoteId {
  return sha256Hex(`brought ${id} ${joiner}`).slice(0, 32)
}

/** Whether any member has brought back this deleted note, with our text, title, tags and fields. */
async function hasRevival({ to, histories }: Join, shown: OldNote): Promise<boolean> {
  const { id, text, title, tags } = shown
  const fields = Object.entries(shown.fields).filter(
    ([field]) => field !== authorField && field !== broughtField,
  )
  for (const joiner of [...to.machine.state.members.keys()]) {
    const note = await to.texts.note(revivedId(id, joiner))
    if (note === undefined) continue
    const hasMetadata =
      note.title === title &&
      tags.every((tag) => note.tags.includes(tag)) &&
      fields.every(([field, value]) => note.fields[field] === value)
    if (!hasMetadata) continue
    if (note.body === text) return true
    const side = await histories.side(note.id)
    if (side !== null && hadText(side.history, text)) return true
  }
  return false
}
