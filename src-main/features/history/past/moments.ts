/**
 * Translates between times and positions in the log [H12]. A moment is a log index, but a user picks a time, or a burst: a run of
 * changes without a long pause. Commands are dated by their authors' clocks, so the dates need not rise along the log.
 */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { ActionKind, Burst, Moment, NoteMerge } from '../../../../src-shared/ipc/past.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { countActions, dominantAction } from './actions.ts'

/** The known commands of one note, in the order of the log. The arrays are parallel, with one element for each command. */
export interface Stamps {
  readonly id: NoteId
  /** The folder or export that the note was imported from. */
  readonly source?: string | undefined
  readonly indexes: readonly number[]
  /** In ms. */
  readonly times: readonly number[]
  readonly actions: readonly ActionKind[]
}

export type Dated = Pick<Stamps, 'indexes' | 'times'>

/** The rename of a notebook or a tag, with its log index. One that an earlier release has made without an entry is placed by its time. */
export type PlacedRename = NameChange & ({ readonly index: number } | { readonly at: string })

export interface PlacedMerge extends NoteMerge {
  /** The log index of the move to Trash. */
  readonly index: number
  /** That of the return from Trash, or infinity. */
  readonly until: number
}

/**
 * Returns the last index of the longest prefix of the log in which no change is dated after `time`. A date after `now` comes from a
 * wrong clock, and does not end the prefix if an earlier-dated change follows.
 */
export function positionAt(notes: readonly Dated[], time: number, now: number): number {
  let end = Number.POSITIVE_INFINITY
  for (const { indexes, times } of notes) {
    const later = times.findIndex((each) => each > time && each <= now)
    if (later >= 0) end = Math.min(end, indexes[later] as number)
  }
  let position = 0
  for (const { indexes, times } of notes) {
    const last = indexes.findLast((index, at) => index < end && (times[at] as number) <= time)
    position = Math.max(position, last ?? 0)
  }
  return position
}

/** Dates a position by the last command at or before it. */
export function momentOf(notes: readonly Dated[], position: number): Moment {
  let lastIndex = 0
  let at: number | null = null
  for (const { indexes, times } of notes) {
    const last = indexes.findLastIndex((index) => index <= position)
    if (last < 0 || (indexes[last] as number) <= lastIndex) continue
    lastIndex = indexes[last] as number
    at = times[last] as number
  }
  return { index: position, at: at === null ? null : new Date(at).toISOString() }
}

/** A pause of this length ends a burst, in ms. */
export const burstPauseMs = 60_000
export const burstsMax = 200
/**
 * A sweep changes several notes at once, as an import, a rename or a restoration does. It is a burst of its own, so that going
 * to just before it keeps what was typed a moment earlier. A pause of this length ends it, in ms.
 */
export const sweepPauseMs = 2_000
export const sweepNotesMin = 3

/** Commands that follow each other closely. `first` and `last` are log indexes, and `from` and `to` are times in ms. */
interface Run {
  readonly first: number
  last: number
  from: number
  to: number
  readonly notes: Map<NoteId, ActionKind>
}

/** Returns the latest `burstsMax` bursts, newest first. */
export function burstsOf(
  notes: readonly Stamps[],
  renames: readonly PlacedRename[] = [],
  merges: readonly PlacedMerge[] = [],
): readonly Burst[] {
  // Joining the commands of each note first leaves far fewer to sort.
  const noteRuns = notes.flatMap((note) => joinRuns(runsOf(note), isSameSweep))
  noteRuns.sort((a, b) => a.first - b.first)
  const sources = new Map(notes.map(({ id, source }) => [id, source]))
  const runs = joinRuns(joinRuns(noteRuns, isSameSweep), (previous, run) =>
    isSameImport(previous, run, sources),
  )
  const sweeps = new Set(runs.filter((run) => run.notes.size >= sweepNotesMin))
  const isSameBurst = (previous: Run, run: Run): boolean =>
    !sweeps.has(previous) && !sweeps.has(run) && !isAfterPause(previous, run, burstPauseMs)
  return joinRuns(runs, isSameBurst)
    .slice(-burstsMax)
    .reverse()
    .map((run) => ({
      before: run.first - 1,
      from: new Date(run.from).toISOString(),
      to: new Date(run.to).toISOString(),
      notes: run.notes.size,
      firstNote: run.notes.keys().next().value as NoteId,
      ...actionsIn(run, merges),
      renames: renames
        .filter((each) => isPartOf(each, run))
        .map(({ what, from, to }) => ({ what, from, to })),
    }))
}

/** What a merge does to the note that gets the text. */
const mergeActions = new Set<ActionKind | undefined>(['renamed', 'edited', 'tagged', 'changed'])

/** A merge that was taken back within the run is not listed. */
function actionsIn(run: Run, all: readonly PlacedMerge[]): Pick<Burst, 'actions' | 'merges'> {
  const merges = all
    .filter(({ index, until }) => run.first <= index && index <= run.last && run.last < until)
    .map(({ id, into }) => ({ id, into }))
  const others = new Map(run.notes)
  for (const { id, into } of merges) {
    others.delete(id)
    if (mergeActions.has(others.get(into))) others.delete(into)
  }
  return { actions: countActions(others), merges }
}

function isPartOf(rename: PlacedRename, { first, last, from, to }: Run): boolean {
  if ('index' in rename) return first <= rename.index && rename.index <= last
  const time = Date.parse(rename.at)
  return from - sweepPauseMs < time && time <= to
}

function* runsOf({ id, indexes, times, actions }: Stamps): Iterable<Run> {
  for (const [at, index] of indexes.entries()) {
    const time = times[at] as number
    const notes = new Map([[id, actions[at] as ActionKind]])
    yield { first: index, last: index, from: time, to: time, notes }
  }
}

/** Joins neighbors that belong together. It modifies the runs that it extends. */
function joinRuns(
  runs: Iterable<Run>,
  belongTogether: (previous: Run, run: Run) => boolean,
): Run[] {
  const all: Run[] = []
  for (const run of runs) {
    const previous = all.at(-1)
    if (previous === undefined || !belongTogether(previous, run)) {
      all.push(run)
      continue
    }
    previous.last = Math.max(previous.last, run.last)
    previous.from = Math.min(previous.from, run.from)
    previous.to = Math.max(previous.to, run.to)
    for (const [id, action] of run.notes)
      previous.notes.set(id, dominantAction(previous.notes.get(id), action))
  }
  return all
}

function isSameSweep(previous: Run, run: Run): boolean {
  return !isAfterPause(previous, run, sweepPauseMs)
}

/**
 * An import pauses for large attachments, and its canvases become notes later. The log does not mark its end, so new notes from the
 * same source continue it. A run that also changes its notes is a repeated import.
 */
function isSameImport(
  previous: Run,
  run: Run,
  sources: ReadonlyMap<NoteId, string | undefined>,
): boolean {
  if (isAfterPause(previous, run, burstPauseMs)) return false
  if ([...run.notes.keys()].some((id) => previous.notes.has(id))) return false
  const sourcesOf = ({ notes }: Run) =>
    [...notes].flatMap(([id, action]) => (action === 'imported' ? [sources.get(id)] : []))
  const later = new Set(sourcesOf(run))
  return later.size > 0 && sourcesOf(previous).some((source) => later.has(source))
}

function isAfterPause(previous: Run, run: Run, pauseMs: number): boolean {
  return (
    run.first > previous.last && Math.max(run.from - previous.to, previous.from - run.to) >= pauseMs
  )
}
