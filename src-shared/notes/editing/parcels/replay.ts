/** Works out the text that the committed text and the parcels give together. */
import type { CreateNote } from '../../replicated/command.ts'
import { textHash } from '../../replicated/forgetting.ts'
import type { Note, Origin } from '../../replicated/note.ts'
import { splice } from '../../replicated/splice.ts'
import { followingRewrites } from '../rewrites/follow.ts'
import { type Rewrite, rewritesIn } from '../rewrites/records.ts'
import { isBareTemplate } from '../template-creation.ts'
import { union } from '../union.ts'
import { mergeParcels } from './merge-parcels.ts'
import type { Checkpoint, Parcel, ParcelList, Replay } from './parcel.ts'
import { textAfterParcels } from './parcel-list.ts'

/** Parcels that arrive are nearly always ordered among the last few runs. */
export const checkpointsMax = 8

/**
 * A run is a series of parcels, each typed on the result of the one before. It is merged as one edit, because nobody chose the
 * boundaries within it. A creation and a review choice stand alone: they may have no effect.
 */
export function runEnd(parcels: readonly Parcel[], at: number): number {
  const standsAlone = ({ command }: Parcel) =>
    command.kind === 'note.create' || (command.kind === 'note.change' && 'resolves' in command)
  let end = at + 1
  if (standsAlone(parcels[at] as Parcel)) return end
  for (let next = parcels[end]; next !== undefined; next = parcels[++end]) {
    if (next.from !== undefined || standsAlone(next)) break
  }
  return end
}

export function rewritesAmong(note: Note | null, { parcels }: ParcelList): readonly Rewrite[] {
  return rewritesIn(
    note?.fields,
    parcels.map(({ command }) => command),
  )
}

/** The text of a note that was created twice. A template or a file gives way; any other text has no base, so both are kept. */
export function createdAgain(text: string, origin: Origin | null, create: CreateNote): string {
  const hash = origin?.imported.text
  const isSameFile = hash !== undefined && create.origin !== null && hash === textHash(create.body)
  if (isSameFile || isBareTemplate(create)) return text
  return splice(text, union(text, create.body).fromTheirs)
}

/** `checkpoints` must be those of this committed note. */
export function replayed(
  note: Note | null,
  list: ParcelList,
  { checkpoints: earlier, run }: Omit<Replay, 'next'>,
): { readonly text: string; readonly checkpoints: readonly Checkpoint[] } {
  const { parcels } = list
  const checkpoints = earlier.filter(({ at, parcel }) => parcels[at] === parcel)
  const rewrites = rewritesAmong(note, list)
  const from = checkpoints.pop()
  const first = parcels[0]?.command
  const origin = note === null && first?.kind === 'note.create' ? first.origin : note?.origin
  const choices = new Set(note?.conflicts.map(({ index }) => index))
  let text = from?.text ?? note?.body ?? ''
  let reached = list.start
  for (let at = from?.at ?? 0; at < parcels.length; ) {
    const parcel = parcels[at] as Parcel
    const { command, from: lead } = parcel
    const typedOn = () => (lead === undefined ? reached : splice(reached, lead))
    const before = at === from?.at ? from.before : typedOn()
    checkpoints.push({ at, parcel, before, text })
    if (checkpoints.length > checkpointsMax) checkpoints.shift()
    const end = runEnd(parcels, at)
    const rest = [{ command, clock: 0 }, ...parcels.slice(at + 1, end)]
    reached = textAfterParcels({ start: before, parcels: rest })
    const choice = command.kind === 'note.change' ? command.resolves : undefined
    if (command.kind === 'note.create') {
      text = note === null && at === 0 ? reached : createdAgain(text, origin ?? null, command)
    } else if (choice === undefined || choices.has(choice.receipt)) {
      const goesOn = run !== null && run.mine === before && run.merged === text
      const [base, theirs] = goesOn ? [run.base, run.theirs] : [before, text]
      text = mergeParcels(followingRewrites([base, theirs, reached], rewrites)).text
    }
    at = end
  }
  return { text, checkpoints }
}
