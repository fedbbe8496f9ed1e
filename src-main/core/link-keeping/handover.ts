/** Takes the meanings of links along into another membership: at a join, a recovery, or a phone's move to another log. */
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { sitesIn } from './anchors.ts'
import type { Memory } from './memory.ts'
import { indexedNames } from './name-changes.ts'
import { NameView } from './name-view.ts'
import type { Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { destinationOf, type Target, targetOf } from './targets.ts'

export interface Handover {
  readonly pins: ReadonlyMap<NoteId, readonly Pin[]>
  /** Of the notes that come along. */
  readonly ids: readonly NoteId[]
  /** Of the targets that are attachments, canvases or view specs. */
  readonly addresses: ReadonlyMap<Target, string>
}

/** What has another identity in the new membership. */
export interface Renamed {
  idOf(id: NoteId): NoteId
  /** By their former addresses. */
  readonly files: ReadonlyMap<string, NamedFile>
}

export async function handOver(
  ports: KeepingPorts,
  memory: Memory,
  ids: readonly NoteId[],
): Promise<Handover> {
  const { index, notes } = ports
  const pins = new Map(memory.unwrittenPins)
  const addresses = new Map<Target, string>()
  await index.waitForNames()
  const view = new NameView(ports)
  const slice = ports.slices()
  for (const id of ids) {
    const sites = sitesIn((await notes.markdown(id)) ?? '')
    const known = memory.pinsOf(id)
    const found = known.find(sites)
    const all = sites.flatMap((site): Pin | [] => {
      const target = found.get(site)?.target ?? targetOf(view.meaningWithTrash(id, site.link))
      if (target === null) return []
      const to = destinationOf(ports, target)
      if (to !== undefined && !('id' in to)) addresses.set(target, addressOf(to))
      return { mark: site.mark, around: site.around, target, rank: known.nextRank }
    })
    if (all.length > 0) pins.set(id, all)
    await slice()
  }
  return { pins, ids, addresses }
}

/** It may be repeated after a crash, when some of the notes are here already. */
export async function takeOver(
  { index, attachments }: KeepingPorts,
  memory: Memory,
  handover: Handover,
  renamed: Renamed = { idOf: (id) => id, files: new Map() },
): Promise<void> {
  await index.waitForNames()
  for (const former of handover.ids) {
    const id = renamed.idOf(former)
    memory.baseline.remember(id, indexedNames(index, id))
    memory.baseline.addOwn(id)
  }
  const follow = (target: Target): Target | null => {
    const file = renamed.files.get(handover.addresses.get(target) ?? '')
    const found = file && attachments.at(addressOf(file))
    // A canvas that is still to be brought over may have a name that another one has given up.
    if (found && fileKey(found) === fileKey(file)) return targetOf(found.note ?? found)
    return isNoteId(target) ? renamed.idOf(target) : target
  }
  for (const [id, pins] of handover.pins) {
    const followed = pins.map((pin) => ({ ...pin, target: pin.target && follow(pin.target) }))
    memory.unwrittenPins.set(renamed.idOf(id), followed)
  }
}
