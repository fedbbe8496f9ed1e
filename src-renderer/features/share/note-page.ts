/** Renders one note with its title, pictures, views and embedded notes, and without its comments. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type FileInfo, isAvailable } from '../../../src-shared/ipc/files.ts'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import { embeddedText } from '../../../src-shared/links/embedded-text.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { titleAfter } from '../../../src-shared/notes/title.ts'
import { fragmentOf, type PrintMarkdown } from '../../editor/media/file-embedder.ts'
import { meansDrawing, placeDrawing } from '../../editor/preview/drawings.ts'
import { renderMarkdown } from '../../editor/preview/render-markdown.ts'
import { element } from '../../editor/preview/widgets.ts'
import { propertyList } from '../../editor/properties/property-list.ts'
import { foundLink } from '../../markdown/file-links.ts'
import type { Embed, RenderPorts } from '../../markdown/rendering.ts'
import { embedDepthMax, embeddedNotesMax } from '../../notes/embedded-notes.ts'
import { citeQuotes } from './citations.ts'
import { markChapters, titleHeading, type WholeNote } from './page-chapters.ts'
import type { PageFootnotes } from './page-footnotes.ts'
import type { Part } from './page-links.ts'
import type { FoundNote, SharePorts } from './ports.ts'
import type { AddRemark } from './remarks.ts'

export interface ChosenNote extends FoundNote {
  readonly notebook: string | null
  /** A canvas or a view spec. */
  readonly isData: boolean
  /** The view of a view spec that is on the screen. */
  readonly view?: string | undefined
}

/** What the notes of one share have in common. */
export interface Gathering {
  readonly ports: SharePorts
  readonly chosen: ReadonlySet<NoteId>
  readonly hasProperties: boolean
  /** The file behind each picture's address. */
  readonly pictures: Map<string, FileInfo>
  readonly remark: AddRemark
}

export interface NotePage {
  readonly note: ChosenNote
  /** It has no word of a comment. */
  readonly title: string
  /** It begins with a level-1 heading. Its links lead nowhere yet, and its footnotes are not joined. */
  readonly element: HTMLElement
  /** The note itself, and then what it embeds. */
  readonly parts: readonly Part[]
}

interface NoteText extends FoundNote {
  readonly text: string
}

