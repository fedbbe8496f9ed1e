/**
 * Computes the text to display for a note with parcels (uncommitted edits that devices have exchanged). Starting from the committed
 * text, it merges one run of parcels after the other (runs.ts). Checkpoints let the next replay skip the runs that have not changed.
 */

import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { guessDataKind } from '../../../../src-shared/merging/data-notes/readable.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import type { CreateNote } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { beganWith, isFromFile, type NoteBeginning } from '../file-creation.ts'
import { mapRange } from '../map-range.ts'
import { mergeEdit } from '../merge-edit.ts'
import { restorationsIn } from '../restorations/records.ts'
import { type Rewrite, rewritesIn } from '../rewrites/records.ts'
import { isBareTemplate } from '../template-creation.ts'
import { union } from '../union.ts'
import type { Checkpoint, Parcel, ParcelList, ReplayResult } from './parcel.ts'
import { textAfterParcels } from './parcel-list.ts'
import { runEnd } from './runs.ts'

/** A few checkpoints are enough, because new parcels nearly always sort among the last few runs. */
const checkpointsMax = 8

const noSpans: readonly Span[] = []

export function rewritesAmong(note: Note | null, { parcels }: ParcelList): readonly Rewrite[] {
  return rewritesIn(
    note?.fields,
    parcels.map(({ command }) => command),
  )
}

/** Whether a second creation is only a template, or the file or backup that the note began with. */
export function isRepeatedCreation(beginning: NoteBeginning | null, create: CreateNote): boolean {
  const isSameFile = beginning !== null && isFromFile(create) && beganWith(beginning, create.body)
  return isSameFile || isBareTemplate(create)
}

/**
 * The text of a note that was created twice. A second text that is only a template, or the same file or backup, is dropped. Otherwise
 * there is no merge base, so both are kept. `spans` are the conflicts: in Markdown, the whole text.
 */
export function mergeSecondCreation(
  text: string,
  beginning: NoteBeginning | null,
  create: CreateNote,
): { readonly text: string; readonly spans: readonly Span[] } {
  if (isRepeatedCreation(beginning, create)) return { text, spans: noSpans }
  const kind = dataKindOf((beginning ?? create).fields)
  if (kind !== null) {
    const merged = merge('', text, create.body, kind)
    return { text: merged.text, spans: merged.conflicts.map((each) => each.merged) }
  }
  const both = splice(text, union(text, create.body, null).fromTheirs)
  const isConflict = both !== text && text !== ''
  return { text: both, spans: isConflict ? [{ from: 0, to: both.length }] : noSpans }
}

/** The result depends on the note and the parcels alone [G11]. `earlier` must be checkpoints of this committed note. */
export function replayParcels(
  note: Note | null,
  list: ParcelList,
  earlier: readonly Checkpoint[] = [],
): ReplayResult & { readonly text: string } {
  const { parcels } = list
  const checkpoints = earlier.filter(({ at, parcel }) => parcels[at] === parcel)
  const rewrites = rewritesAmong(note, list)
  const from = checkpoints.pop()
  const commands = parcels.map(({ command }) => command)
  const [first] = commands
  const beginning = note === null && first?.kind === 'note.create' ? first : note
  const kind = beginning === null ? guessDataKind(list.start) : dataKindOf(beginning.fields)
  const openConflicts = new Set(note?.conflicts.map(({ index }) => index))
  let text = from?.text ?? note?.body ?? ''
  let conflicts = from?.conflicts ?? []
  let reached = list.start
  let endsInMerge = false
  for (let at = from?.at ?? 0; at < parcels.length;) {
    const parcel = parcels[at] as Parcel
    const { command, from: lead } = parcel
    const computeBase = () => (lead === undefined ? reached : splice(reached, lead))
    const before = at === from?.at ? from.before : computeBase()
    checkpoints.push({ at, parcel, before, text, conflicts })
    if (checkpoints.length > checkpointsMax) checkpoints.shift()
    const end = runEnd(parcels, at)
    const rest = [{ command, clock: 0 }, ...parcels.slice(at + 1, end)]
    reached = textAfterParcels({ start: before, parcels: rest })
    const choice = command.kind === 'note.change' ? command.resolves : undefined
    let next = { text, spans: noSpans }
    if (command.kind === 'note.create') {
      const isFirst = note === null && at === 0
      next = isFirst ? { ...next, text: reached } : mergeSecondCreation(text, beginning, command)
    } else if (choice === undefined || openConflicts.has(choice.receipt)) {
      const restorations = restorationsIn(note?.fields, commands.slice(0, end))
      const own = {
        commands: commands.slice(at, end),
        textAfter: (last: number) => textAfterParcels({ start: before, parcels: rest }, last + 1),
      }
      // A run without concurrent edits is proposed unmerged, even if it leaves a canvas or a view spec invalid. Show the same text.
      const merged =
        before === text
          ? { text: reached, conflicts: [] }
          : mergeEdit([before, text, reached], { kind, rewrites, restorations }, own)
      next = { text: merged.text, spans: merged.conflicts.map((each) => each.merged) }
    }
    endsInMerge = before !== text
    conflicts = [...mapSpans(conflicts, text, next.text), ...next.spans]
    text = next.text
    at = end
  }
  return { text, checkpoints, conflicts, endsInMerge }
}

export function mapSpans(spans: readonly Span[], before: string, after: string): readonly Span[] {
  if (spans.length === 0 || before === after) return spans
  const changes = diff(before, after)
  return spans.map((span) => mapRange(span, changes))
}
