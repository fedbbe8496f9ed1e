/** What a link means, and how to spell it so that it means something again. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import {
  eachTarget,
  escapeForLink,
  type FileNames,
  fileLinkOf,
  type LinkHome,
} from '../../../src-shared/files/links.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import { fileLinkSource, pathLink, wikiLinkTo } from '../../../src-shared/links/link-spelling.ts'
import {
  type LinkLocation,
  type LinkName,
  NameTable,
} from '../../../src-shared/links/name-table.ts'
import { fileLinkOfName, linkNameOf } from '../../../src-shared/links/note-links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { eachLink, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { resolveInFolder } from '../../../src-shared/markdown/paths.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'

/** A note's place among all that its links can lead to. */
export interface LinkPlace {
  readonly names: NameTable
  readonly files: FileNames
  readonly location: LinkLocation
  readonly home: LinkHome
}

/** A note's id, or an attachment. */
export type Meaning = NoteId | FileRecord

/** Links find a canvas or a view spec as a file. */
export type Destination = NoteNames | FileRecord

/** The links that find their target by a name or a path, one for each target that is written. */
export function* eachNamingLink(links: Iterable<MarkdownLink>): Generator<MarkdownLink> {
  for (const link of eachTarget(links))
    if (!link.isExternal && noteInLink(link.path) === null) yield link
}

/** A file goes before a note, unless the link has a note's ending. The link index keeps only the name of a link. */
export function meaningOf(link: MarkdownLink | LinkName, place: LinkPlace): Meaning | undefined {
  const name = 'form' in link ? link : linkNameOf(link)
  const id = name === null ? undefined : place.names.resolve(place.location, name)?.note.id
  if (id !== undefined && splitNoteEnding(name?.name ?? '').ending !== '') return id
  const file = place.files.find(
    'form' in link ? fileLinkOfName(link) : fileLinkOf(link),
    place.home,
  )
  return file?.note ?? file ?? id
}

/** Each row of a view spec reads a name from its own notebook. This is a note that some row would find, and the view's own note does not. */
export function rivalInRows(link: MarkdownLink, { names, location }: LinkPlace): NoteId | null {
  if (!link.inView?.isInSpec) return null
  const name = { form: 'wiki', name: link.path } as const
  const meant = names.resolve(location, name)?.note
  const others = names.with([])
  for (let found = meant; found !== undefined; found = others.resolve(location, name)?.note) {
    const beside = { id: '', source: location.source, folder: found.folder }
    const inRow = names.resolve(beside, name)?.note.id
    if (inRow !== meant?.id) return inRow ?? found.id
    if (others.get(found.id) === undefined) break
    others.hide(found.id)
  }
  return null
}

export function idOf(to: Destination): NoteId | undefined {
  return 'id' in to ? to.id : to.note
}

export function leadsTo(meaning: Meaning | undefined, to: Destination): boolean {
  if (typeof meaning !== 'object') return meaning !== undefined && meaning === idOf(to)
  return !('id' in to) && fileKey(meaning) === fileKey(to)
}

/** Changes only the paths of links that would miss their destination. */
export function respellingEdits(
  markdown: string,
  place: LinkPlace,
  destinationOf: (link: MarkdownLink) => Destination | undefined,
): readonly Edit[] {
  return eachNamingLink(eachLink(markdown))
    .flatMap((link) => {
      const to = destinationOf(link)
      if (to === undefined || leadsTo(meaningOf(link, place), to)) return []
      return [pathEdit(link, pathTo(to, link, place), to)]
    })
    .toArray()
}

/** The same for the links to files alone. */
export function fileRespellingEdits(
  markdown: string,
  { files, home }: Pick<LinkPlace, 'files' | 'home'>,
  fileOf: (link: MarkdownLink) => FileRecord | null,
): readonly Edit[] {
  if (!files.mayBeLinkedFrom(markdown)) return []
  const place = {
    names: new NameTable(),
    location: { id: '', source: '', folder: '' },
    files,
    home,
  }
  return respellingEdits(markdown, place, (link) => fileOf(link) ?? undefined)
}

/** For a text that moves from one import's folder to another's: each link keeps its file. */
export function movedTextEdits(
  markdown: string,
  files: FileNames,
  from: LinkHome,
  to: LinkHome,
): readonly Edit[] {
  return fileRespellingEdits(markdown, { files, home: to }, (link) => files.resolve(link, from))
}

/** Only a file is found by a wiki link with percent escapes. */
export function pathEdit(link: MarkdownLink, path: string, destination: Destination): Edit {
  const { from, to } = link.pathSpan
  const source = link.kind === 'wiki' && 'id' in destination ? path : fileLinkSource(link, path)
  return { from, to, insert: escapeForLink(source, link) }
}

/** A note that no path reaches gets its id, and such a file its whole path. */
export function pathTo(to: Destination, link: MarkdownLink, place: LinkPlace): string {
  if (!('id' in to)) return pathsToFile(to, link, place).find(reaching(to, link, place)) ?? to.path
  const like = { form: link.kind === 'wiki' ? 'wiki' : 'markdown', name: link.path } as const
  return pathToNote(place.names, place.location, to, like)
}

/** In the style of the link `like`. A bare wiki link stays as short as it can. */
export function pathToNote(
  names: NameTable,
  from: LinkLocation,
  note: NoteNames,
  like: LinkName,
): string {
  const isBare = splitNoteEnding(like.name).ending === ''
  if (like.form === 'wiki' && isBare && !like.name.includes('/'))
    return wikiLinkTo(names, from, note)
  return pathLink(names, from, note, { like, ending: isBare && like.name ? '' : note.ending })
}

/** Returns a test for whether the link would lead to the destination if it had a given path. */
export function reaching(
  to: Destination,
  link: MarkdownLink,
  place: LinkPlace,
): (path: string) => boolean {
  return (path) => {
    const destination = fileLinkSource(link, path)
    const respelled = { ...link, path, destination }
    if (link.inView?.barred.test(path) || rivalInRows(respelled, place) !== null) return false
    return leadsTo(meaningOf(respelled, place), to)
  }
}

/** In order of preference. Without the slash, a file of that path below the note's folder may go first. */
function pathsToFile(file: FileRecord, link: MarkdownLink, place: LinkPlace): readonly string[] {
  const name = fileNameOf(file.path)
  const inPlace = link.path.slice(0, link.path.lastIndexOf('/') + 1) + name
  const now = place.files.find(fileLinkOf(link), place.home)
  const isBeside = inPlace === name && now !== null && folderOf(now.path) === folderOf(file.path)
  const keepsFolder = isBeside || resolveInFolder(place.home.folder, inPlace) === file.path
  return [...(keepsFolder ? [inPlace] : []), file.path, `/${file.path}`]
}
