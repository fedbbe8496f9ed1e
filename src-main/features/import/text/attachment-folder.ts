/** Where the files of a converted document go: into the folder for new attachments, unless an earlier import has placed them. */
import { linkTo } from '../../../../src-shared/files/links.ts'
import { linkPrefixOf } from '../../../../src-shared/notes/attachment-folder.ts'
import { attachmentPath, attachmentTail, relativeLink } from './note-paths.ts'

export interface AttachmentFolder {
  /** As `parseAttachmentFolder` spells it. */
  readonly setting: string
  /** The paths that the attachments of this source have or had, the oldest first. */
  readonly earlier: readonly string[]
}

export interface Placed {
  readonly path: string
  /** The destination of the note's link. */
  readonly link: string
}

/**
 * `from` is the note's path. A file that is linked from the top has another hash in its path than one that is linked from its note,
 * so that a later import writes the same link whatever the setting is by then.
 */
export function placeAttachment(
  identity: string,
  name: string,
  from: string,
  { setting, earlier }: AttachmentFolder = { setting: '', earlier: [] },
): Placed {
  const besideNote = attachmentTail(identity, name)
  const fromTop = attachmentTail(`/${identity}`, name)
  const prefix = linkPrefixOf(setting)
  const preferred = prefix.startsWith('/') ? prefix.slice(1) + fromTop : prefix + besideNote
  const path =
    earlier.find((each) => each.endsWith(besideNote) || each.endsWith(fromTop)) ??
    (setting === '' ? attachmentPath(identity, name) : preferred)
  return { path, link: path.endsWith(fromTop) ? linkTo(`/${path}`) : relativeLink(from, path) }
}
