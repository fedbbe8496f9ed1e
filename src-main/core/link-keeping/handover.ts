/** Takes the targets of links along into another membership: at a join, a recovery, or a phone's move to another log. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { pinsOfAllLinks } from './inference.ts'
import type { Memory } from './memory.ts'
import { indexedNames } from './name-changes.ts'
import type { Pin } from './pins.ts'

/** Pins all links of these notes with an author's rank, since only `from` knows them. A repetition after a crash stores the same pins again. */
export async function handOver(
  from: Memory,
  to: Memory,
  ids: readonly NoteId[],
  idOf: (id: NoteId) => NoteId,
): Promise<void> {
  await Promise.all([from, to].map(({ ports }) => ports.index.waitForNames()))
  const pins = new Map(from.unwrittenPins)
  const slice = from.ports.slices()
  for (const id of ids) {
    const rank = from.pinsOf(id).nextRank
    const all = (await pinsOfAllLinks(from, id)).map((pin) => ({ ...pin, rank }))
    if (all.length > 0) pins.set(id, all)
    await slice()
  }
  for (const id of ids.map(idOf)) to.addNote(id, indexedNames(to.ports.index, id))
  const follow = (pin: Pin): Pin => ({ ...pin, target: pin.target && idOf(pin.target) })
  for (const [id, all] of pins) to.unwrittenPins.set(idOf(id), all.map(follow))
  await to.save()
}
