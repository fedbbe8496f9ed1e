/** How to write a link so that it reaches a given note. */
import { linkTo } from '../files/links.ts'
import { noteLink } from '../ipc/note-link.ts'
import { encodeDestination } from '../markdown/destination.ts'
import { holdsLiterally } from '../markdown/file-values.ts'
import type { MarkdownLink } from '../markdown/links.ts'
import { exactPath, isDotted, pathFrom } from '../markdown/paths.ts'
import { wikiSpelling } from '../markdown/wiki-spelling.ts'
import type { LinkLocation, LinkName, NameTable } from './name-table.ts'
import { type FormerName, type NoteNames, pathOf } from './note-names.ts'

/** Whether the link finds the note under a name that it has now. */
export function reaches(names: NameTable, from: LinkLocation, link: LinkName, note: NoteNames) {
  const found = names.resolve(from, link)
  return found?.note.id === note.id && found.by !== 'former' && found.by !== 'alias'
}

/** A name or path as far as this form of link can hold it. */
export function spellPath(form: LinkName['form'], path: string): string {
  return form === 'wiki' ? path.split('/').map(wikiSpelling).join('/') : path
}

/** Whether the link finds the note without a search for its name. Most other editors follow no other link. */
export function isPlainPath(names: NameTable, from: LinkLocation, link: LinkName, note: NoteNames) {
  const { form, name } = link
  if (form === 'wiki' && name !== exactPath(name)) return false
  return names.resolve(from, { form, name: exactPath(name) })?.note.id === note.id
}

/**
 * The note's path in the first spelling that resolves to it, in the style of the link `like`: a Markdown link is relative and a wiki
 * link starts at the root, unless `/`, `./` or `../` says otherwise. `ending`: "" if the link is to have none.
 */
export function pathLink(
  names: NameTable,
  from: LinkLocation,
  note: NoteNames,
  { like, ending }: { readonly like: LinkName; readonly ending: string },
): string {
  const { form } = like
  const path = pathOf(note)
  const number = names.at(note, note.ending).findIndex(({ id }) => id === note.id) + 1
  const spellingsOf = (start: string) =>
    [spellPath(form, start), `${spellPath(form, start)} (${number})`].flatMap((each) => [
      each + ending,
      each + note.ending,
    ])
  const isRooted = like.name.startsWith('/')
  const isBare = form === 'markdown' && !like.name.startsWith('./')
  const relative =
    isDotted(like.name) || (form === 'markdown' && !isRooted)
      ? spellingsOf(pathFrom(from.folder, path))
          .flatMap((each) => (isBare ? [each, exactPath(each)] : exactPath(each)))
          .filter((name) => isPlainPath(names, from, { form, name }, note))
      : []
  const rooted = spellingsOf(path).flatMap((each) => (isRooted ? `/${each}` : [each, `/${each}`]))
  const isRight = (name: string) => name !== '' && reaches(names, from, { form, name }, note)
  return [...relative, ...rooted].find(isRight) ?? noteLink(note.id)
}

/** Links to `Plan (2)` must still find it when the first of that name has gone. Empty for the first. */
export function numberedName(note: NoteNames, names: NameTable): readonly FormerName[] {
  const { id, folder, name, since, ending } = note
  const number = names.at(note, ending).findIndex((each) => each.id === id) + 1
  return number > 1 ? [{ folder, name: `${name} (${number})`, since }] : []
}

/** The shortest target for a new wiki link. */
export function wikiLinkTo(names: NameTable, from: LinkLocation, note: NoteNames): string {
  const name = wikiSpelling(note.name)
  const like = { form: 'wiki', name } as const
  const isEnough = name !== '' && reaches(names, from, like, note)
  return isEnough ? name : pathLink(names, from, note, { like: { ...like, name: '' }, ending: '' })
}

/** A Markdown link's path as source text. */
export function destinationSource(path: string, isAngled: boolean): string {
  if (path.startsWith('quire-note:')) return path
  // A bar would end a table cell.
  return encodeDestination(path, isAngled).replaceAll('|', '%7C')
}

/** For an HTML attribute in either kind of quotes, or none. */
export function attributeSource(path: string): string {
  const percentEncode = (sign: string) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`
  return destinationSource(path, false).replace(/["'&<>=`]/g, percentEncode)
}

/** A file's path as source text for this link, before `escapeForQuote`. */
export function fileLinkSource({ kind, isAngled, quote }: MarkdownLink, path: string): string {
  if (typeof quote === 'object' && quote !== null && holdsLiterally(quote, path)) return path
  if (kind === 'wiki') return /[[\]|#`]|%%/.test(path) ? linkTo(path) : path
  return kind === 'html' ? attributeSource(path) : destinationSource(path, isAngled)
}

export function labelSource(form: LinkName['form'], label: string): string {
  if (form === 'markdown') return label.replace(/[\\[\]|]/g, '\\$&')
  return label
    .replace(/[|[\]]+/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
}
