/**
 * Turns a note's first parcel into a command that fits the committed note, by merging it if the note has changed since it was typed.
 * Only that parcel is ever in flight [G6]. A command holds its conflict record in `receipt`, which is the stored name.
 */

import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import type {
  ChangeNote,
  CreateNote,
  MergedFrom,
  NoteCommand,
} from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  normalize,
  splice,
} from '../../../../src-shared/notes/replicated/splice.ts'
import { trimConflictRecord } from '../conflict-records.ts'
import { isFromFile } from '../file-creation.ts'
import { mergeEdit } from '../merge-edit.ts'
import { boundedDiff, changeOf, conflictWithoutSides, emptyCommand } from '../queue.ts'
import { isRemoval, removalFrom } from '../removal.ts'
import { restorationsIn } from '../restorations/records.ts'
import { keyOf, type Parcel, type ParcelList, type Proposal, type RunMerge } from './parcel.ts'
import { type Unpacked, unpackParcels } from './parcel-list.ts'
import { mergeSecondCreation, rewritesAmong } from './replay.ts'
import { runEnd } from './runs.ts'
import { missingMetadataOf } from './second-creation.ts'
import { aliasOf, slotOf } from './slots.ts'

/**
 * Returns null if the note's creation has yet to arrive. `run` is the merge state of the run that the first parcel continues.
 * `isBundled`: the rest of the run takes effect together with this parcel.
 */
export function proposalFor(
  note: Note | null,
  list: ParcelList,
  run: RunMerge | null,
  isBundled = false,
): Proposal | null {
  const first = unpackParcels(list).next().value as Unpacked
  const { parcel } = first
  const { command } = parcel
  if (note === null) return command.kind === 'note.create' ? { parcel, command, run } : null
  if (command.kind === 'note.create')
    return { parcel, command: convertLateCreation(note, command), run }
  if (isReviewed(note, command)) return { parcel, command: withoutEffect(note, command), run }
  if (command.kind !== 'note.change') return { parcel, command, run }
  return mergeParcel(note, list, first, run, isBundled)
}

/** Gives the command the client and seq under which it enters the log (slots.ts). `isRemoved`: the group has removed its author. */
export function assignSlot(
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
  return changeOf(command, normalize([note.body.length]), note.rev)
}

/** Whether the command resolves a conflict that is resolved already. That is final, so all holders of the parcel agree. */
function isReviewed({ conflicts }: Note, command: NoteCommand): boolean {
  const choice = command.kind === 'note.change' ? command.resolves : command
  if (choice === undefined || !('as' in choice)) return false
  return conflicts.every(({ index }) => index !== choice.receipt)
}

/**
 * Returns the next command for a creation whose note exists already. The creation has only one seq, which its text change takes. Before
 * that, its tags, its title, its fields and a restore from the trash are proposed one by one, each under an alias of its own.
 */
function convertLateCreation(note: Note, create: CreateNote): NoteCommand {
  const { noteId, at } = create
  const header = (what: string) => {
    return { noteId, client: aliasOf(`${keyOf(create)} ${what}`), seq: 1, at }
  }
  const extras: (NoteCommand | false)[] = [
    ...missingMetadataOf(create, note).map((command) => {
      if (command.kind === 'note.set') return { ...command, ...header(command.field) }
      return { ...command, ...header(command.kind === 'note.tags' ? 'tags' : 'title') }
    }),
    note.trashed && isFromFile(create) && { kind: 'note.restore', ...header('restore') },
  ]
  const extra = extras.find((each) => each !== false && !(each.client in note.seqs))
  if (extra) return extra
  const { text, spans } = mergeSecondCreation(note.body, note, create)
  const changes = boundedDiff(note.body, text)
  const change = changeOf(create, changes, note.rev)
  if (spans.length === 0) return change
  const whole: Changes = [[0, ...create.body.split('\n')]]
  const conflict = trimConflictRecord({ base: 0, changes: whole, over: [1, note.rev] })
  return { ...change, receipt: conflict }
}

/**
 * Each parcel of a run is merged from the run's base, and the command is the difference from the previous merge. So the run gives the
 * same text as one offline edit would, and yet each command holds only its own share, in case another holder has to continue.
 */
function mergeParcel(
  note: Note,
  list: ParcelList,
  { parcel, before, after }: Unpacked,
  earlier: RunMerge | null,
  isBundled: boolean,
): Proposal {
  const sealed = parcel.command as ChangeNote
  const { resolves, receipt: conflict } = sealed
  const own = {
    ...(resolves && { resolves }),
    ...(conflict && { receipt: repairRecord(note, conflict) }),
  }
  const isContinued = earlier?.merged === note.body
  if (!isContinued && before === note.body) {
    return { parcel, command: { ...changeOf(sealed, sealed.changes, note.rev), ...own }, run: null }
  }
  const given = isContinued ? earlier : newRun(note, parcel, before)
  const { theirs } = given
  const rules = {
    kind: dataKindOf(note.fields),
    rewrites: rewritesAmong(note, list),
    restorations: restorationsIn(note.fields),
  }
  const edit = { commands: [sealed], textAfter: () => after }
  const { base, text, conflicts } = mergeEdit([given.base, theirs, after], rules, edit)
  const begun = base === given.base ? given : { ...given, base, origin: null }
  const hasConflict = conflicts.length > 0
  const origin = begun.origin ?? (hasConflict ? originOf(note, begun, after) : null)
  const run = { ...begun, origin }
  const change = { ...changeOf(sealed, boundedDiff(note.body, text), note.rev), ...own }
  const rest = list.parcels.slice(1, runEnd(list.parcels, 0))
  const isLast = rest.every(({ command }) => command.kind !== 'note.change')
  // Outside a bundle the first conflict is reported at once, in case this device stops. The run's last command replaces that record.
  const open = note.conflicts.find(({ kind, rev }) => kind === 'text' && rev === run.reportedRev)
  const replaces = open !== undefined && isLast && resolves === undefined
  // A command holds one conflict record. If it has one already, a later command reports the run's conflict; the last extends its own.
  const defersReport = (isBundled || own.receipt !== undefined) && !isLast
  const reports = hasConflict && !defersReport && (open === undefined || replaces)
  const command: ChangeNote = {
    ...change,
    ...(reports && { receipt: extendRecord(own.receipt, run) ?? recordOf(note, run, after) }),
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
  if (origin === null) return conflictWithoutSides(note.rev)
  const { rev, text } = origin
  const kind = dataKindOf(note.fields)
  const edited = merge(base, text, mine, kind).text
  if (text !== base && merge(text, theirs, edited, kind).conflicts.length === 0)
    return conflictWithoutSides(note.rev)
  return trimConflictRecord({ base: rev, changes: diff(text, edited), over: [rev + 1, theirsRev] })
}

/** Extends a conflict record from before the command was sealed to the revisions that the run was merged with. */
function extendRecord(
  conflict: MergedFrom | undefined,
  { theirsRev }: RunMerge,
): MergedFrom | null {
  if (conflict === undefined || conflict.changes === null || isRemoval(conflict)) return null
  return { ...conflict, over: [conflict.over[0], theirsRev] }
}

/** A record from before the command was sealed may name revisions that were never created. It then loses its sides. */
function repairRecord({ rev }: Note, conflict: MergedFrom): MergedFrom {
  if (isRemoval(conflict)) return removalFrom(rev, conflict.base < rev ? conflict.base : 0)
  const [first, last] = conflict.over
  const holds = conflict.changes !== null && conflict.base < first && first <= last && last <= rev
  return holds ? conflict : conflictWithoutSides(rev)
}
