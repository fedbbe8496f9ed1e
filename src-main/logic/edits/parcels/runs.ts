/**
 * A run is a series of parcels, each typed directly on the result of the one before. It is merged as one edit, because the
 * boundaries within it are arbitrary.
 *
 * Equal texts do not prove that parcels form a run. If two people add the same line and one then deletes it, the deletion fits the
 * text of one addition, and a run of the two would change nothing. So a parcel that was typed on a merged text is marked in its
 * clock, which every release passes on unchanged: the clock jumps to a multiple of `mergeClockStep`, whereas a parcel that continues
 * a run adds at most one.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Parcel } from './parcel.ts'

/** How a device's displayed text relates to the text after the last parcel. */
export type Screen = 'last-run' | 'merge-with-equal-text' | 'merge'

const mergeClockStep = 1_024

/** The logical clock for the parcels that `client` appends to `parcels`. */
export function clockAfter(parcels: readonly Parcel[], client: DeviceId, screen: Screen): number {
  const last = parcels.at(-1)
  if (last === undefined) return 1
  // Keeping the clock keeps one device's typing together in the order.
  if (last.command.client === client && screen !== 'merge-with-equal-text') return last.clock
  // If another device's parcel has the same clock as `last`, clock + 1 would seem to continue that one once `last` is committed.
  const rival = parcels.findLast((each) => each.command.client !== last.command.client)
  if (screen === 'last-run' && rival?.clock !== last.clock) return last.clock + 1
  return (Math.floor(last.clock / mergeClockStep) + 1) * mergeClockStep
}

/** The index after the last parcel of the run that begins at `at`. */
export function runEnd(parcels: readonly Parcel[], at: number): number {
  let end = at + 1
  while (continuesRun(parcels[end - 1] as Parcel, parcels[end])) end++
  return end
}

export function continuesRun(last: Parcel, next: Parcel | undefined): boolean {
  if (next === undefined) return false
  if (next.from !== undefined || standsAlone(last) || standsAlone(next)) return false
  if (next.clock === last.clock) return next.command.client === last.command.client
  return next.clock === last.clock + 1 && next.clock % mergeClockStep !== 0
}

/** A creation or a review choice is a run of its own, because it may have no effect if another device's comes first. */
function standsAlone({ command }: Parcel): boolean {
  return command.kind === 'note.create' || (command.kind === 'note.change' && 'resolves' in command)
}
