/** Decides between a deletion on one side of a join, and an edit on the other [E25]. */
import { noTrashRecord } from '../../../../src-shared/notes/edited-in-trash.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { hasSeq, type NoteSide, writesWords } from '../../../core/notes/diverged/note-side.ts'
import { lastIndexInPurged } from '../../../core/notes/diverged/shared-index.ts'
import { isFromFile } from '../../../logic/edits/file-creation.ts'
import { setsRescueMarks } from '../../../logic/edits/parcels/rescue-marks.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { addCommand, textOf, writesText } from '../../../logic/edits/queue.ts'
import { isBareTemplate } from '../../../logic/edits/template-creation.ts'
import type { JoinFacts, Ours, Relation } from './facts.ts'
import type { Split } from './split.ts'

/** Whether a note has words that the other side had not seen when it deleted the note permanently. */
type Verdict = 'unchanged' | 'edited' | 'in-doubt'

/** The verdict on our committed note. Null: the group has not deleted it permanently. */
export function judgeCommitted(facts: JoinFacts): Verdict | null {
  const { ours, split } = facts
  const { committed } = ours
  const purged = findTombstone(facts)
  if (purged === null) return null
  const shared = lastIndexInPurged(purged, committed, split.index)
  if (committed === null || committed.note.index <= shared) return 'unchanged'
  const verdict = judgeWrites(committed, purged, split, laterTimes(ours, purged))
  const isInDoubt = verdict === 'unchanged' && mayHaveOtherWords(facts, committed, purged)
  return isInDoubt ? 'in-doubt' : verdict
}

/**
 * The group's tombstone of our note. In an unrelated group, one with its id may be of another note from the same file or day. It is ours
 * if it shows that the note was brought there: our folder is then a backup from before that join.
 */
function findTombstone({ ours, theirs: { tombstone }, split }: JoinFacts): Purged | null {
  if (tombstone === null || split.isRelated) return tombstone
  const { createdAt, updatedAt } = ours.shown
  const isOurs = laterTimes(ours, tombstone).some((at) => at === createdAt || at === updatedAt)
  return isOurs ? tombstone : null
}

/**
 * Whether our last write is a creation that the tombstone shows only by its time. If a backup held it unsent, typing may have changed
 * its text on either side. One that was committed before a first join has reached the group as it is.
 */
function mayHaveOtherWords(
  { split, parentIndex }: Relation,
  side: NoteSide,
  { seqs }: Purged,
): boolean {
  const last = writesAfter(side, split.index).at(-1)
  if (seqs === undefined || !last?.isCreation || hasSeq({ seqs }, last)) return false
  return split.isRelated || last.index > parentIndex
}

/**
 * The times of the deleted note's last commands under ids that we do not know. If our folder is a backup, its device may have been added
 * again since, and a command that it sent under its new id has kept its time.
 */
function laterTimes({ members }: Ours, { seqs = {} }: Purged): readonly string[] {
  return Object.entries(seqs).flatMap(([client, { at }]) => (members.has(client) ? [] : at))
}

/** The verdict on one side's writes since the split, given the other side's tombstone. */
export function judgeWrites(
  side: NoteSide,
  purged: Purged,
  split: Split,
  resentTimes: readonly string[] = [],
): Verdict {
  const { seqs, index, client, seq } = purged
  const writes = writesAfter(side, lastIndexInPurged(purged, side, split.index))
  // One edit may give its time to several commands, of which only the first is then known to have arrived.
  const resent = resentTimes.flatMap((time) => writes.find(({ at }) => at === time) ?? [])
  const isUnseen = (write: (typeof writes)[number]): boolean => {
    if (resent.some((each) => each.client === write.client && each.index >= write.index))
      return false
    // A backup may hold the creation as unsent, and a recovery sends it again under another id.
    if (write.isCreation && Object.values(seqs ?? {}).some(({ at }) => at === write.at))
      return false
    if (seqs !== undefined) return !hasSeq({ seqs }, write)
    const isLater = write.index > Math.min(split.indexMax, index - 1)
    return isLater || (write.client === client && write.seq >= seq)
  }
  if (writes.some(isUnseen)) return 'edited'
  // The tombstone itself shows that the note was created there.
  const isSeen = writes.every(({ isCreation }) => isCreation)
  return isSeen || (seqs !== undefined && !split.mayBeCopy) ? 'unchanged' : 'in-doubt'
}

