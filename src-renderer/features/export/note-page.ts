/** A note as a page of its own, with its title, properties, pictures and embedded notes: what is printed and saved. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import {
  type FileEmbedder,
  fragmentOf,
  type PrintMarkdown,
} from '../../editor/media/file-embedder.ts'
import { type PaintDrawing, placeDrawing } from '../../editor/preview/drawings.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import type { PrintView } from '../../editor/preview/view-fence.ts'
import { element } from '../../editor/preview/widgets.ts'
import { propertyList } from '../../editor/properties/property-list.ts'
import { foundLink } from '../../markdown/file-links.ts'
import type { Embed, RenderPorts } from '../../markdown/rendering.ts'
import { embedDepthMax, embeddedNotesMax } from '../../notes/embedded-notes.ts'
import { type Chapter, linkChapters } from './chapter-links.ts'
import { citeQuotes } from './citations.ts'
import { headingOfLine, linesOf, markChapters, type WholeNote } from './page-chapters.ts'
import { pageFootnotes } from './page-footnotes.ts'

export interface NoteText {
  readonly id: NoteId
  readonly text: string
  /** The file that a canvas or a view spec is, and the view spec's view. */
  readonly file?: FileInfo | null | undefined
  readonly view?: string | undefined
}

export interface PagePorts {
  /** The file that a link in a note refers to. */
  findFile(note: NoteId, destination: string): Promise<FileInfo | null>
  /** The note, or the part of it, that a link refers to. */
  findNote(from: NoteId, link: MarkdownLink): Promise<(NoteText & WholeNote) | null>
  embedderOf(file: FileInfo): FileEmbedder | undefined
  readonly printView: PrintView | undefined
  readonly paintDrawing: PaintDrawing | undefined
  fileAt(path: string): Promise<FileInfo | null>
  /** An address for an `img`; null if the picture cannot be read. */
  pictureUrl(file: FileInfo): Promise<string | null>
}

/** An embed that the page shows as a link. */
export interface UnshownEmbed {
  readonly name: string
  readonly reason: 'limit' | 'external' | 'absent'
}

export interface NotePage {
  readonly element: HTMLElement
  /** The names of the pictures that could not be included. */
  readonly missing: readonly string[]
  readonly unshown: readonly UnshownEmbed[]
}

