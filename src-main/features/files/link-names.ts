/** How a note's text names attachments. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { type FileNames, homeOf, type LinkHome, linkTo } from '../../../src-shared/files/links.ts'
import { fileOfOrigin, type LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { nameRanker, pathRank, searchForm } from '../../../src-shared/links/name-ranking.ts'
import { wikiSpelling } from '../../../src-shared/markdown/wiki-spelling.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { shownNoteOf } from '../../logic/edits/document.ts'

export interface LinkNameParts {
  readonly attachments: Attachments
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'get'>
}

export const suggestedFilesMax = 12

export function homeIn(
  { attachments, documents, machine }: LinkNameParts,
  id: LinkOrigin,
): LinkHome {
  const path = fileOfOrigin(id)
  const file = path === null ? null : attachments.at(path)
  if (file !== null) return homeOf(file.source, file.path)
  const document = documents.get(id)
  const shown = document === undefined ? null : shownNoteOf(document)
  return homeOfNote((shown ?? machine.state.notes.get(id))?.origin ?? null)
}

/** What stands between a wiki link's brackets. Null: no such link finds the file from there. */
function wikiNameOf(names: FileNames, file: FileRecord, home: LinkHome): string | null {
  const finds = (name: string): boolean =>
    wikiSpelling(name) === name && isFound(names, `[[${name}]]`, file, home)
  return [fileNameOf(file.path), file.path].find(finds) ?? null
}

function isFound(names: FileNames, link: string, file: FileRecord, home: LinkHome): boolean {
  const found = names.find(link, home)
  return found !== null && addressOf(found) === addressOf(file)
}

/** The files whose names have the typed words, the best first, each with the `name` that links to it. `from` null: in a tentative note. */
export function suggestFiles(
  parts: LinkNameParts,
  query: string,
  from: NoteId | null,
): readonly { readonly path: string; readonly name: string }[] {
  if (query.trim() === '') return []
  const { attachments } = parts
  const rankOf = nameRanker(query)
  const home = from === null ? homeOfNote(null) : homeIn(parts, from)
  const ranked = [...attachments.records()]
    .filter(({ state }) => state === 'active')
    .map((file) => ({ file, rank: rankOf(searchForm(fileNameOf(file.path))) ?? pathRank }))
    .filter(({ rank }) => rank < pathRank)
    .sort((a, b) => a.rank - b.rank || a.file.path.length - b.file.path.length)
  return ranked.slice(0, suggestedFilesMax).flatMap(({ file }) => {
    const name = wikiNameOf(attachments.names, file, home)
    return name === null ? [] : { path: addressOf(file), name }
  })
}

export interface PageLinkRequest {
  readonly path: string
  readonly page: number
  /** The four numbers of a passage. */
  readonly selection?: readonly number[] | undefined
  readonly label?: string | undefined
  /** Where the link will stand. Absent: in a note that was written in the app. */
  readonly from?: LinkOrigin | undefined
}

/** Null if the file is gone, or another import has the same path. */
export function linkToPage(parts: LinkNameParts, request: PageLinkRequest): string | null {
  const { path, page, selection, label, from } = request
  const { attachments } = parts
  const file = attachments.at(path)
  const home = from === undefined ? homeOfNote(null) : homeIn(parts, from)
  if (file === null) return null
  const fragment = `#page=${page}${selection ? `&selection=${selection.join(',')}` : ''}`
  const name = wikiNameOf(attachments.names, file, home)
  if (name !== null) return `[[${name}${fragment}${label ? `|${labelSource('wiki', label)}` : ''}]]`
  const target = linkTo(file.path) + fragment
  const words = (label ?? fileNameOf(file.path)).replace(/[[\]\\`<$%^]/g, '\\$&')
  return isFound(attachments.names, target, file, home) ? `[${words}](${target})` : null
}
