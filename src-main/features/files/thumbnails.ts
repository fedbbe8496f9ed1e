import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { LinkHome } from '../../../src-shared/files/links.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import type { Thumbnail } from '../../../src-shared/ipc/files.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { eagerScanLengthMax } from '../../core/attachments/note-links.ts'

/** A larger picture is no thumbnail, because the window loads the whole file to draw it. */
export const thumbnailBytesMax = 16 * 2 ** 20

/**
 * The first picture that the note links to and that is on this device. `draft` is its text if it is being edited, which may not be
 * committed yet; of a long draft only the start is read.
 */
export function thumbnailOf(
  attachments: Attachments,
  id: NoteId,
  draft: string | undefined,
  home: LinkHome,
): Thumbnail | null {
  const inDraft = attachments.names.usedBy(draft?.slice(0, eagerScanLengthMax) ?? '', home)
  const isWhole = draft !== undefined && draft.length <= eagerScanLengthMax
  const file = [...inDraft, ...(isWhole ? [] : attachments.links.filesOf(id))].find(
    (each) =>
      mediaKindOf(each.type) === 'picture' &&
      each.state === 'active' &&
      each.size <= thumbnailBytesMax &&
      attachments.info(each).isHere,
  )
  return file === undefined ? null : { hash: file.hash, type: file.type }
}
