/**
 * Exchanges cursor positions in a note with parcels (uncommitted edits that devices have passed to each other). The committed text
 * lacks those edits, so positions refer to the shared text: the committed text merged with the parcels. Devices that hold the same
 * parcels have the same shared text, and a hash tells whether they do.
 */

import type { Cursor } from '../../../src-shared/ipc/steps.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { changesOf, mapCursors } from './cursors.ts'
import type { Document } from './document.ts'
import { textAfter, unsealedOf } from './queue.ts'
import { mapPosition, positionBefore } from './text.ts'

export interface CarriedCursors {
  readonly hash: string
  readonly cursors: readonly Cursor[]
}

export const sharedHashLength = 16

/** Maps cursors from the text on screen to the shared text. Returns null if the note has no parcels. */
export function toCarried(document: Document, cursors: readonly Cursor[]): CarriedCursors | null {
  const hash = document.pending.carried === undefined ? null : sharedHashOf(document)
  if (hash === null) return null
  const unsealed = changesOf(unsealedOf(document.pending))
  const back = (at: number) => unsealed.reduceRight((to, one) => positionBefore(one, to), at)
  return { hash, cursors: mapCursors(cursors, back) }
}

/** Maps remote cursors to the text on screen. Null: the other device holds other edits. */
export function fromCarried(
  document: Document,
  { hash, cursors }: CarriedCursors,
): readonly Cursor[] | null {
  if (hash !== sharedHashOf(document)) return null
  const unsealed = changesOf(unsealedOf(document.pending))
  const forward = (at: number) => unsealed.reduce((to, one) => mapPosition(one, to, -1), at)
  return mapCursors(cursors, (at) => Math.min(forward(at), document.text.length))
}

/** Cached per list of parcels, or per note if there are none. Typing replaces neither object, so a keystroke computes no hash. */
const hashes = new WeakMap<object, string>()

/** The hash of the shared text. Null while the applied note is older than the queue's base. */
function sharedHashOf({ note, pending }: Document): string | null {
  const { carried, base, baseText, commands } = pending
  const key = carried ?? (note?.rev === base ? note : null)
  if (key === null) return null
  const hash =
    hashes.get(key) ??
    textHash(textAfter(baseText, commands.slice(0, carried?.shownCount ?? 0))).slice(
      0,
      sharedHashLength,
    )
  hashes.set(key, hash)
  return hash
}
