/** Takes the meanings of links along into another membership: at a join, a recovery, or a phone's move to another log. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { sitesIn } from './anchors.ts'

import type { NamedNote, UnwrittenPin } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import type { OwnChanges } from './own-changes.ts'
import { NotePins } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { destinationOf, type Target, targetOf } from './targets.ts'

export interface Handover {
  readonly pins: ReadonlyMap<NoteId, readonly UnwrittenPin[]>
  /** The names of the notes that come along. */
  readonly names: ReadonlyMap<NoteId, NamedNote>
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
  ids: Iterable<NoteId>,
): Promise<Handover> {
  const { index, notes, selfId } = ports
  const pins = new Map(memory.unwrittenPins)
  const names = new Map<NoteId, NamedNote>()
  const addresses = new Map<Target, string>()
  await index.waitForNames()
  const slice = ports.slices()
  for (const id of ids) {
    const note = index.get(id)
    if (note === undefined) continue
    names.set(id, { names: note.names, trashed: note.trashed })
    const sites = sitesIn((await notes.markdown(id)) ?? '')
    const known = new NotePins(notes.note(id)?.fields ?? {}, selfId, pins.get(id))
    const found = known.find(sites)
    const { timeline } = memory
    const all = sites.flatMap((site): UnwrittenPin | [] => {
      const placed = { id, link: site.link }
      const meaning =
        timeline.meaningSince(placed, memory.creationOf(id) ?? 0) ??
        timeline.trashedMeaning(placed, [])
      const target = found.get(site)?.target ?? targetOf(meaning)
      if (target === null) return []
      const to = destinationOf(ports, target)
      if (to !== undefined && !('id' in to)) addresses.set(target, addressOf(to))
      return { mark: site.mark, around: site.around, target, rank: known.nextRank }
    })
    if (all.length > 0) pins.set(id, all)
    await slice()
  }
  return { pins, names, addresses }
}

/** It may be repeated after a crash, when some of the notes are here already. */
export async function takeOver(
  { index, attachments }: KeepingPorts,
  memory: Memory,
  changes: OwnChanges,
  handover: Handover,
  renamed: Renamed = { idOf: (id) => id, files: new Map() },
): Promise<void> {
  await index.waitForNames()
  const author = { step: memory.nextStep(), isInBatch: true }
  for (const [former, after] of handover.names) {
    const id = renamed.idOf(former)
    const known = index.get(id)
    const before = known === undefined ? null : { names: known.names, trashed: known.trashed }
    if (memory.changesOf(id).length === 0) changes.addNames(id, before, after, author)
  }
  const follow = (target: Target): Target | null => {
    const file = renamed.files.get(handover.addresses.get(target) ?? '')
    const found = file && attachments.at(addressOf(file))
    // A canvas that is still to be brought over may have a name that another one has given up.
    if (found && fileKey(found) === fileKey(file)) return targetOf(found.note ?? found)
    return handover.names.has(target) ? renamed.idOf(target) : target
  }
  for (const [id, pins] of handover.pins) {
    const followed = pins.map((pin) => ({ ...pin, target: pin.target && follow(pin.target) }))
    memory.unwrittenPins.set(renamed.idOf(id), followed)
  }
}
