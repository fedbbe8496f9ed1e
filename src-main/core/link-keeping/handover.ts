/** Takes the meanings of links along into another membership: at a join, a recovery, or a phone's move to another log. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { KeptLink, NamedNote, Target } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { hashOfNames, isNameChange } from './name-changes.ts'
import { withTarget } from './own-links.ts'
import type { KeepingPorts } from './ports.ts'
import { targetOf } from './targets.ts'
import { Timeline } from './timeline.ts'

export interface Handover {
  readonly links: ReadonlyMap<NoteId, readonly KeptLink[]>
  /** The names of the notes that come along. */
  readonly names: ReadonlyMap<NoteId, NamedNote>
  /** The addresses of the canvases and view specs that are notes. */
  readonly addresses: ReadonlyMap<NoteId, string>
}

/** What has another identity in the new membership. */
export interface Renamed {
  idOf(id: NoteId): NoteId
  /** By their former addresses. */
  readonly files: ReadonlyMap<string, NamedFile>
}

export async function handOver(
  ports: KeepingPorts,
  { links: kept }: Memory,
  ids: Iterable<NoteId>,
): Promise<Handover> {
  const { index, attachments, slices } = ports
  const links = new Map(kept.ids.map((id) => [id, kept.of(id)]))
  const names = new Map<NoteId, NamedNote>()
  await index.waitForNames()
  const timeline = new Timeline(ports, [])
  const slice = slices()
  for (const id of ids) {
    const note = index.get(id)
    if (note === undefined) continue
    names.set(id, { names: note.names, trashed: note.trashed })
    const sites = kept.recognize(id, await kept.sitesOf(id))
    const all = sites.map((site) => {
      if (site.kept && !site.kept.isTheirs) return withTarget(id, site, timeline)
      const placed = { id, link: site.link }
      const meaning = timeline.meaning(placed) ?? timeline.trashedMeaning(placed, [])
      return { ...site, kept: { target: targetOf(meaning), step: 0 } }
    })
    links.set(id, all)
    await slice()
  }
  const addresses = new Map(
    Array.from(attachments.dataFiles.records(), (file) => [file.note, addressOf(file)]),
  )
  return { links, names, addresses }
}

/** It may be repeated after a crash, when some of the notes are here already. */
export async function takeOver(
  { index, attachments, clock, machine }: KeepingPorts,
  memory: Memory,
  handover: Handover,
  renamed: Renamed = { idOf: (id) => id, files: new Map() },
): Promise<void> {
  await index.waitForNames()
  const change = {
    kind: 'note',
    step: memory.nextStep(),
    at: clock.wall(),
    seen: machine.index,
    index: null,
  } as const
  for (const [former, after] of handover.names) {
    const id = renamed.idOf(former)
    const known = index.get(id)
    const before =
      known === undefined ? null : deepCopy({ names: known.names, trashed: known.trashed })
    if (memory.changesOf(id).length === 0 && isNameChange(before, after))
      memory.add(
        { ...change, id, before, after: hashOfNames(after) },
        { mayAffect: true, hasMetOthers: true },
      )
  }
  const follow = (target: Target | null): Target | null => {
    if (target === null) return null
    const address = typeof target === 'string' ? handover.addresses.get(target) : addressOf(target)
    const file = renamed.files.get(address ?? '')
    const found = file && attachments.at(addressOf(file))
    // A canvas that is still to be brought over may have a name that another one has given up.
    if (found && fileKey(found) === fileKey(file)) return targetOf(found.note ?? found)
    return typeof target === 'string' ? renamed.idOf(target) : target
  }
  const step = memory.nextStep()
  for (const [id, links] of handover.links) {
    const followed = links.map(({ kept, ...anchor }) => ({
      ...anchor,
      kept: kept && { ...kept, target: follow(kept.target), step },
    }))
    memory.links.set(renamed.idOf(id), followed)
  }
}
