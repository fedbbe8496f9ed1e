/** Tells which edits of replaced entries the group has not had, and gives each a slot in which it can be committed. */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Parcel, ParcelList } from '../../../logic/edits/parcels/parcel.ts'
import { filterParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import { createStatusReader, type ParcelStatus } from '../../../logic/edits/parcels/slots.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import { isBareTemplate } from '../../../logic/edits/template-creation.ts'
import { lacking } from '../diverged/lacking.ts'
import type { NoteSide } from '../diverged/note-side.ts'

export interface LackingEdits {
  readonly list: ParcelList
  /** False: a part of the note's history is missing, so the group may have had some of them. */
  readonly isCertain: boolean
  /** If an author still has one of them, it will recognize it in the log, and not commit it again. */
  readonly isRecognizable: boolean
}

/** `group`: the note in the group's log; null if that has none. `since`: the note's last index that both logs have. */
export function lackingEdits(
  list: ParcelList,
  group: NoteSide | null,
  since: number,
): LackingEdits {
  const later = group?.steps.filter(({ index }) => index > since).map(({ command }) => command)
  const statusOf = createStatusReader(group?.note ?? { seqs: {}, recent: [] }, later ?? [])
  const isHistoryDeleted = group?.hasStepsAfter(since) === true && !group.knowsAllAfter(since)
  const hasTaken = (parcel: Parcel): boolean => {
    const { command } = parcel
    const status = statusOf(parcel)
    if (status === 'applied' || repeatsCreation(command, group)) return true
    // The history has no command that changed nothing, but it has every change of the text.
    return status === 'assumed' && (!raisesRev(command) || isHistoryDeleted)
  }
  const taken = new Set(list.parcels.filter(hasTaken).map(({ command }) => command))
  const { pending } = lacking(
    { side: null, pending: list.parcels.map(({ command }) => command) },
    { side: group, since, hasTaken: (command) => taken.has(command) },
  )
  const { start, parcels } = filterParcels(list, ({ command }) => pending.has(command))
  const slotted = withSlots(parcels, statusOf)
  const isRecognizable = (parcel: Parcel): boolean =>
    parcel.command.kind === 'note.create'
      ? group === null
      : !parcel.isDisplaced || statusOf({ command: parcel.command, clock: 0 }) !== 'waiting'
  return {
    list: { start, parcels: slotted },
    isCertain:
      group?.hasStepsAfter(since) !== false ||
      parcels.every((each) => statusOf(each) !== 'assumed'),
    isRecognizable: slotted.every(isRecognizable),
  }
}

/** Its author drops such a creation too, if another device's came first. */
function repeatsCreation(command: NoteCommand, group: NoteSide | null): boolean {
  if (command.kind !== 'note.create' || group === null) return false
  const first = group.steps[0]?.command
  return isBareTemplate(command) || (first?.kind === 'note.create' && first.body === command.body)
}

/** A parcel keeps its seq if that is free and next in turn. Any other gets an alias, or it would be rejected forever. */
function withSlots(
  parcels: readonly Parcel[],
  statusOf: (parcel: Parcel) => ParcelStatus,
): Parcel[] {
  const kept = new Set<string>()
  return parcels.map((parcel) => {
    const { client, seq } = parcel.command
    const previous = { ...parcel, command: { ...parcel.command, seq: seq - 1 } }
    const isNext = kept.has(`${client}/${seq - 1}`) || statusOf(previous) !== 'waiting'
    if (!isNext || statusOf(parcel) !== 'waiting') return { ...parcel, isDisplaced: true }
    kept.add(`${client}/${seq}`)
    return parcel
  })
}
