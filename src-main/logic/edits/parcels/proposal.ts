/** Turns the first parcel into a command for the committed note. Only that one is ever in flight [G6]. */

import { dataKindOf } from '../../../../src-shared/base/data-kind.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import type {
  ChangeNote,
  CreateNote,
  MergedFrom,
  NoteCommand,
} from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { type Changes, invert, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { emptyCommand } from '../empty-command.ts'
import { isFromFile } from '../file-creation.ts'
import { between, retain, trimConflictRecord } from '../merge-offline.ts'
import { withoutSides } from '../queue.ts'
import { isRemoval, removalFrom } from '../removal.ts'
import { baseAfter } from '../restorations/common-base.ts'
import { restorationsIn } from '../restorations/records.ts'
import { followingRewrites } from '../rewrites/follow.ts'
import { keyOf, type Parcel, type ParcelList, type Proposal, type RunMerge } from './parcel.ts'
import { type Unpacked, unpacked } from './parcel-list.ts'
import { createdAgain, rewritesAmong } from './replay.ts'
import { runEnd } from './runs.ts'
import { aliasOf, slotOf } from './slots.ts'

/** Null: the note's creation has yet to arrive. `run`: the one that the first parcel goes on with. */
export function proposalFor(
  note: Note | null,
  list: ParcelList,
  run: RunMerge | null,
): Proposal | null {
  const first = unpacked(list).next().value as Unpacked
  const { parcel } = first
  const { command } = parcel
  if (note === null) return command.kind === 'note.create' ? { parcel, command, run } : null
  if (command.kind === 'note.create') return { parcel, command: lateCreation(note, command), run }
  if (isReviewed(note, command)) return { parcel, command: withoutEffect(note, command), run }
  if (command.kind !== 'note.change') return { parcel, command, run }
  return mergedChange(note, list, first, run)
}

/** The command as it enters the log. */
export function inSlot(
  { parcel, command }: Proposal,
  note: Note | null,
  isRemoved: boolean,
): NoteCommand {
  const isExtra = command.client !== parcel.command.client
  const slot = isExtra ? command : slotOf(parcel, note, isRemoved)
  return slot.client === command.client ? command : { ...command, ...slot }
}

/**
 * A no-op that consumes the parcel's seq. A text change still creates a revision: its successor may be in the log of an offline
 * leader, and would otherwise be applied to a different base text.
 */
export function withoutEffect(note: Note, command: NoteCommand): NoteCommand {
  if (command.kind !== 'note.change') return emptyCommand(command)
  return changeOf(note, command, retain(note.body.length))
}

function changeOf(note: Note, command: NoteCommand, changes: Changes): ChangeNote {
  const { noteId, client, seq, at } = command
  return { kind: 'note.change', noteId, client, seq, at, base: note.rev, changes }
}

/** Another device's choice came first. That is final, so all holders agree. */
function isReviewed({ conflicts }: Note, command: NoteCommand): boolean {
  const choice = command.kind === 'note.change' ? command.resolves : command
  if (choice === undefined || !('as' in choice)) return false
  return conflicts.every(({ index }) => index !== choice.receipt)
}

/** A creation has one seq, which its text takes. What else it would have set goes first, each under an alias of its own. */
function lateCreation(note: Note, create: CreateNote): NoteCommand {
  const { noteId, at, title } = create
  const header = (what: string) => {
    return { noteId, client: aliasOf(`${keyOf(create)} ${what}`), seq: 1, at }
  }
  const add = create.tags.filter((tag) => !note.tags.includes(tag))
  const extras: (NoteCommand | false)[] = [
    add.length > 0 && { kind: 'note.tags', ...header('tags'), add, remove: [] },
    title !== null &&
      note.title === null && { kind: 'note.title', ...header('title'), title, before: null },
    note.trashed && isFromFile(create) && { kind: 'note.restore', ...header('restore') },
  ]
  const extra = extras.find((each) => each !== false && !(each.client in note.seqs))
  if (extra) return extra
  const { text, spans } = createdAgain(note.body, note, create)
  const changes = between(note.body, text)
  const change = changeOf(note, create, changes)
  if (spans.length === 0) return change
  const whole: Changes = [[0, ...create.body.split('\n')]]
  const receipt = trimConflictRecord({ base: 0, changes: whole, over: [1, note.rev] })
  return { ...change, receipt }
}

/**
 * Each parcel of a run is merged from the run's base, and the command is the difference to the merge before. So the run ends as
 * one offline edit would, and yet every command holds its own share, in case another holder has to go on.
 */
function mergedChange(
  note: Note,
  list: ParcelList,
  { parcel, before, after }: Unpacked,
  earlier: RunMerge | null,
): Proposal {
  const sealed = parcel.command as ChangeNote
  const { resolves, receipt } = sealed
  const own = {
    ...(resolves && { resolves }),
    ...(receipt && { receipt: ownRecord(note, receipt) }),
  }
  const goesOn = earlier?.merged === note.body
  if (!goesOn && before === note.body) {
    return { parcel, command: { ...changeOf(note, sealed, sealed.changes), ...own }, run: null }
  }
  const given = goesOn ? earlier : newRun(note, parcel, before)
  const { theirs } = given
  const kind = dataKindOf(note.fields)
  const base = baseAfter(sealed, [given.base, theirs, after], restorationsIn(note.fields), kind)
  const begun = base === given.base ? given : { ...given, base, origin: null }
  const texts = followingRewrites([base, theirs, after], rewritesAmong(note, list), kind)
  const { text, conflicts } = merge(...texts, kind)
  const hasConflict = conflicts.length > 0
  const origin = begun.origin ?? (hasConflict ? originOf(note, begun, after) : null)
  const run = { ...begun, origin }
  const change = { ...changeOf(note, sealed, between(note.body, text)), ...own }
  const rest = list.parcels.slice(1, runEnd(list.parcels, 0))
  const isLast = rest.every(({ command }) => command.kind !== 'note.change')
  // The first conflict is reported at once, in case this device stops. The run's last command replaces that record.
  const open = note.conflicts.find(({ kind, rev }) => kind === 'text' && rev === run.reportedRev)
  const replaces = open !== undefined && isLast && resolves === undefined
  // A command holds one record. If it has its own already, a later command reports the run's, or else its own is widened.
  const isTaken = own.receipt !== undefined && !isLast
  const reports = hasConflict && !isTaken && (open === undefined || replaces)
  const command: ChangeNote = {
    ...change,
    ...(reports && { receipt: widened(own.receipt, run) ?? recordOf(note, run, after) }),
    ...(replaces && { resolves: { receipt: open.index, as: 'done' } }),
  }
  const reportedRev = reports ? note.rev + 1 : run.reportedRev
  return { parcel, command, run: { ...run, merged: text, reportedRev } }
}

function newRun(note: Note, { rev }: Parcel, base: string): RunMerge {
  const texts = { base, theirs: note.body, merged: note.body }
  const origin = rev !== undefined && rev < note.rev ? { rev, text: base } : null
  return { ...texts, origin, theirsRev: note.rev, reportedRev: null }
}

/** How many earlier revisions are merged with a run, to find one that its conflict can be shown from. */
const originTriesMax = 8

/**
 * A review needs a committed text that both sides started from. A run that was typed on pending edits has none, so the newest
 * revision that it merges with cleanly stands in.
 */
function originOf({ body, recent, fields }: Note, run: RunMerge, mine: string): RunMerge['origin'] {
  let text = body
  const earlier = recent.toReversed().flatMap(({ rev, changes, removed }) => {
    text = splice(text, invert(changes, removed))
    return rev <= run.theirsRev ? [{ rev: rev - 1, text }] : []
  })
  const step = Math.ceil(earlier.length / originTriesMax)
  const tried = earlier.filter((_, at) => (earlier.length - 1 - at) % step === 0)
  const isClean = (each: { text: string }) =>
    merge(run.base, each.text, mine, dataKindOf(fields)).conflicts.length === 0
  return earlier.find((each) => each.text === run.base) ?? tried.find(isClean) ?? null
}

function recordOf(
  note: Note,
  { base, origin, theirs, theirsRev }: RunMerge,
  mine: string,
): MergedFrom {
  if (origin === null) return withoutSides(note.rev)
  const { rev, text } = origin
  const kind = dataKindOf(note.fields)
  const edited = merge(base, text, mine, kind).text
  if (text !== base && merge(text, theirs, edited, kind).conflicts.length === 0)
    return withoutSides(note.rev)
  return trimConflictRecord({ base: rev, changes: diff(text, edited), over: [rev + 1, theirsRev] })
}

/** The record of a merge from before the seal, with the revisions that the run has met since. */
function widened(receipt: MergedFrom | undefined, { theirsRev }: RunMerge): MergedFrom | null {
  if (receipt === undefined || receipt.changes === null || isRemoval(receipt)) return null
  return { ...receipt, over: [receipt.over[0], theirsRev] }
}

/** A record from before the seal may name revisions that pending changes were to get. */
function ownRecord({ rev }: Note, receipt: MergedFrom): MergedFrom {
  if (isRemoval(receipt)) return removalFrom(rev, receipt.base < rev ? receipt.base : 0)
  const [first, last] = receipt.over
  const holds = receipt.changes !== null && receipt.base < first && first <= last && last <= rev
  return holds ? receipt : withoutSides(rev)
}
