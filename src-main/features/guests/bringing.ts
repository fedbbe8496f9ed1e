/**
 * A guest follows its host into another group. The host takes along all that it had applied or held, and says how much of the
 * guest's that was. The guest brings exactly the rest [V17].
 */

import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { fileKey } from '../../../src-shared/files/file.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { DataFile } from '../../core/attachments/data-notes/data-files.ts'
import { DataIntake, type IntakeGroup } from '../../core/attachments/data-notes/data-intake.ts'
import { separateIdsOf } from '../../core/attachments/data-notes/file-identity.ts'
import { versionOfText } from '../../core/attachments/data-notes/file-versions.ts'
import type { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import { lacking } from '../../core/notes/diverged/lacking.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { TextEviction } from '../../core/state/text-eviction.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import { openDocument } from '../../logic/edits/opening.ts'
import { receive, sealQueue } from '../../logic/edits/parcels/carrying.ts'
import type { ParcelList } from '../../logic/edits/parcels/parcel.ts'
import { filterParcels } from '../../logic/edits/parcels/parcel-list.ts'
import { writesText } from '../../logic/edits/queue.ts'
import { loadedNote } from '../../logic/replicated/state.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import type { Brought } from './guest-table.ts'

interface Holder {
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'withPending'>
}

/** One of a guest's two memberships during a move. */
export interface GuestSide extends Holder, Pick<IntakeGroup, 'clock'> {
  readonly selfId: DeviceId
  readonly hostId: DeviceId
  readonly options: { readonly contents: Pick<Contents, 'hashes'> }
  readonly documents: Pick<Documents, 'withPending' | 'enqueue' | 'bring' | 'isIdTaken'>
  readonly texts: Pick<TextEviction, 'load'>
  readonly links: { readonly keeper: LinkKeeper }
  readonly attachments: IntakeGroup['attachments'] & Pick<Attachments, 'rescueAll'>
}

export function countBrought({ machine, documents }: Holder, guest: DeviceId): Brought {
  const brought: Record<NoteId, number> = {}
  const count = (id: NoteId, seq = 0): void => {
    if (seq > (brought[id] ?? 0)) brought[id] = seq
  }
  for (const { id, seqs } of machine.state.notes.values()) count(id, seqs[guest]?.seq)
  for (const { id, seqs } of machine.state.purged.values()) count(id, seqs?.[guest]?.seq)
  for (const { noteId, pending } of documents.withPending()) {
    for (const { command } of pending.carried?.parcels ?? []) {
      if (command.client === guest) count(noteId, command.seq)
    }
  }
  return brought
}

/** `to` must have applied all that the host brought along. Resolves when the rest is durable there. */
export async function bringUnsent(from: GuestSide, to: GuestSide, brought: Brought): Promise<void> {
  const documents = [...from.documents.withPending()]
  const ids = documents.map(({ noteId }) => noteId)
  await to.links.keeper.takeOver(from.links.keeper, ids)
  await bringAttachments(from, to, { hasForked: false })
  for (const document of documents) {
    const file = from.attachments.dataFiles.of(document.noteId)
    await bringNote(document, file, to, brought[document.noteId] ?? 0)
  }
  to.attachments.rescueAll()
}

/** Brings the pending attachments: the guest's own, and those of others whose bytes are here, because the host may have lost them. */
export async function bringAttachments(
  from: GuestSide,
  { attachments, machine }: GuestSide,
  { hasForked }: { readonly hasForked: boolean },
): Promise<void> {
  const { unshared } = from.attachments.naming
  const { carried } = from.attachments.pending
  const here = await from.options.contents.hashes()
  const own = carried.additions.filter(({ client }) => client === from.selfId)
  const others = carried.additions.filter(
    ({ client, file }) => client !== from.selfId && here.has(file.hash),
  )
  const files = [...unshared]
  if (machine.state.members.has(from.hostId)) {
    // The group has the same history, so its table tells which of them were committed, and perhaps deleted since [P6].
    await attachments.pending.carried.adopt([...own, ...others])
  } else {
    // A join leaves the tombstones behind. Unless the host has lost something, what it lacks of the others' was deleted.
    if (hasForked)
      await attachments.pending.carried.add(others.map((each) => ({ ...each, base: 0 })))
    files.push(...own.map(({ file }) => file))
  }
  for (const file of files) {
    const status = attachments.naming.statusOf(file)
    // The leader merges an addition into the note that has its path.
    const isMerged = status === 'taken' && attachments.dataFiles.at(fileKey(file)) !== null
    if (status === 'free' || isMerged) await attachments.naming.assignAll([file])
    else if (status === 'taken')
      await attachments.naming.name(attachments.naming.fallbackFor(file), { isLinked: true })
  }
}

async function bringNote(
  document: Document,
  file: DataFile | null,
  to: GuestSide,
  broughtSeq: number,
): Promise<void> {
  const { client, pending } = document
  const { carried } = sealQueue(pending)
  if (carried === undefined) return
  // The host has lost nothing, so its record tells all, and no history is fetched.
  const unsent = lacking(
    { side: null, pending: carried.parcels.map(({ command }) => command) },
    { side: null, hasTaken: (command) => command.client !== client || command.seq <= broughtSeq },
  )
  const rest = filterParcels(carried, ({ command }) => unsent.pending.has(command))
  await bringParcels(document, file, to, rest)
}

/** Makes `rest`, which is what the host lacks of the document, pending in the next membership. */
export async function bringParcels(
  document: Document,
  file: DataFile | null,
  to: GuestSide,
  rest: ParcelList,
): Promise<void> {
  const { client } = document
  if (rest.parcels.length === 0) return
  const noteId = (file && separateIdOf(document, to)) ?? document.noteId
  await to.texts.load(noteId)
  const { state } = to.machine
  const note = loadedNote(state, noteId) ?? null
  const creates = rest.parcels[0]?.command.kind === 'note.create' && !state.purged.has(noteId)
  const hasText = rest.parcels.some(({ command }) => writesText(command))
  if (note === null && file !== null && hasText && (await bringDataNote(document, file, to))) return
  if (note === null && !creates) return recreate(document, rest, to)
  const committed = openDocument({ noteId, client, note, pending: null, version: 0 })
  const moved = receive(committed, renumber(rest, noteId, note?.seqs[client]?.seq ?? 0))
  await to.documents.enqueue(moved.pending)
}

/** The id that the host has given to a canvas or a view spec, if the new group had another one under its own. */
function separateIdOf(document: Document, { machine }: GuestSide): NoteId | undefined {
  const { origin = null, createdAt = '' } = shownNoteOf(document) ?? {}
  const isInGroup = (id: NoteId): boolean =>
    machine.state.notes.has(id) || machine.state.purged.has(id)
  return origin === null ? undefined : separateIdsOf({ origin, createdAt }, isInGroup).given.at(-1)
}

/** The new group may have the file as another note, or as an attachment. False: it is left to the path of any note. */
async function bringDataNote(document: Document, file: DataFile, to: GuestSide): Promise<boolean> {
  const { text, pending } = document
  const intake = new DataIntake(to, {
    history: async () => null,
    files: new Map(),
    hasNote: () => false,
    hasName: () => false,
    mayShareCreation: () => false,
    revives: false,
  })
  const { origin = null, createdAt = '' } = shownNoteOf(document) ?? {}
  const first = { hash: origin?.imported.text ?? '', text: async () => null }
  // The host has brought the base along.
  const base = { ...versionOfText(pending.baseText), isShared: pending.base > 0 }
  const versions = async () => [first, base, versionOfText(text)]
  return (await intake.takeIn({ file, text, origin, createdAt, versions })) !== null
}

/** No other device holds these parcels, so they may be sealed anew. Revisions of the former log mean nothing in this one. */
function renumber({ start, parcels }: ParcelList, noteId: NoteId, lastSeq: number): ParcelList {
  return {
    start,
    parcels: parcels.map(({ command, clock, from }, at) => {
      return {
        command: { ...command, noteId, seq: lastSeq + 1 + at },
        clock,
        ...(from && { from }),
      }
    }),
  }
}

/** The note was deleted permanently, or was left behind because it was blank. What the user wrote in it becomes a new note. */
async function recreate(document: Document, rest: ParcelList, to: GuestSide): Promise<void> {
  const shown = shownNoteOf(document)
  const { text: body } = document
  if (body !== '' && !rest.parcels.some(({ command }) => writesText(command))) return
  const { title = null, tags = [], fields = {}, origin = null, trashed = false } = shown ?? {}
  const at = rest.parcels.at(-1)?.command.at ?? ''
  await to.documents.bring(document.noteId, { title, body, tags, fields, origin, at }, trashed)
}
