import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Document, draftOfDocument } from '../../../src-shared/notes/editing/document.ts'
import { draftOf } from '../../../src-shared/notes/editing/draft.ts'
import type { PendingNote } from '../../../src-shared/notes/editing/pending.ts'
import { raisesRev } from '../../../src-shared/notes/editing/queue.ts'
import { type Wish, wish } from '../../../src-shared/notes/editing/wishes.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { LastSeq, Note } from '../../../src-shared/notes/replicated/note.ts'
import { awakeNote } from '../../../src-shared/notes/replicated/state.ts'
import { awake } from '../../../src-shared/notes/resting.ts'
import type { Member } from '../member/member.ts'
import { planText, textAt } from '../writing/based-edit.ts'
import { bringFiles } from './bring-files.ts'
import { KnownToGroup } from './known-to-group.ts'
import { type LastState, lastStateOf } from './last-state.ts'
import type { Parent } from './parent-file.ts'

/** True if an attempt before a crash already brought the note. Other members may have edited it since. */
function wasBrought(to: Member, id: NoteId): boolean {
  const isPending = (to.documents.get(id)?.pending.commands.length ?? 0) > 0
  return isPending || awakeNote(to.machine.state, id)?.seqs[to.selfId] !== undefined
}

/** Whether the membership has a note with a title or text. Empty notes do not count. */
export function hasNotes({ machine, documents }: Member): boolean {
  const isWritten = (document: Document): boolean => {
    const draft = draftOfDocument(document)
    return draft !== null && !draft.purged && (draft.title !== null || draft.text !== '')
  }
  for (const { id, title, body } of machine.state.notes.values()) {
    const document = documents.get(id)
    const isAgreed = document === undefined && (title !== null || body.length > 0)
    if (isAgreed || (document !== undefined && isWritten(document))) return true
  }
  return [...documents.uncreated()].some(isWritten)
}

/**
 * Proposes the old membership's notes to the new group, keeping their ids. The same text is not brought twice. For a
 * note with shared history (a recovered group), only the missing edits are brought; when the device rejoins the same group, only
 * its unsent edits.
 * Resolves when everything is durable in the new outbox; the old files are then no longer needed.
 */
export async function bringAlong(before: Member, to: Member, parents: Parents): Promise<void> {
  const isSameGroup = before.identity.clusterId === to.identity.clusterId
  const [from] = await Promise.all([lastStateOf(before, !isSameGroup), to.texts.wakeAll()])
  const shared = sharedIndex(from, to, parents)
  const known = new KnownToGroup(to)
  // Only a sole voter can have committed something that a related group has not. One that still has the id of that group, or of
  // its parent, is a restored backup. Any other has recovered, and is probably just behind.
  const isBackup = isSameGroup || parents.to?.clusterId === from.clusterId
  const mayBeForked = before.isAlone() && (isBackup || shared > 0)
  const forked = mayBeForked ? await forkedNotes({ from, to }, known, isBackup) : new Set()
  const isPast = (id: NoteId): boolean => !forked.has(id) && isPastOf({ from, to }, id, shared)
  const isShared = (id: NoteId): boolean => isSameGroup && isPast(id)
  // An index in the shared part of the log proves nothing alone: a restored directory may have gone on by itself.
  const isNewer = (id: NoteId): boolean =>
    (awakeNote(from.state, id)?.index ?? 0) > shared || !isPast(id)
  const written = [...draftsOf(from)].filter(({ id }) => isNewer(id) || from.pending.has(id))
  const notes = written.map(({ text, origin }) => ({ body: text, origin }))
  const relink = await bringFiles(from, to, { index: shared, notes })
  const older = new Set<NoteId>()
  for (const { id, text } of written) {
    // After a known split, an edit that gives an older text is a deliberate return to it.
    if (isShared(id) || (shared > 0 && from.state.notes.has(id))) continue
    const isOther = (to.machine.state.notes.get(id)?.body ?? text) !== text
    if (isOther && (await known.hadText(id, text))) older.add(id)
  }
  const move = { from, to, histories: await historiesFor({ from, to }, known) }
  const bringing: Promise<unknown>[] = [...pendingOf(from)]
    .filter(({ id }) => isShared(id))
    .map((draft) => bringLeft(move, draft))
  for (const draft of draftsOf(from)) {
    const { id, title, text, tags, origin, createdAt, trashed } = draft
    if (isShared(id) || (title === null && text === '')) continue
    const bringText = (): Promise<unknown> | 'nothing' => {
      if (wasBrought(to, id)) return 'nothing'
      const isSameText = awakeNote(to.machine.state, id)?.body === text
      if (isSameText && !changesOnlyFacts(from.pending.get(id))) return 'nothing'
      const note = () => ({
        title,
        body: relink(text, origin),
        tags,
        fields: {},
        origin,
        at: createdAt,
      })
      const since = bringSince(move, draft, !isNewer(id))
      const isKnown = isSameText || older.has(id)
      return since ?? (isKnown ? 'nothing' : to.documents.bring(id, note(), trashed))
    }
    const isNew = isNewer(id) || !from.state.notes.has(id)
    bringing.push(
      Promise.resolve(bringText()).then(() => (isNew ? setLacking(to, draft) : undefined)),
    )
  }
  await Promise.all(bringing)
}

