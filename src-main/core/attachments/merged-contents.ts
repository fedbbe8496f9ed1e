/** Merges two changes of one attachment. Only canvases can be merged. */

import { toUtf8 } from '../../../src-shared/base/utf8.ts'
import type { NamedFile } from '../../../src-shared/files/file.ts'
import { isCanvas, isEditedInQuire } from '../../../src-shared/files/media.ts'
import { mergeCanvas } from '../../../src-shared/merging/merge.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import { canvasText } from './canvases.ts'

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
 * Stores a content that has both changes, and passes it to `use`, which must make its name durable. False: a content is missing or
 * no canvas. Rejects if the result cannot be stored.
 */
export async function withMerged(
  contents: Pick<Contents, 'read' | 'add' | 'named'>,
  { file, baseHash }: BasedFile,
  presentHash: string,
  use: (merged: BasedFile) => Promise<void>,
): Promise<boolean> {
  if (!isCanvas(file)) return false
  const [base, theirs, ours] = await Promise.all([
    canvasText(contents, baseHash),
    canvasText(contents, presentHash),
    canvasText(contents, file.hash),
  ])
  const isRead = base !== null && theirs !== null && ours !== null
  const text = isRead ? mergeCanvas(base, theirs, ours) : null
  if (text === null) return false
  const added = await contents.add(file.path, [toUtf8(text)])
  if (!added.ok) throw new Error(`the merged content cannot be stored: ${added.error.kind}`)
  try {
    await use({ file: { ...file, ...added.value }, baseHash: presentHash })
  } finally {
    contents.named(added.value.hash)
  }
  return true
}
