/**
 * Cursors in a note with parcels. The committed text lacks the carried lines, so such cursors refer to the text that the committed
 * note and the parcels give together. Devices that hold the same parcels have that text in common, and a hash tells whether they do.
 */

import type { Cursor } from '../../../src-shared/ipc/steps.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { changesOf, eachEnd } from './cursors.ts'
import type { Document } from './document.ts'
import { textAfter, unsealedOf } from './queue.ts'
import { mapPosition, positionBefore } from './text.ts'

export interface CarriedCursors {
  readonly hash: string
  readonly cursors: readonly Cursor[]
}

export const sharedHashLength = 16

/** Maps cursors from the text on screen. Null: the note has no parcels. */
export function toCarried(document: Document, cursors: readonly Cursor[]): CarriedCursors | null {
  const hash = document.pending.carried === undefined ? null : sharedHashOf(document)
  if (hash === null) return null
  const unsealed = changesOf(unsealedOf(document.pending))
  const back = (at: number) => unsealed.reduceRight((to, one) => positionBefore(one, to), at)
  return { hash, cursors: eachEnd(cursors, back) }
}

/** Maps remote cursors to the text on screen. Null: the other device holds other edits. */
export function fromCarried(
  document: Document,
  { hash, cursors }: CarriedCursors,
): readonly Cursor[] | null {
  if (hash !== sharedHashOf(document)) return null
  const unsealed = changesOf(unsealedOf(document.pending))
  const forward = (at: number) => unsealed.reduce((to, one) => mapPosition(one, to, -1), at)
  return eachEnd(cursors, (at) => Math.min(forward(at), document.text.length))
}

/** By the parcels, or else by the note. Typing replaces neither. */
const hashes = new WeakMap<object, string>()

/** Null while the note is older than the queue. */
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
