/** Links between the shared notes lead to their places. Any other link to a note or a file becomes its visible text. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { filePathLengthMax } from '../../../src-shared/files/file.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Rendered } from '../../editor/preview/render-markdown.ts'
import { element } from '../../markdown/element.ts'
import { foundLink } from '../../markdown/file-links.ts'
import { headingFinder } from '../../markdown/page-links.ts'
import type { SharePorts } from './ports.ts'

/** A shared note, or a note or section that one embeds. */
export interface Part extends Pick<Rendered, 'element' | 'links'> {
  readonly id: NoteId
}

export interface ResolvedLink {
  readonly anchor: HTMLElement
  readonly link: MarkdownLink
  readonly note: NoteId | undefined
  readonly file: FileInfo | undefined
}

/** Holds the index of the attachment that a text links to. */
export const attachmentAttribute = 'data-attachment'

export async function resolveLinks(
  part: Part,
  ports: SharePorts,
): Promise<readonly ResolvedLink[]> {
  const own: ResolvedLink[] = []
  const named: [HTMLElement, MarkdownLink][] = []
  for (const [anchor, link] of part.links) {
    // An embed's link has given way to what it embeds.
    if (anchor.parentNode === null || link.destination.length > filePathLengthMax) continue
    if (link.path === '') own.push({ anchor, link, note: part.id, file: undefined })
    else named.push([anchor, link])
  }
  const links = named.map(([, link]) => link)
  const destinations = links.map((link) => foundLink(link).link)
  const [notes, files] = await Promise.all([
    ports.findNotes(part.id, links),
    ports.findFiles(part.id, destinations),
  ])
  const others = named.map(([anchor, link], at) => {
    const file = files[at] ?? undefined
    return { anchor, link, file, note: file === undefined ? notes[at]?.id : file.note }
  })
  return [...own, ...others]
}

/**
 * A link to a block or to a lost heading leads to the start of a shared note, and stays text for a note that is only embedded.
 * `chosen`: the shared notes' own parts, which go before the places where they are embedded.
 */
export function linkPlaces(
  links: readonly ResolvedLink[],
  chosen: readonly Part[],
  embedded: readonly Part[],
): void {
  const starts = new Map(chosen.map(({ id, element }) => [id, element]))
  const places = Map.groupBy([...chosen, ...embedded], ({ id }) => id)
  const finders = new Map<Element, ReturnType<typeof headingFinder>>()
  const placeIn = ({ element }: Part, { heading, block }: MarkdownLink): Element | undefined => {
    if (heading === null) return block === null ? element : undefined
    const find = finders.get(element) ?? headingFinder(element)
    finders.set(element, find)
    return find(heading)
  }
  let count = 0
  for (const { anchor, link, note } of links) {
    if (note === undefined || link.isEmbed) continue
    const found = places.get(note)?.map((part) => placeIn(part, link))
    const target = found?.find((each) => each !== undefined) ?? starts.get(note)
    if (target === undefined) continue
    target.id ||= `place-${++count}`
    anchor.setAttribute('href', `#${target.id}`)
  }
}

/** The files that the links lead to. A canvas, a view spec and a drawing go only as they are drawn, so they are not among them. */
export function markAttachments(links: readonly ResolvedLink[]): readonly FileInfo[] {
  const indexes = new Map<string, number>()
  const attachments: FileInfo[] = []
  for (const { anchor, file } of links) {
    if (file === undefined || /\.(?:canvas|base|excalidraw)$/i.test(file.path)) continue
    if (!indexes.has(file.path)) indexes.set(file.path, attachments.push(file) - 1)
    anchor.setAttribute(attachmentAttribute, String(indexes.get(file.path)))
  }
  return attachments
}

/** Call it last. The address of a picture on the web, within another link, becomes text too: links cannot be nested. */
export function unlinkOthers(page: HTMLElement): void {
  for (const anchor of Array.from(page.querySelectorAll('a:not([href]), a[href] a.is-external'))) {
    const text = element('span', '', Array.from(anchor.childNodes))
    const index = anchor.getAttribute(attachmentAttribute)
    if (index !== null) text.setAttribute(attachmentAttribute, index)
    anchor.replaceWith(text)
  }
}
