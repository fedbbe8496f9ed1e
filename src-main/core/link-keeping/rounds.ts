/** One round: find the links that may have been redirected since the last one, pin those without a pin, and repair. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { unsealedOf, writesText } from '../../logic/edits/queue.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { filesOf } from '../attachments/linked-files.ts'
import type { Baseline } from './baseline.ts'
import { inferPins, pinsOfAllLinks } from './inference.ts'
import type { Memory } from './memory.ts'
import { indexedNames, isNameChange, keysOfNotes } from './name-changes.ts'
import { hasPins, inferred, pinnedNotesMax } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { repairNote } from './repairs.ts'
import { findSuspects } from './suspects.ts'

/** The names must be current. */
export async function runRound(memory: Memory): Promise<void> {
  const { ports, baselines, due, hasOwnChanges, typing } = memory
  const { index } = ports
  const earlier = [...baselines]
  memory.begin()
  if (typing !== null) memory.remember(typing, earlier[0]?.view.notes.get(typing))
  // A first line that is being typed becomes the note's name at a kill.
  for (const id of index.heldNames.keys()) {
    const typed = index.get(id)?.names
    if (typed && index.mayShareName({ ...typed, name: typed.title }))
      memory.addNote(id, indexedNames(index, id))
  }
  memory.resolveAwaited()
  // A phone sees only a part of what is under way, so it leaves the clashes of others to its host.
  const isConcerned = hasOwnChanges || !ports.isGuest
  for (const baseline of isConcerned ? earlier : []) await inferSince(memory, baseline)
  baselines.splice(0, earlier.length)
  await pinUnsent(memory, earlier)
  for (const id of memory.unwrittenPins.keys()) due.add(id)
  // Entries that are not applied yet may have repaired a note, or moved it to Trash. Only a clash that was made here does not wait for them.
  const mayWrite = ports.writeBlocker() === null && (hasOwnChanges || !ports.isBehind())
  const writesAllPins = memory.unwrittenPins.size <= pinnedNotesMax
  const slice = ports.slices()
  for (const id of mayWrite ? due : []) {
    await index.waitForNames()
    if (ports.isClosed()) return
    if (await repairNote(memory, id, writesAllPins)) due.delete(id)
    await slice()
  }
  await memory.save()
}

async function inferSince(memory: Memory, baseline: Baseline): Promise<void> {
  const { ports } = memory
  const { view, groupView, arrived } = baseline
  const isPinned = (id: NoteId) => hasPins(ports.notes.note(id)?.fields ?? {})
  const suspects = await findSuspects(ports, view)
  const forAuthors = groupView && (await findSuspects(ports, groupView))
  for (const id of arrived.keys()) if (isPinned(id) || forAuthors?.has(id)) suspects.add(id)
  const slice = ports.slices()
  for (const id of suspects) {
    const isNew = view.notes.get(id) === null && !(arrived.has(id) && groupView)
    if (!isNew) await inferPins({ ports, baseline, id }, memory)
    if (isPinned(id)) memory.due.add(id)
    await slice()
  }
  // A reported link may have followed another note to a name that its target never had.
  for (const [id, targets] of memory.reported)
    if (targets.some((target) => view.notes.has(target))) memory.due.add(id)
}

/** Only this device knows what the links of an unsent text open, and a kill at the reunion would lose its baseline. */
async function pinUnsent(memory: Memory, earlier: readonly Baseline[]) {
  const { index, documents } = memory.ports
  // Parcels do not count: another device's import may have come without its files.
  const isUnsent = (id: NoteId) => {
    const queue = documents.pending(id)?.pending
    return queue !== undefined && unsealedOf(queue).some(writesText)
  }
  for (const id of [...memory.unsent].filter(isUnsent)) {
    const pins = (await pinsOfAllLinks(memory, id)).filter(({ rank }) => rank === inferred)
    if (pins.length > 0) memory.addPins(id, pins)
  }
  memory.unsent.clear()
  for (const id of linkersOfMirroredFiles(memory.ports, earlier))
    if (isUnsent(id)) memory.unsent.add(id)
  const renamed = earlier
    .flatMap(({ view }) => [...view.notes])
    .filter(([id, before]) => id !== memory.typing && isNameChange(before, indexedNames(index, id)))
    .map(([id]) => id)
  if (renamed.length === 0 || renamed.length > pinnedNotesMax) return
  await index.read(Array.from(documents.withPending(), ({ noteId }) => noteId))
  const keys = new Set(keysOfNotes(...renamed.map((id) => indexedNames(index, id))))
  for (const id of [...renamed, ...index.namersWith(keys)]) if (isUnsent(id)) memory.unsent.add(id)
}

/** The notes with pending changes that link to a file which the mirror has just added. Another device may give its name to other content. */
function linkersOfMirroredFiles(ports: KeepingPorts, earlier: readonly Baseline[]): NoteId[] {
  const { attachments, documents, notes } = ports
  const before = earlier[0]?.view.files
  if (before === undefined || before === attachments.names) return []
  const known = new Set(before.files.map(addressOf))
  const isAdded = (file: FileRecord) => file.source === mirrorSource && !known.has(addressOf(file))
  if (!attachments.names.files.some(isAdded)) return []
  const pending = Array.from(documents.withPending(), ({ noteId }) => noteId)
  if (pending.length > pinnedNotesMax) return []
  return pending.filter((id) =>
    filesOf(ports, id, () => notes.note(id)?.origin ?? null).some(isAdded),
  )
}
