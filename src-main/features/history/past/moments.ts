/** Chooses positions in the log by the clocks of the commands' authors [H12]. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { ActionKind, Burst, Moment } from '../../../../src-shared/ipc/past.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { countActions, weightier } from './actions.ts'

/** The known commands of one note, in the order of the log. */
export interface Stamps {
  readonly id: NoteId
  readonly indexes: readonly number[]
  /** In ms. */
  readonly times: readonly number[]
  readonly actions: readonly ActionKind[]
}

/** A rename in format 1 has no entry in the log, so only its time tells which changes it made. */
export type PlacedRename = NameChange & ({ readonly index: number } | { readonly at: string })

/**
 * The longest beginning of the log in which no change is dated after `time`. A date after `now` comes from a wrong clock, and
 * does not end it if a change that belongs to it follows.
 */
export function positionAt(notes: readonly Stamps[], time: number, now: number): number {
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

export function momentOf(notes: readonly Stamps[], position: number): Moment {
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

interface Span {
  readonly first: number
  last: number
  from: number
  to: number
  readonly notes: Map<NoteId, ActionKind>
}

/** The latest ones, newest first. */
export function burstsOf(
  notes: readonly Stamps[],
  renames: readonly PlacedRename[] = [],
): readonly Burst[] {
  // Joining the commands of each note first leaves far fewer to sort.
  const spans = notes.flatMap((note) => joined(spansOf(note), sweepPauseMs))
  spans.sort((a, b) => a.first - b.first)
  const runs = joined(spans, sweepPauseMs)
  const sweeps = new Set(runs.filter((run) => run.notes.size >= sweepNotesMin))
  return joined(runs, burstPauseMs, sweeps)
    .slice(-burstsMax)
    .reverse()
    .map((span) => ({
      before: span.first - 1,
      from: new Date(span.from).toISOString(),
      to: new Date(span.to).toISOString(),
      notes: span.notes.size,
      firstNote: span.notes.keys().next().value as NoteId,
      actions: countActions(span.notes),
      renames: renames
        .filter((each) => isPartOf(each, span))
        .map(({ what, from, to }) => ({ what, from, to })),
    }))
}

function isPartOf(rename: PlacedRename, { first, last, from, to }: Span): boolean {
  if ('index' in rename) return first <= rename.index && rename.index <= last
  const time = Date.parse(rename.at)
  return from - sweepPauseMs < time && time <= to
}

function* spansOf({ id, indexes, times, actions }: Stamps): Iterable<Span> {
  for (const [at, index] of indexes.entries()) {
    const time = times[at] as number
    const notes = new Map([[id, actions[at] as ActionKind]])
    yield { first: index, last: index, from: time, to: time, notes }
  }
}

/** Those in `apart` are joined with no other. */
function joined(spans: Iterable<Span>, pauseMs: number, apart?: ReadonlySet<Span>): Span[] {
  const all: Span[] = []
  for (const span of spans) {
    const open = all.at(-1)
    if (
      open === undefined ||
      apart?.has(open) ||
      apart?.has(span) ||
      isAfterPause(open, span, pauseMs)
    ) {
      all.push(span)
      continue
    }
    open.last = Math.max(open.last, span.last)
    open.from = Math.min(open.from, span.from)
    open.to = Math.max(open.to, span.to)
    for (const [id, action] of span.notes) open.notes.set(id, weightier(open.notes.get(id), action))
  }
  return all
}

function isAfterPause(open: Span, span: Span, pauseMs: number): boolean {
  return span.first > open.last && Math.max(span.from - open.to, open.from - span.to) >= pauseMs
}
