/**
 * What a device shows, by the calls of a window. Each note says which one it is (`This is n3.`), each picture has bytes of its own,
 * and each link stands behind a word of its own (`See w3a [[Plan]]`), or in a card with that id.
 */
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { markdownOf } from '../../../src-shared/canvas/cards.ts'
import { linksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { hashOf } from '../alone/desk.ts'
import type { Computer } from './computer.ts'

/** A note's label, such as `n3`, or the hash of a picture. */
export type Target = string

export interface ShownLink {
  readonly word: string
  /** All that follows the word. */
  readonly source: string
  readonly opens: Target | null
}

export interface ShownNote {
  readonly id: string
  readonly label: string
  readonly title: string
  readonly notebook: string | null
  readonly isCanvas: boolean
  readonly trashed: boolean
  readonly rev: number
  readonly pending: number
  readonly reviews: number
  readonly text: string
  readonly links: readonly ShownLink[]
}

interface ShownPicture {
  readonly path: string
  readonly hash: string
  readonly isTrashed: boolean
}

export interface Screen {
  readonly notes: readonly ShownNote[]
  readonly pictures: readonly ShownPicture[]
}

const labelPattern = /This is (n\w+)\./
const linePattern = /See (w\w+) ?(.*)/g

/** With words of its own, because the mirror takes a similar file at a former path for the same note. */
export function labelLine(label: string): string {
  const letters = hashOf(label).replace(/\d/g, (digit) => 'hiklmnorsu'[digit])
  return `This is ${label}. ${letters.match(/..../g).join(' ')}.`
}

export const labelIn = (text: string): string | undefined => labelPattern.exec(text)?.[1]
export const linkLine = (word: string, source: string): string => `See ${word} ${source}`

export function markedLinksIn(text: string, isCanvas: boolean): Omit<ShownLink, 'opens'>[] {
  if (!isCanvas)
    return [...text.matchAll(linePattern)].map(([, word, source]) => ({ word, source }))
  return (readCanvas(text)?.nodes ?? []).flatMap((node) =>
    node.type === 'file'
      ? { word: String(node.id), source: markdownOf(node) }
      : markedLinksIn(markdownOf(node), false),
  )
}

export async function readScreen(computer: Computer): Promise<Screen> {
  const read = []
  for (const summary of await computer.call('notes/list', { dataNotes: true })) {
    const text = (await computer.textOf(summary.id)) ?? ''
    const isCanvas = summary.dataKind === 'canvas'
    read.push({ ...summary, text, isCanvas, label: labelIn(text) ?? summary.id })
  }
  const notes: ShownNote[] = []
  for (const note of read) {
    const links: ShownLink[] = []
    for (const link of markedLinksIn(note.text, note.isCanvas))
      links.push({ ...link, opens: await follow(computer, read, note.id, link.source) })
    notes.push({ ...note, links })
  }
  const files = await computer.call('files/list', { dataNotes: true })
  return { notes, pictures: files.filter(({ note }) => note === undefined) }
}

/** What a click opens. As in the window, a file goes first, unless the link has the ending of a note. */
export async function follow(
  computer: Computer,
  notes: readonly Pick<ShownNote, 'id' | 'label'>[],
  from: string,
  source: string,
): Promise<Target | null> {
  const [link]: readonly MarkdownLink[] = linksOf(source)
  if (link === undefined) return null
  const labelOf = (id: string) => notes.find((note) => note.id === id)?.label ?? id
  const form = link.kind === 'wiki' ? 'wiki' : 'markdown'
  if (!link.path.endsWith('.md')) {
    const written = form === 'wiki' ? `[[${link.destination}]]` : link.destination
    const [file] = await computer.call('files/look', { note: from, links: [written] })
    if (file !== null) return file.note === undefined ? file.hash : labelOf(file.note)
  }
  const [note] = await computer.call('links/resolve', { from, links: [{ form, name: link.path }] })
  return note === null ? null : labelOf(note.id)
}

export function pathOf({ notebook, title, isCanvas }: ShownNote): string {
  return `${notebook === null ? '' : `${notebook}/`}${title}${isCanvas ? '.canvas' : ''}`
}

export function isInTrash({ notes, pictures }: Screen, target: Target): boolean {
  const note = notes.find(({ label }) => label === target)
  const copies = pictures.filter(({ hash }) => hash === target)
  return note?.trashed ?? (copies.length > 0 && copies.every(({ isTrashed }) => isTrashed))
}
