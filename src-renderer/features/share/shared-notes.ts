/** Decides what goes out. The preview and every format are made of this result, and of nothing else. */

import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { PaperSize } from '../../../src-shared/files/paper-size.ts'
import { keepsMetadata, withoutMetadata } from '../../../src-shared/files/picture-metadata.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type FileInfo, isAvailable } from '../../../src-shared/ipc/files.ts'
import { element } from '../../markdown/element.ts'
import { removeHiddenParts } from './hidden-parts.ts'
import { type ChosenNote, type Gathering, type NotePage, notePage } from './note-page.ts'
import { addContents } from './page-contents.ts'
import { type PageFootnotes, pageFootnotes } from './page-footnotes.ts'
import {
  linkPlaces,
  markAttachments,
  type ResolvedLink,
  resolveLinks,
  unlinkOthers,
} from './page-links.ts'
import { addressOf, type PictureReader, pictureReader } from './pictures.ts'
import type { SharePorts } from './ports.ts'
import { type AddRemark, type Remark, remarkOf } from './remarks.ts'

export interface ShareRequest {
  /** In reading order. */
  readonly notes: readonly ChosenNote[]
  /** Of several notes. A single one has its own. */
  readonly title: string
  /** `document`: one page, on which several notes are chapters. `pages`: a page for each note. */
  readonly layout: 'document' | 'pages'
  readonly hasProperties: boolean
  readonly hasContents: boolean
}

export interface Job {
  /** The work rejects once it is aborted. */
  readonly signal: AbortSignal
  /** From 0 to 1. */
  onProgress(share: number): void
}

export interface SharedPage {
  readonly title: string
  readonly notebook: string | null
  /** A format changes only a copy. An `href` is a web address, or the id of a place on any of the pages. */
  readonly element: HTMLElement
}

/** A linked file. It goes out only if the user checks it. */
export interface Attachment {
  /** Tells it from others of its name. The reader is not told it. */
  readonly path: string
  readonly name: string
  readonly size: number
  /** It is a picture that cannot be given without its metadata. */
  readonly keepsMetadata: boolean
  /** A picture comes without its metadata. Null: it keeps that, is deleted, or is not on this device. */
  readonly read: (() => Promise<Uint8Array>) | null
}

export interface SharedNotes {
  readonly title: string
  readonly pages: readonly SharedPage[]
  readonly pictures: PictureReader
  readonly attachments: readonly Attachment[]
  readonly remarks: readonly Remark[]
}

/** What a format is written from. */
export interface Writing {
  readonly shared: SharedNotes
  readonly paper: PaperSize
  readonly checked: ReadonlySet<Attachment>
  /** Only while the file is prepared, so that all is listed before it is written. */
  readonly remark: AddRemark
  readonly job: Job
}

/** So many notes wait for the device at once. */
const notesAtOnceMax = 16

interface Chapter extends NotePage {
  readonly footnotes: PageFootnotes
  readonly links: readonly ResolvedLink[]
}

export async function sharedNotes(
  request: ShareRequest,
  ports: SharePorts,
  job: Job,
): Promise<SharedNotes> {
  const { notes, layout, hasProperties, hasContents } = request
  const remarks: Remark[] = []
  const gathering: Gathering = {
    ports,
    chosen: new Set(notes.map(({ id }) => id)),
    hasProperties,
    pictures: new Map(),
    remark: (kind, subject) => void remarks.push(remarkOf(kind, subject)),
  }
  const allFootnotes = pageFootnotes()
  const chapters: Chapter[] = []
  for (let at = 0; at < notes.length; at += notesAtOnceMax) {
    const made = notes
      .slice(at, at + notesAtOnceMax)
      .map((note) =>
        chapterOf(note, layout === 'pages' ? pageFootnotes() : allFootnotes, gathering),
      )
    chapters.push(...(await Promise.all(made)).filter((each) => each !== null))
    job.signal.throwIfAborted()
    job.onProgress(Math.min(1, (at + notesAtOnceMax) / notes.length))
  }
  const [first] = chapters
  if (first === undefined) throw new Error(t('These notes were deleted.'))

  const links = chapters.flatMap((each) => each.links)
  linkPlaces(
    links,
    chapters.flatMap(({ parts }) => parts.slice(0, 1)),
    chapters.flatMap(({ parts }) => parts.slice(1)),
  )
  const attachments = markAttachments(links).map((file) => attachmentOf(file, ports))
  const title = notes.length === 1 ? first.title : request.title
  const isJoined = layout === 'document' && notes.length > 1
  const made = isJoined
    ? [{ ...first, title, element: documentOf(title, chapters, hasContents) }]
    : chapters
  const pages = made.map(({ title, note, element: page, footnotes }) => {
    footnotes.join(page)
    unlinkOthers(page)
    if (hasContents) addContents(page)
    return { title, notebook: note.notebook, element: page }
  })
  const diagrams = pages.flatMap((page) =>
    Array.from(page.element.querySelectorAll('.rendered-diagram > img'), addressOf),
  )
  const pictures = pictureReader(gathering.pictures, new Set(diagrams), ports)
  return { title, pages, pictures, attachments, remarks }
}

async function chapterOf(
  note: ChosenNote,
  footnotes: PageFootnotes,
  gathering: Gathering,
): Promise<Chapter | null> {
  const { ports, remark } = gathering
  const page = await notePage(note, footnotes, gathering)
  if (page === null) {
    remark('unreadable', note.title || t('Untitled'))
    return null
  }
  await removeHiddenParts(page.element, remark)
  const links = await Promise.all(page.parts.map((part) => resolveLinks(part, ports)))
  return { ...page, footnotes, links: links.flat() }
}

/** Each chapter begins a sheet of paper, unless the title would then stand alone. */
function documentOf(
  title: string,
  chapters: readonly NotePage[],
  hasContents: boolean,
): HTMLElement {
  const elements = chapters.map((each) => each.element)
  for (const [index, chapter] of elements.entries()) {
    chapter.classList.add('page-chapter')
    if (index > 0 || hasContents) chapter.firstElementChild?.classList.add('page-start')
  }
  return element('div', 'rendered', element('h1', 'page-title', title), elements)
}

function attachmentOf(file: FileInfo, ports: SharePorts): Attachment {
  const name = fileNameOf(file.path)
  const read = async (): Promise<Uint8Array> => {
    const bytes = await ports.bytesOf(file)
    if (bytes === null) throw new Error(t('{name} isn’t on this device.', { name }))
    const bare = file.type.startsWith('image/') ? withoutMetadata(bytes, file.type) : bytes
    if (bare !== null) return bare
    throw new Error(t('The metadata of {name} can’t be removed. Leave this file out.', { name }))
  }
  const isRefused = keepsMetadata(file)
  return {
    path: file.path,
    name,
    size: file.size,
    keepsMetadata: isRefused,
    read: isAvailable(file) && !file.isTrashed && !isRefused ? read : null,
  }
}
