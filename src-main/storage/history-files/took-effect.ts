/** When a note's commands took effect. Their own indices do not tell: those of a bundle have passed when its last entry applies it [A9]. */
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import type { HistoryFrame, StepFrame } from './frames.ts'

/** A command that a note or its history names. */
export interface Place {
  readonly index: number
  readonly client: string
  readonly seq: number
  readonly at: string
}

/** So many commands lie somewhere between two indices. They changed nothing, or the history lacks them. */
interface Unplaced {
  readonly after: number
  readonly before: number
  count: number
}

/**
 * The command at `index` took effect with entry `by` at the latest, and with none of the commands before `from` [H34].
 * Nothing stored marks a bundle, so all commands that may have consecutive indices count as one. More `places` narrow the answer.
 */
export function tookEffect(
  note: Pick<Note, 'seqs'>,
  index: number,
  places: readonly Place[] = [],
): { readonly from: number; readonly by: number } {
  const lasts = Object.entries(note.seqs).map(([client, last]) => ({ ...last, client }))
  const all = [...places, ...lasts].sort((a, b) => a.index - b.index)
  return { from: farthest(all, index, -1), by: farthest(all, index, 1) }
}

/** How far from `index` each index may have a command of the note. */
function farthest(places: readonly Place[], index: number, direction: 1 | -1): number {
  const placed = new Set(places.map((place) => place.index))
  // Those that the walk is about to leave behind are used first.
  const unplaced = unplacedBetween(places).sort((a, b) =>
    direction === 1 ? a.before - b.before : b.after - a.after,
  )
  const claims = (at: number): boolean => {
    if (placed.has(at)) return true
    const found = unplaced.find(
      ({ after, before, count }) => count > 0 && after < at && at < before,
    )
    if (found !== undefined) found.count--
    return found !== undefined
  }
  if (!claims(index)) return index
  let reached = index
  while (claims(reached + direction)) reached += direction
  return reached
}

/** Each device's seqs on a note count up from 1, so those that no place has are the commands that nothing names. */
function unplacedBetween(places: readonly Place[]): Unplaced[] {
  const previous = new Map<string, Place>()
  return places.flatMap((place) => {
    const { index: after = 0, seq = 0 } = previous.get(place.client) ?? {}
    previous.set(place.client, place)
    const count = place.seq - seq - 1
    return count > 0 ? { after, before: place.index, count } : []
  })
}

/** Leaves out what may be the move of a rename, which has seq 1 without using it. */
export function placesOf(note: Pick<Note, 'recent'>, steps: readonly StepFrame[]): Place[] {
  const places = steps.flatMap(({ index, command: { kind, client, seq, at } }) =>
    seq === 1 && (kind === 'note.set' || kind === 'note.tags') ? [] : { index, client, seq, at },
  )
  return [...places, ...note.recent]
}

/** The part of a history that had taken effect in this state of its note. */
export function framesInEffect(
  note: Pick<Note, 'index' | 'seqs'>,
  frames: readonly HistoryFrame[],
): readonly HistoryFrame[] {
  const lastIndex = touchedAt(note)
  const later = frames.findIndex((frame) => frame.kind !== 'text' && frame.index > lastIndex)
  return later < 0 ? frames : frames.slice(0, later)
}