interface Sides {
  readonly from: LastState
  readonly to: Member
}

interface Move extends Sides {
  /** The commands of the notes for which the group has applied later numbers than the pending ones. */
  readonly histories: ReadonlyMap<NoteId, readonly NoteCommand[]>
}

async function historiesFor({ from, to }: Sides, known: KnownToGroup) {
  const histories = new Map<NoteId, readonly NoteCommand[]>()
  for (const [id, { commands }] of from.pending) {
    const used = to.machine.state.notes.get(id)?.seqs[from.selfId]?.seq ?? 0
    if (commands.some(({ seq }) => seq < used)) histories.set(id, await known.commands(id))
  }
  return histories
}

/** The notes that `isPastOf` cannot judge, because the group has changed them too often since, and whose text the group never had. */
async function forkedNotes(
  { from, to }: Sides,
  known: KnownToGroup,
  isUnknownForked: boolean,
): Promise<Set<NoteId>> {
  const forked = new Set<NoteId>()
  for (const mine of Array.from(from.state.notes.values(), awake)) {
    const theirs = awakeNote(to.machine.state, mine.id)
    if (theirs === undefined || textAt(theirs, mine.rev) !== null) continue
    const then = await known.textAt(mine.id, mine.rev)
    if (then === null ? isUnknownForked : then !== mine.body) forked.add(mine.id)
  }
  return forked
}

/** The groups that the old and the new membership's groups were recovered from. */
export interface Parents {
  readonly from: Parent | null
  readonly to: Parent | null
}

/** The index up to which two different groups have the same log: one was recovered from the other, or both from a third. */
function sharedIndex({ clusterId }: LastState, to: Member, parents: Parents): number {
  if (parents.to?.clusterId === clusterId) return parents.to.index
  if (parents.from === null) return 0
  if (parents.from.clusterId === to.identity.clusterId) return parents.from.index
  const isSibling = parents.to?.clusterId === parents.from.clusterId
  return isSibling ? Math.min(parents.from.index, parents.to?.index ?? 0) : 0
}

/** Whether there are pending edits, and none of the text: a title, tags, the trash. */
function changesOnlyFacts(pending: PendingNote | undefined): boolean {
  return pending !== undefined && !pending.commands.some(raisesRev)
}

/**
 * True if the group has every committed change of this note that the old membership has, or has purged the note. May be false
 * for a cloned directory: both clones commit on their own under the same group id.
 */
function isPastOf({ from, to }: Sides, id: NoteId, shared: number): boolean {
  const mine = awakeNote(from.state, id)
  if (mine === undefined || to.machine.state.purged.has(id)) return true
  const theirs = awakeNote(to.machine.state, id)
  if (theirs === undefined) return false
  const isKnown = ([client, { seq, at, index }]: [string, LastSeq]): boolean => {
    if (mine.index <= shared && index > shared) return true // a command after the split that changed nothing
    const last = theirs.seqs[client]
    return last !== undefined && (last.seq > seq || (last.seq === seq && last.at === at))
  }
  const then = textAt(theirs, mine.rev)
  return Object.entries(mine.seqs).every(isKnown) && (then === null || then === mine.body)
}

/** For a device that recovers its group with its own copy. Resolves when all is durable in the new membership's outbox. */
export async function bringPending(from: LastState, to: Member): Promise<void> {
  await to.texts.wakeAll()
  await to.attachments.naming.giveAll(from.pendingFiles)
  const move = { from, to, histories: new Map() }
  await Promise.all([...pendingOf(from)].map((draft) => bringLeft(move, draft)))
}

