import type { WidgetType } from '@codemirror/view'
import type { FileInfo, FileText } from '../../../src-shared/ipc/files.ts'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import type { FoundLink } from '../../markdown/file-links.ts'

/** Draws one kind of attachment in a note, in place of its card. */
export interface FileEmbedder {
  shows(file: FileInfo): boolean
  /** It is also shown while the file's bytes are not on this device, so that another device's save does not interrupt the user. */
  readonly waitsForBytes?: boolean
  /** Called on every redraw, so the widget's `eq` decides whether its DOM stays. Null: the card is drawn. */
  embed(embed: FileEmbed): WidgetType | null
  /** What stands for the embed on paper and in an HTML file. Null: a link. `content`: that of an open note, which may be in Trash. */
  print?(
    embed: Pick<FileEmbed, 'file' | 'fragment' | 'note'> & { readonly content?: FileText },
    picture: PrintPicture,
    markdown: PrintMarkdown | null,
  ): Promise<Node | null>
}

/** The picture with this `FileInfo` path, for paper or an HTML file. Null: it cannot be included. */
export type PrintPicture = (path: string) => Promise<Node | null>

/** A file's own Markdown with its embeds, for paper or an HTML file. A file inside such Markdown gets null, since it may be the same one. */
export type PrintMarkdown = (text: string, from: LinkOrigin) => Promise<Node>

export interface FileEmbed {
  /** Its bytes are on this device (but see `waitsForBytes`), and it is not deleted. */
  readonly file: FileInfo
  /** `from` equals `to` inside other content, such as an embedded note. There the widget's `destroy` is never called. */
  readonly found: FoundLink
  /** What follows the link's `#`. */
  readonly fragment: string
  /** The note, or the canvas, whose text has the link. */
  readonly note: LinkOrigin | null
  /** Saves a copy outside the app. */
  save(): void
  /** Asks for a file to take its place. */
  replace(): void
}

/** What follows the first `#` of a link as `FoundLink` writes it. */
export function fragmentOf(link: string): string {
  const isWiki = link.startsWith('[[')
  const fragment = /#(.*)/s.exec(isWiki ? link.slice(2, -2) : link)?.[1] ?? ''
  return isWiki ? fragment : decodePercents(fragment)
}
