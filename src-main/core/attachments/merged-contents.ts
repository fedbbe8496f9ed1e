/** Merges two changes of one attachment. Only canvases can be merged. */

import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import { isCanvas, isEditedInQuire } from '../../../src-shared/files/media.ts'
import { mergeCanvas } from '../../../src-shared/merging/merge.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import { readCanvasText } from './canvases.ts'

/** A new content, and the one that its writer started from. */
export interface BasedFile {
  readonly file: NamedFile
  readonly baseHash: string
}

/** Whether the name has got another content since the writer read it, and a merge is worth trying. */
export function mayMerge({ file, baseHash }: BasedFile, present: NamedFile | null): boolean {
  return present !== null && isEditedInQuire(file) && ![baseHash, file.hash].includes(present.hash)
}

/**
 * Merges the new content with the present one, stores the result, and passes it to `use`, which must make its name durable. Returns false
 * if one of the three contents is missing or is not a canvas. Rejects if the result cannot be stored.
 */
export async function mergeAndStore(
  contents: Pick<Contents, 'read' | 'add' | 'unpin'>,
  { file, baseHash }: BasedFile,
  presentHash: string,
  use: (merged: BasedFile) => Promise<void>,
): Promise<boolean> {
  if (!isCanvas(file)) return false
  const [base, theirs, ours] = await Promise.all([
    readCanvasText(contents, baseHash),
    readCanvasText(contents, presentHash),
    readCanvasText(contents, file.hash),
  ])
  const isRead = base !== null && theirs !== null && ours !== null
  const text = isRead ? mergeCanvas(base, theirs, ours) : null
  if (text === null) return false
  const added = await contents.add(file.path, [toUtf8(text)])
  if (!added.ok) throw new Error(`the merged content cannot be stored: ${added.error.kind}`)
  try {
    await use({ file: { ...file, ...added.value }, baseHash: presentHash })
  } finally {
    contents.unpin(added.value.hash)
  }
  return true
}
