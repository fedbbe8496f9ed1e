/**
 * Finds the notes that a device had at a past moment, but whose commands reached this group's log only later, because the device was
 * offline or not paired yet [H16]. By the log alone they would look newer than the moment, and restoring would trash them or set them
 * back too far. A command is "brought" if it was made in another group and copied into this one when its device joined.
 */

import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { HeldNote } from '../../../../src-shared/notes/evicted-text.ts'
import { broughtField } from '../../../storage/history-files/authors.ts'
import type { StepFrame } from '../../../storage/history-files/frames.ts'
import type { Stamps } from './moments.ts'

/** A connected device's command reaches the log within this time. A longer delay means that the device was offline. */
export const syncDelayMsMax = 60_000

export interface Arrivals extends Stamps {
  /** The author of each command. */
  readonly clients: readonly DeviceId[]
  /** The commands of the note's creator up to this time, in ms, were made in another group. NaN if none was. */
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

/**
 * `position` is the moment's log index, and `joinedAt` gives the index at which a device was added. Dates after `now` come from a
 * wrong clock.
 */
export function lateNotes(
  notes: readonly Arrivals[],
  position: number,
  joinedAt: (device: DeviceId) => number,
  now: number,
): ReadonlySet<NoteId> {
  const brought = broughtTimes(notes, now)
  const nextCommands = notes.flatMap(({ id, indexes, times, clients }) => {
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
  // The moment lasts until the group's next change. A command that is logged after the moment but dated before that may be late.
  const [end] = nextCommands
    .filter(({ isBrought, time }) => !isBrought && time <= now)
    .sort((a, b) => a.index - b.index)
  const late = nextCommands.filter(({ time, client, isBrought, isCreation }) => {
    if (end === undefined) return isBrought
    const isOlder = time < end.time
    const hasJoinedLater =
      isOlder && joinedAt(client) > position && joinedAt(end.client) <= position
    return (
      (isOlder && isBrought) || hasJoinedLater || (isCreation && time < end.time - syncDelayMsMax)
    )
  })
  return new Set(late.map(({ id }) => id))
}

/**
 * The latest `broughtUntil` of each device. It holds for all of the device's commands, because a device that returns to a recovered
 * group also brings versions of notes that it did not create there.
 */
function broughtTimes(notes: readonly Arrivals[], now: number): ReadonlyMap<DeviceId, number> {
  const times = new Map<DeviceId, number>()
  for (const { clients, broughtUntil } of notes) {
    const [creator = ''] = clients
    if (broughtUntil <= now) times.set(creator, Math.max(broughtUntil, times.get(creator) ?? 0))
  }
  return times
}