/** The commands that have changed the text or the title. Without a history, any may have. */
function writesAfter({ note, steps, knowsAllAfter }: NoteSide, index: number) {
  const known = steps
    .filter(({ command }) => writesWords(command))
    .filter(({ command }) => command.kind !== 'note.create' || !isBareTemplate(command))
    .map(({ index, command }) => ({
      ...command,
      index,
      isCreation: command.kind === 'note.create',
    }))
  const last = Object.entries(note.seqs).map(([client, each]) => {
    return { ...each, client, isCreation: false }
  })
  return (knowsAllAfter(index) ? known : last).filter((write) => write.index > index)
}

/**
 * The verdict on our unsent text, which the tombstone does not name by its id and seq. If the queue is from a backup, the device may have sent it
 * afterwards, and then more: a tombstone has only the last command of each id.
 */
export function judgeUnsent(facts: JoinFacts): Verdict | null {
  const { ours } = facts
  const purged = findTombstone(facts)
  if (purged === null) return null
  const commands = ours.pending?.commands ?? []
  const position = commands.findLastIndex(writesText)
  const write = commands[position]
  if (write === undefined) return 'edited'
  const times = laterTimes(ours, purged)
  const sent = commands.slice(position).filter(({ at }) => times.includes(at))
  // Typing goes into an unsent creation and leaves its time, and one edit may give its time to several commands.
  const provesWrite = ({ kind, at }: NoteCommand): boolean =>
    kind !== 'note.create' && commands.findIndex((each) => each.at === at) >= position
  if (sent.some(provesWrite)) return 'unchanged'
  const own = purged.seqs?.[ours.selfId]
  const hasGoneOn = own !== undefined && own.seq >= write.seq && own.at > write.at
  // Only this queue can have brought the note to the group.
  const wasBrought = isOwnCreation(commands) && times.some((at) => at >= write.at)
  return sent.length > 0 || hasGoneOn || wasBrought ? 'in-doubt' : 'edited'
}

/** Whether the commands create a note that no other device can have created under the same id. */
function isOwnCreation(commands: readonly NoteCommand[]): boolean {
  const [first] = commands
  if (first?.kind !== 'note.create') return false
  return !isBareTemplate(first) && !isFromFile(first) && !commands.some(setsRescueMarks)
}

interface Edited {
  readonly text: string
  readonly trashed: boolean
}

/**
 * The commands that keep a note out of Trash, if one side has put it there and the other has edited its text since `baseText`.
 * `commands` are ours, and are applied first.
 */
export function restoringEdited(
  ours: Edited & { readonly commands: readonly NoteCommand[] },
  theirs: Note,
  baseText: string | null,
  header: Pick<NoteCommand, 'noteId' | 'client' | 'seq' | 'at'>,
): readonly NoteCommand[] {
  const last = ours.commands.findLast(
    ({ kind }) => kind === 'note.trash' || kind === 'note.restore',
  )
  const endsInTrash = last === undefined ? theirs.trashed : last.kind === 'note.trash'
  const isEdited = ({ text, trashed }: Edited): boolean => !trashed && text !== baseText
  const sides = [ours, { text: theirs.body, trashed: theirs.trashed }]
  const isSame = baseText !== null && ours.text === theirs.body
  if (!endsInTrash || isSame || !sides.some(isEdited)) return []
  return [
    { kind: 'note.set', ...header, ...noTrashRecord, merge: 'last' },
    { kind: 'note.restore', ...header },
  ]
}

/** `restoringEdited` for unsent edits. Within one group they are offline edits, which stay in Trash and are marked there. */
export function keptOutOfTrash(
  { ours, theirs, isSameGroup }: JoinFacts,
  adopted: PendingNote,
): PendingNote {
  const { note, selfId: client } = theirs
  const { commands } = adopted
  if (note === null || isSameGroup || commands.some(({ kind }) => kind === 'note.purge'))
    return adopted
  const { id: noteId, text, trashed, updatedAt: at } = ours.shown
  const baseText = ours.pending?.baseText ?? ''
  const edited = { text: textOf(adopted) === note.body ? baseText : text, trashed, commands }
  const header = { noteId, client, seq: 0, at }
  return restoringEdited(edited, note, baseText, header).reduce(addCommand, adopted)
}
