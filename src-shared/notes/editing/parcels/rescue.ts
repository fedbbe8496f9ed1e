/** Keeps the text of parcels that can no longer be applied. Several devices may hold them, and they all make the same note. */
import type { NoteId } from '../../../base/ids.ts'
import type { Note, Purged } from '../../replicated/note.ts'
import { sha256Hex } from '../../replicated/sha256.ts'
import { isIdle, splice } from '../../replicated/splice.ts'
import { type Document, isPurging, nextHeader, withSteps } from '../document.ts'
import { addChanges, raisesRev, revAfter, unsealedOf, withoutSides } from '../queue.ts'
import { union } from '../union.ts'
import { withoutApplied } from './carrying.ts'
import type { Stamp } from './parcel.ts'

export function rescueIdOf(noteId: NoteId): NoteId {
  return sha256Hex(`rescued parcels ${noteId}`).slice(0, 32)
}

/** Whether the purged note lacked some text of the document. `note`: the newest known state before the purge. */
export function outlivesPurge(
  document: Document,
  purged: Purged,
  note: Note | null,
  stamps: readonly Stamp[],
): boolean {
  const { pending, client } = document
  const held = pending.carried ?? { start: '', parcels: [] }
  const { parcels } = note === null ? held : withoutApplied(held, note, stamps).list
  const isPurgers = ({ client: author, seq }: Stamp) => author === purged.client && seq < purged.seq
  const left = parcels.flatMap(({ command, isDisplaced }) =>
    isPurgers(command) && !isDisplaced ? [] : [command],
  )
  return [...left, ...unsealedOf(pending)].some(
    (command) => raisesRev(command) && !(isPurging(document) && command.client === client),
  )
}

/** Another holder has made the note already. Adds the lines that it lacks; the texts have no known base, so that is a conflict. */
export function withRescued(document: Document, text: string, at: string): Document {
  const changes = union(document.text, text).fromTheirs
  if (isIdle(changes)) return document
  const { pending, client } = document
  const header = { ...nextHeader(document), at }
  return {
    ...withSteps(document, [{ author: client, changes }]),
    pending: addChanges(pending, header, changes, withoutSides(revAfter(pending))),
    text: splice(document.text, changes),
  }
}