/** Brings a note's unsent edits from the old membership. */
async function bringLeft(move: Move, draft: BroughtNote): Promise<void> {
  const { from, to } = move
  const { id, title, text, tags, origin, createdAt, trashed, purged } = draft
  const left = from.pending.get(id)
  if (wasBrought(to, id)) return
  if (left === undefined || (await adopt(move, left)) || purged) return
  const note = { title, body: text, tags, fields: {}, origin, at: createdAt }
  await to.documents.bring(id, note, trashed)
  await setLacking(to, draft)
}

function adopt({ from, to, histories }: Move, left: PendingNote): Promise<boolean> {
  const history = histories.get(left.noteId) ?? []
  return to.documents.adopt(left, { before: from.selfId, history })
}

/** Gives the note in the new group the title, tags and fields that it lacks. Replaces nothing. */
async function setLacking(to: Member, { id, title, tags, fields }: BroughtNote): Promise<void> {
  await to.texts.wake(id)
  const open = to.documents.find(id)
  const known = open === null ? null : draftOfDocument(open.document)
  if (open === null || known === null) return
  const lacking = Object.entries(fields).filter(([field]) => !Object.hasOwn(known.fields, field))
  const wishes: Wish[] = [
    { kind: 'title', title: known.title ?? title },
    { kind: 'tags', add: tags.filter((tag) => !known.tags.includes(tag)), remove: [] },
    ...lacking.map(([field, value]) => ({ kind: 'set', field, value }) as const),
  ]
  const at = open.document.pending.commands.at(-1)?.at ?? open.document.note?.updatedAt ?? ''
  let { document } = open
  for (const wanted of wishes) {
    const wished = wish(document, wanted, at)
    if (wished.ok) document = wished.value
  }
  if (document === open.document) to.documents.letGo(open)
  else await to.documents.edit(open, document)
}

/**
 * For a note with a common ancestor in both groups: merges the edits made since the groups diverged. Returns null if no common
 * revision is known, and 'nothing' if there is nothing to bring. `isOlder`: the group's note descends from ours, or was deleted.
 */
function bringSince(
  move: Move,
  { id, text }: BroughtNote,
  isOlder: boolean,
): Promise<unknown> | 'nothing' | null {
  const { from, to } = move
  const mine = awakeNote(from.state, id)
  const theirs = awakeNote(to.machine.state, id)
  if (mine === undefined) return null
  const left = from.pending.get(id)
  const unsent = () => (left === undefined ? 'nothing' : adopt(move, left))
  if (isOlder && (left === undefined || theirs !== undefined)) return unsent()
  if (theirs === undefined) return null
  const baseRev = commonRev(mine, theirs)
  if (baseRev === null) return null
  if (baseRev === mine.rev) return unsent()
  const open = to.documents.find(id)
  if (open === null) return null
  const ask = { baseRev, body: text, isLive: () => false }
  const planned = planText(open.document, ask)
  if (!planned.ok) return null
  // Not in a thread: the caller decides in this turn what becomes of the note.
  const { work, args, finish } = planned.value
  const merged = finish(open.document, work(...args), mine.updatedAt)
  return merged.ok ? to.documents.edit(open, merged.value) : null
}

/** The newest revision at which both notes had the same text; null if they retain none. */
function commonRev(mine: Note, theirs: Note): number | null {
  for (let rev = Math.min(mine.rev, theirs.rev); rev > 0; rev--) {
    const text = textAt(mine, rev)
    const other = textAt(theirs, rev)
    if (text === null || other === null) return null
    if (text === other) return rev
  }
  return null
}

function* pendingOf(from: LastState) {
  for (const draft of draftsOf(from, true)) if (from.pending.has(draft.id)) yield draft
}

type BroughtNote = ReturnType<typeof draftsOf> extends Generator<infer Draft> ? Draft : never

/** Every note with its pending edits applied, including trashed notes. */
function* draftsOf({ state, pending }: LastState, withPurged = false) {
  for (const id of new Set([...state.notes.keys(), ...pending.keys()])) {
    const draft = draftOf(awakeNote(state, id) ?? null, pending.get(id) ?? null)
    if (draft === null || (draft.purged && !withPurged)) continue
    yield { id, ...draft }
  }
}