/** Null if the note is gone. */
export async function notePage(
  note: ChosenNote,
  footnotes: PageFootnotes,
  { ports, chosen, hasProperties, pictures, remark }: Gathering,
): Promise<NotePage | null> {
  const parts: Part[] = []
  const wholeNotes = new Map<Node, WholeNote>()
  let embedded = 0

  const uncommented = (source: string): string => {
    const { text, omitted } = withoutComments(source)
    for (const each of omitted) if (each.isLong) remark('comment', each.text)
    return text
  }

  /** Comments go before a section is cut out, since one may begin above it. */
  const read = async ({ id, title }: FoundNote): Promise<NoteText | null> => {
    const source = await ports.textOf(id)
    if (source === null) return null
    const text = uncommented(source)
    return { id, text, title: titleAfter(title, source, text) }
  }

  const findPart = async (from: NoteId, link: MarkdownLink): Promise<NoteText | null> => {
    const [found] =
      link.path === '' ? [{ id: from, title: '' }] : await ports.findNotes(from, [link])
    const whole = found ? await read(found) : null
    if (whole === null || meansDrawing(whole.text, link)) return whole
    const text = embeddedText(whole.text, link)
    return text === null ? null : { ...whole, text }
  }

  const picture = async (
    file: FileInfo,
    { alt, width }: Pick<Embed, 'alt' | 'width'>,
  ): Promise<Node | null> => {
    const image = element('img')
    image.alt = alt
    if (width !== null) image.width = width
    const address = ports.pictureUrl(file)
    if (!file.isTrashed && (await isLoaded(image, address))) {
      pictures.set(address, file)
      return image
    }
    remark('picture', fileNameOf(file.path))
    return null
  }

  const pictureAt = async (path: string): Promise<Node | null> => {
    const file = await ports.fileAt(path)
    return file?.type.startsWith('image/') ? picture(file, { alt: '', width: null }) : null
  }

  const drawingOf = async (id: NoteId, text: string): Promise<HTMLElement | null> =>
    (isDrawing(text) && ports.paintDrawing?.(text, id, true)) || null

  const comesAlong = (id: NoteId | undefined, name: string): void => {
    if (id === undefined || !chosen.has(id)) remark('companion', name || t('Untitled'))
  }

  /** `above` are the texts that embed this one. In a canvas's card, links stay text and footnotes stay where they are drawn. */
  const render = async (
    id: NoteId,
    text: string,
    above: readonly string[],
    isInCard = false,
  ): Promise<HTMLElement> => {
    const card: PrintMarkdown | null = isInCard
      ? null
      : (part, from) => render(from, uncommented(part), [...above, text], true)
    const captions = new Map<HTMLElement, MarkdownLink>()
    const asLink = (reason: 'absent' | 'external' | 'limit', name: string): null => {
      remark(reason, name)
      return null
    }
    const embedFile = async (
      file: FileInfo,
      written: string,
      link: MarkdownLink | null,
    ): Promise<Node | null> => {
      const embedder = isAvailable(file) && !file.isTrashed ? ports.embedderOf(file) : undefined
      const part = { file, fragment: fragmentOf(written), note: id }
      const printed = (await embedder?.print?.(part, pictureAt, card)) ?? null
      if (printed !== null && file.note !== undefined) comesAlong(file.note, fileNameOf(file.path))
      // One page of a PDF is shown, and its caption may lead to the whole.
      const caption =
        printed instanceof HTMLElement && printed.querySelector<HTMLElement>(':scope > small')
      if (caption && link !== null) captions.set(caption, link)
      return printed
    }
    const embedNote = async (link: MarkdownLink): Promise<Node | null> => {
      const other = await findPart(id, link)
      if (other === null || [...above, text].includes(other.text)) return null
      if (other.id !== id) comesAlong(other.id, other.title)
      const drawing = await drawingOf(other.id, other.text)
      if (drawing !== null) return placeDrawing(drawing, link.label ?? '')
      const inner = await render(other.id, other.text, [...above, text], isInCard)
      inner.classList.add('page-embed')
      if (link.heading === null && link.block === null) wholeNotes.set(inner, other)
      return inner
    }
    const embed = async (requested: Embed): Promise<Node | null> => {
      const { link, destination, alt } = requested
      if (/^data:image\//i.test(destination))
        return Object.assign(element('img'), { src: destination, alt })
      if (link?.isExternal ?? /^https?:/i.test(destination)) return asLink('external', destination)
      const written = link === null ? destination : foundLink(link).link
      const [file] = await ports.findFiles(id, [written])
      if (file?.type.startsWith('image/')) return picture(file, requested)
      if (file) return (await embedFile(file, written, link)) ?? asLink('absent', destination)
      if (link === null) return asLink('absent', destination)
      if (above.length >= embedDepthMax || ++embedded > embeddedNotesMax)
        return asLink('limit', destination)
      return (await embedNote(link)) ?? asLink('absent', destination)
    }
    const views: Promise<void>[] = []
    const renderView: RenderPorts['view'] = (source, language) => {
      const place = element(language === 'inline' ? 'span' : 'div', '')
      const view = ports.printView?.(source, id, pictureAt, language)
      if (view === undefined) return undefined
      views.push(view.then((printed) => place.append(printed)))
      return place
    }
    const rendered = renderMarkdown(text, {
      embed: (requested) => embed(requested).catch(() => asLink('absent', requested.destination)),
      view: renderView,
      isDocument: true,
    })
    await Promise.all([rendered.ready, ...views])
    citeQuotes(rendered.links)
    if (!isInCard) {
      footnotes.add(rendered.element)
      parts.push({
        id,
        element: rendered.element,
        links: new Map([...rendered.links, ...captions]),
      })
    }
    unlinkAnchors(rendered.element)
    return rendered.element
  }

  /** What is drawn has no properties and no links. */
  const sheetOf = (title: string, drawn: Node | null): NotePage => {
    if (drawn === null) remark('absent', title)
    const sheet = element('div', 'rendered', [element('h1', '', title), drawn ?? ''])
    return {
      note,
      title,
      element: sheet,
      parts: [{ id: note.id, element: sheet, links: new Map() }],
    }
  }

  if (note.isData) {
    const [file, text] = await Promise.all([ports.fileOfNote(note.id), ports.textOf(note.id)])
    if (file === null || text === null) return null
    const content = { kind: 'text', text, hash: file.hash } as const
    const whole = { file, fragment: note.view ?? '', note: originOfFile(file.path), content }
    const card: PrintMarkdown = (part, from) => render(from, uncommented(part), [text], true)
    const printed = await ports.embedderOf(file)?.print?.(whole, pictureAt, card)
    return sheetOf(note.title || t('Untitled'), printed ?? null)
  }
  const own = await read(note)
  if (own === null) return null
  const title = own.title || t('Untitled')
  const drawing = await drawingOf(note.id, own.text)
  if (drawing !== null) return sheetOf(title, drawing)
  const page = await render(note.id, own.text, [])
  page.prepend(titleHeading(page, title), ...(hasProperties ? propertyList(own.text) : []))
  markChapters(page, wholeNotes)
  // A text is done after all that it embeds.
  return { note, title, element: page, parts: [...parts.slice(-1), ...parts.slice(0, -1)] }
}

async function isLoaded(image: HTMLImageElement, address: string): Promise<boolean> {
  image.src = address
  // Decoding also fails for want of memory, when many large pictures are decoded at once.
  return image.decode().then(
    () => true,
    () => image.naturalWidth > 0,
  )
}

/** Each text has counted its ids from one. Links and footnotes get new ones when the page is whole. */
function unlinkAnchors(root: HTMLElement): void {
  for (const each of root.querySelectorAll('[id]')) each.removeAttribute('id')
  for (const each of root.querySelectorAll('a[href^="#"]')) each.removeAttribute('href')
}
