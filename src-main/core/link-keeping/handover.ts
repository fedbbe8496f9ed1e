/** Takes the meanings of links along into another membership: at a join, a recovery, or a phone's move to another log. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sitesIn } from './anchors.ts'
import type { Memory } from './memory.ts'
import { indexedNames } from './name-changes.ts'
import { NameView } from './name-view.ts'
import type { Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { targetOf } from './targets.ts'

export interface Handover {
  readonly pins: ReadonlyMap<NoteId, readonly Pin[]>
  /** Of the notes that come along. */
  readonly ids: readonly NoteId[]
}

export async function handOver(
  ports: KeepingPorts,
  memory: Memory,
  ids: readonly NoteId[],
): Promise<Handover> {
  const { index, notes } = ports
  const pins = new Map(memory.unwrittenPins)
  await index.waitForNames()
  const view = new NameView(ports)
  const slice = ports.slices()
  for (const id of ids) {
    const sites = sitesIn((await notes.markdown(id)) ?? '')
    const known = memory.pinsOf(id)
    const found = known.find(sites)
    const all = sites.flatMap((site): Pin | [] => {
      const target = found.get(site)?.target ?? targetOf(view.meaningWithTrash(id, site.link))
      return target ? { mark: site.mark, around: site.around, target, rank: known.nextRank } : []
    })
    if (all.length > 0) pins.set(id, all)
    await slice()
  }
  return { pins, ids }
}

/** `idOf`: a note's id in the new membership. It may be repeated after a crash, when some of the notes are here already. */
export async function takeOver(
  { index, machine }: KeepingPorts,
  memory: Memory,
  handover: Handover,
  idOf: (id: NoteId) => NoteId,
): Promise<void> {
  await index.waitForNames()
  for (const id of handover.ids.map(idOf)) {
    const before = indexedNames(index, id)
    memory.remember(id, before)
    void memory.addOwn({ kind: 'note', id, before, seen: machine.index })
  }
  const follow = (pin: Pin): Pin => ({ ...pin, target: pin.target && idOf(pin.target) })
  for (const [id, pins] of handover.pins) memory.unwrittenPins.set(idOf(id), pins.map(follow))
  await memory.save()
}
