/** [H16] Finds the notes that a device had at a moment, but that reached the log only later, or in part. */
import type { DeviceId, NoteId } from '../../../../src-shared/base/ids.ts'
import type { HeldNote } from '../../../../src-shared/notes/evicted-text.ts'
import { broughtField } from '../../../storage/history-files/authors.ts'
import type { StepFrame } from '../../../storage/history-files/frames.ts'
import type { Stamps } from './moments.ts'

/** Commands of connected devices enter the log out of order by less than this, in ms. */
export const syncDelayMsMax = 60_000

export interface Arrivals extends Stamps {
  readonly clients: readonly DeviceId[]
  /** The creator's commands up to this time were made in another group; in ms. NaN: none was. */
  readonly broughtUntil: number
}

export function broughtUntil({ fields }: HeldNote, steps: readonly StepFrame[]): number {
  const recorded = fields[broughtField]
  if (typeof recorded === 'string') return Date.parse(recorded)
  // Releases before 0.6.0 set no field, but their creation already has the date of the last version.
  const [first, ...later] = steps.map(({ command }) => command)
  const last = first?.kind === 'note.create' ? first.updatedAt : undefined
  return Date.parse(later.find(({ kind, at }) => kind === 'note.dates' && at === last)?.at ?? '')
}

/** `joinedAt` gives the position at which a device was added. Dates after `now` come from a wrong clock. */
export function lateNotes(
  notes: readonly Arrivals[],
  position: number,
  joinedAt: (device: DeviceId) => number,
  now: number,
): ReadonlySet<NoteId> {
  const brought = broughtTimes(notes, now)
  const following = notes.flatMap(({ id, indexes, times, clients }) => {
    const next = indexes.findIndex((index) => index > position)
    if (next < 0) return []
    const time = times[next] as number
    const client = clients[next] as DeviceId
    return {
      id,
      time,
      client,
      index: indexes[next] as number,
      isCreation: next === 0,
      isBrought: time <= (brought.get(client) ?? 0),
    }
  })
  // The moment lasts until the group's next change.
  const [end] = following
    .filter(({ isBrought, time }) => !isBrought && time <= now)
    .sort((a, b) => a.index - b.index)
  const late = following.filter(({ time, client, isBrought, isCreation }) => {
    if (end === undefined) return isBrought
    const isOlder = time < end.time
    const isNewcomer = isOlder && joinedAt(client) > position && joinedAt(end.client) <= position
    return (isOlder && isBrought) || isNewcomer || (isCreation && time < end.time - syncDelayMsMax)
  })
  return new Set(late.map(({ id }) => id))
}

/** By device, because one that returns to a recovered group also brings versions of notes that it did not create there. */
function broughtTimes(notes: readonly Arrivals[], now: number): ReadonlyMap<DeviceId, number> {
  const times = new Map<DeviceId, number>()
  for (const { clients, broughtUntil } of notes) {
    const [creator = ''] = clients
    if (broughtUntil <= now) times.set(creator, Math.max(broughtUntil, times.get(creator) ?? 0))
  }
  return times
}