export async function notePage(note: NoteText, title: string, ports: PagePorts): Promise<NotePage> {
  const missing: string[] = []
  const footnotes = pageFootnotes()
  const unshown: UnshownEmbed[] = []
  const chapters: Chapter[] = []
  const wholeNotes = new Map<Node, WholeNote>()
  let embedded = 0

  const picture = async (
    file: FileInfo,
    { alt, width }: Pick<Embed, 'alt' | 'width'>,
  ): Promise<Node | null> => {
    const image = element('img')
    image.alt = alt
    if (width !== null) image.width = width
    try {
      const address = file.isTrashed ? null : await ports.pictureUrl(file)
      if (address === null) throw new Error(`${file.path} is deleted or cannot be read`)
      image.src = address
      await image.decode()
      return image
    } catch {
      missing.push(fileNameOf(file.path))
      return null
    }
  }

  const pictureAt = async (path: string): Promise<Node | null> => {
    const file = await ports.fileAt(path)
    const alt = fileNameOf(path)
    return file?.type.startsWith('image/') ? picture(file, { alt, width: null }) : null
  }

  const drawingOf = async ({ id, text }: NoteText): Promise<HTMLElement | null> =>
    (isDrawing(text) && ports.paintDrawing?.(text, id, true)) || null

  /** `above` are the texts that embed this one. */
  const render = async (
    { id, text }: NoteText,
    above: readonly string[],
    isInFile = false,
  ): Promise<HTMLElement> => {
    const markdown: PrintMarkdown | null = isInFile
      ? null
      : (part, from) => render({ id: from, text: part }, [...above, text], true)
    const embed = async (requested: Embed): Promise<Node | null> => {
      const { link, destination, alt } = requested
      if (/^data:image\//i.test(destination))
        return Object.assign(element('img'), { src: destination, alt })
      const asLink = (reason: UnshownEmbed['reason']): null => {
        unshown.push({ name: destination, reason })
        return null
      }
      if (link?.isExternal ?? /^https?:/i.test(destination)) return asLink('external')
      const written = link === null ? destination : foundLink(link).link
      const file = await ports.findFile(id, written)
      if (file?.type.startsWith('image/')) return picture(file, requested)
      if (file !== null) {
        const embedder = file.isHere && !file.isTrashed ? ports.embedderOf(file) : undefined
        const part = { file, fragment: fragmentOf(written), note: id }
        return (await embedder?.print?.(part, pictureAt, markdown)) ?? asLink('absent')
      }
      if (link === null) return asLink('absent')
      if (above.length >= embedDepthMax || ++embedded > embeddedNotesMax) return asLink('limit')
      const other = await ports.findNote(id, link)
      if (other === null || [...above, text].includes(other.text)) return asLink('absent')
      const drawing = await drawingOf(other)
      if (drawing !== null) return placeDrawing(drawing, link.label ?? '')
      const inner = await render(other, [...above, text], isInFile)
      inner.classList.add('page-embed')
      if (link.heading === null && link.block === null) wholeNotes.set(inner, other)
      return inner
    }
    const views: Promise<void>[] = []
    const renderView: RenderPorts['view'] = (source, language) => {
      const place = element(language === 'inline' ? 'span' : 'div', '')
      const view = ports.printView?.(source, id, pictureAt, language)
      if (view === undefined) return undefined
      views.push(view.then((printed) => place.append(printed)))
      return place
    }
    const rendered = renderMarkdown(text, { embed, view: renderView, isDocument: true })
    await Promise.all([rendered.ready, ...views])
    citeQuotes(rendered.links)
    footnotes.add(rendered.element)
    if (!isInFile) chapters.push({ id, ...rendered })
    if (above.length > 0) unlinkAnchors(rendered.element)
    return rendered.element
  }

  if (note.file) {
    const { file, text, view = '' } = note
    const printed = await ports.embedderOf(file)?.print?.(
      {
        file,
        fragment: view,
        note: originOfFile(file.path),
        content: { kind: 'text', text, hash: file.hash },
      },
      pictureAt,
      (part, from) => render({ id: from, text: part }, [text], true),
    )
    const sheet = element('div', 'rendered', [element('h1', '', title), printed ?? ''])
    footnotes.join(sheet)
    return { element: sheet, missing, unshown }
  }
  const drawing = await drawingOf(note)
  if (drawing !== null)
    return {
      element: element('div', 'rendered', [element('h1', '', title), drawing]),
      missing,
      unshown,
    }
  const page = await render(note, [])
  page.prepend(titleHeading(page, title), ...propertyList(note.text))
  footnotes.join(page)
  markChapters(page, wholeNotes)
  await linkChapters(
    chapters,
    async (from, link) => (await ports.findNote(from, { ...link, heading: null }))?.id,
  )
  return { element: page, missing, unshown }
}

/** A first line that is the title does not stand there twice. */
function titleHeading(page: HTMLElement, title: string): Element {
  const first = page.firstElementChild
  if (first?.tagName === 'P') {
    const words = linesOf(first)[0]?.map((node) => node.textContent)
    if (words?.join('').trim() === title) return headingOfLine(first)
  } else if (first?.tagName === 'H1' || first?.textContent?.trim() === title) return first
  return element('h1', '', title)
}

/** The ids of an embedded note are also those of the page's own. Footnotes get new ones when they are joined. */
function unlinkAnchors(root: HTMLElement): void {
  for (const each of root.querySelectorAll('[id]')) each.removeAttribute('id')
  for (const each of root.querySelectorAll('a[href^="#"]')) each.removeAttribute('href')
}
