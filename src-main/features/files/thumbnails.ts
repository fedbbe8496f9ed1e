import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { LinkHome } from '../../../src-shared/files/links.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import type { Thumbnail } from '../../../src-shared/ipc/files.ts'
import { eachLink, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { iconSizeMax, splitLabelSize } from '../../../src-shared/markdown/picture-size.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { eagerScanLengthMax } from '../../core/attachments/note-links.ts'

/** A larger picture is no thumbnail, because the window loads the whole file to draw it. */
export const thumbnailBytesMax = 16 * 2 ** 20
/** The window tries at most this many pictures of a note. */
export const thumbnailChoicesMax = 20

export interface PicturedNote {
  readonly id: NoteId
  readonly home: LinkHome
  /** Its text if it is being edited, which may not be committed yet. */
  readonly pendingText: string | undefined
  /** Called only if the note has a picture. */
  text(): Promise<string>
}

/** The pictures that the note links to, that are on this device and that it does not show as icons. Of a long text only the start is read. */
export async function thumbnailOf(
  attachments: Attachments,
  { id, home, pendingText, text }: PicturedNote,
): Promise<Thumbnail | null> {
  const inPendingText = attachments.names.filesUsedBy(
    pendingText?.slice(0, eagerScanLengthMax) ?? '',
    home,
  )
  const isWhole = pendingText !== undefined && pendingText.length <= eagerScanLengthMax
  const pictures = [
    ...new Set([...inPendingText, ...(isWhole ? [] : attachments.links.filesOf(id))]),
  ].filter(
    (each) =>
      mediaKindOf(each.type) === 'picture' &&
      each.state === 'active' &&
      each.size <= thumbnailBytesMax &&
      attachments.info(each).isHere,
  )
  if (pictures.length === 0) return null
  const icons = iconsIn((pendingText ?? (await text())).slice(0, eagerScanLengthMax), (link) =>
    attachments.names.resolve(link, home),
  )
  const [first, ...others] = pictures
    .filter(({ hash }) => !icons.has(hash))
    .slice(0, thumbnailChoicesMax)
    .map(({ hash, type }) => ({ hash, type }))
  return first === undefined ? null : { ...first, ...(others.length > 0 && { others }) }
}

const smallSize = /\|\s*\d\d?[x\]]|\b(?:width|height)\s*=\s*["']?\d\d?\D|#icon\b/i
const sizeAttribute = /\s(?:width|height)\s*=\s*["']?(\d+)(?:px)?["'\s/>]/i

/** The hashes of the pictures that the text shows only at an icon's size, or marks with `#icon` as Obsidian's manual does. */
function iconsIn(
  text: string,
  fileOf: (link: MarkdownLink) => FileRecord | null,
): ReadonlySet<string> {
  const icons = new Set<string>()
  const large = new Set<string>()
  for (const link of smallSize.test(text) ? eachLink(text) : []) {
    const size =
      link.kind === 'html'
        ? sizeAttribute.exec(text.slice(link.from, link.to))?.[1]
        : splitLabelSize(link).width
    const isIcon = link.heading === 'icon' || Number(size ?? Number.NaN) <= iconSizeMax
    const hashes = isIcon ? icons : large
    hashes.add(fileOf(link)?.hash ?? '')
  }
  return new Set([...icons].filter((hash) => !large.has(hash)))
}
