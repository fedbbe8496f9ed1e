/** How to write a link so that it reaches a given note. */
import { noteLink } from '../ipc/note-link.ts'
import { encodeDestination } from '../markdown/destination.ts'
import type { LinkBase, LinkName, NameTable } from './name-table.ts'
import { type NoteNames, pathOf, wikiSpelling } from './note-names.ts'

/** Whether the link finds the note under a name that it has now. */
export function reaches(names: NameTable, from: LinkBase, link: LinkName, note: NoteNames) {
  const found = names.resolve(from, link)
  return found?.note.id === note.id && found.by !== 'former' && found.by !== 'alias'
}

/** A name or path as far as this form of link can hold it. */
export function spelled(form: LinkName['form'], path: string): string {
  return form === 'wiki' ? path.split('/').map(wikiSpelling).join('/') : path
}

/** The note's path from the root, in the first spelling that reaches it. `ending`: "" if the link is to have none. */
export function pathLink(
  names: NameTable,
  from: LinkBase,
  note: NoteNames,
  { form, ending }: { readonly form: LinkName['form']; readonly ending: string },
): string {
  const path = spelled(form, pathOf(note))
  const number = names.at(note, note.ending).findIndex(({ id }) => id === note.id) + 1
  const spellings = [path, `${path} (${number})`]
    .flatMap((each) => [each + ending, each + note.ending])
    .flatMap((each) => [each, `/${each}`])
  const isRight = (name: string) => name !== '' && reaches(names, from, { form, name }, note)
  return spellings.find(isRight) ?? noteLink(note.id)
}

/** The shortest target for a new wiki link. */
export function wikiLinkTo(names: NameTable, from: LinkBase, note: NoteNames): string {
  const name = wikiSpelling(note.name)
  const isEnough = name !== '' && reaches(names, from, { form: 'wiki', name }, note)
  return isEnough ? name : pathLink(names, from, note, { form: 'wiki', ending: '' })
}

/** A Markdown link's path as source text. */
export function destinationSource(path: string, isAngled: boolean): string {
  if (path.startsWith('quire-note:')) return path
  // A bar would end a table cell.
  return encodeDestination(path, isAngled).replaceAll('|', '%7C')
}

export function labelSource(form: LinkName['form'], label: string): string {
  if (form === 'markdown') return label.replace(/[\\[\]|]/g, '\\$&')
  return label
    .replace(/[|[\]]+/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
}
