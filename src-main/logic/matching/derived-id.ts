import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'

/**
 * The preferred id of a note that is made from a file. Two devices that import the same file choose the same id, so the two notes
 * become one when the devices meet. The formula must never change. Null for a blank file: `Untitled.md` says nothing. Neither does a
 * template, so this is not for a file that somebody has just made.
 *
 * @param isIdTaken Whether any note has or had the id.
 */
export function deriveId(
  path: string,
  text: string,
  isIdTaken: (id: NoteId) => boolean,
  hash = textHash(text),
): NoteId | null {
  if (text.trim() === '') return null
  for (let generation = 0; ; generation++) {
    const id = textHash(`file\n${path.normalize()}\n${hash}\n${generation}`).slice(0, 32)
    if (!isIdTaken(id)) return id
  }
}
