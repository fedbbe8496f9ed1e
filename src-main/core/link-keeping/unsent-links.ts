/** Only this device knows what the links of an unsent text open. They get pins, because a kill at the reunion would lose the baseline. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { writesText } from '../../logic/edits/queue.ts'
import { sitesIn } from './anchors.ts'
import type { Baseline } from './baseline.ts'
import type { Memory } from './memory.ts'
import { indexedNames, isNameChange, keysOfNotes } from './name-changes.ts'
import { NameView } from './name-view.ts'
import { inferred, pinnedNotesMax } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { targetOf } from './targets.ts'

/** Pins the notes that the last round has found, unless they are committed by now. Finds those that are new since `earlier`, or link to a new name. */
export async function pinUnsent(ports: KeepingPorts, memory: Memory, earlier: readonly Baseline[]) {
  const { index, documents } = ports
  const isUnsent = (id: NoteId) => documents.pending(id)?.pending.commands.some(writesText)
  for (const id of memory.unsent) if (isUnsent(id)) await pinLinks(ports, memory, id)
  memory.unsent.clear()
  const renamed = earlier
    .flatMap(({ view }) => [...view.notes])
    .filter(([id, before]) => id !== memory.typing && isNameChange(before, indexedNames(index, id)))
    .map(([id]) => id)
  if (renamed.length === 0 || renamed.length > pinnedNotesMax) return
  await index.read(Array.from(documents.withPending(), ({ noteId }) => noteId))
  const keys = new Set(keysOfNotes(...renamed.map((id) => indexedNames(index, id))))
  for (const id of [...renamed, ...index.linkersWith(keys)]) if (isUnsent(id)) memory.unsent.add(id)
}

async function pinLinks(ports: KeepingPorts, memory: Memory, id: NoteId): Promise<void> {
  const sites = sitesIn((await ports.notes.markdown(id)) ?? '')
  const found = memory.pinsOf(id).find(sites)
  const view = new NameView(ports)
  const pins = sites.flatMap((site) => {
    const target = found.has(site) ? null : targetOf(view.meaning(id, site.link))
    return target ? { mark: site.mark, around: site.around, target, rank: inferred } : []
  })
  if (pins.length > 0) memory.addPins(id, pins)
}
