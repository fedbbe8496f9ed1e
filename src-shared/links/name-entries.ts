/** The paths under which links find a note. */
import { wikiSpelling } from '../markdown/wiki-spelling.ts'
import { foldName } from '../notes/scope.ts'
import { fileSpelling, type NoteNames, type NotePath } from './note-names.ts'

/** In the order in which they are tried. */
export const kinds = ['name', 'title', 'former', 'alias', 'short'] as const
export type Kind = (typeof kinds)[number]

/** One of the paths under which a note is found. */
export interface Entry {
  readonly note: NoteNames
  readonly kind: Kind
  /** Folded, with the ending. */
  readonly path: string
  /** A title may hold slashes: a link must cover at least this much of the path. */
  readonly nameLength: number
  readonly since: string
}

/** An import tidies the white space in folder names when it makes notebooks of them. */
export function foldFolder(folder: string): string {
  return foldName(folder)
    .replace(/\s+/g, ' ')
    .replace(/ ?\/ ?/g, '/')
}

export function fullPath({ folder, name }: NotePath, ending: string): string {
  const file = foldName(name + ending)
  return folder === '' ? file : `${foldFolder(folder)}/${file}`
}

export function entriesOf(note: NoteNames): readonly Entry[] {
  const entries: Entry[] = []
  const add = (kind: Kind, { folder, name }: NotePath, ending: string, since = note.since) => {
    const path = fullPath({ folder, name }, ending)
    if (name === '' || entries.some((entry) => entry.path === path)) return
    entries.push({ note, kind, path, nameLength: foldName(name + ending).length, since })
  }
  const usual = note.dataKind === undefined ? '.md' : note.ending
  const addSpellings = (kind: Kind, { folder, name }: NotePath, since?: string) => {
    add(kind, { folder, name }, note.ending, since)
    add(kind, { folder, name }, usual, since)
    const inWiki = (each: string) => each.split('/').map(wikiSpelling).join('/')
    add(kind, { folder: inWiki(folder), name: wikiSpelling(name) }, usual, since)
    const inFile = folder.split('/').map(fileSpelling).join('/')
    add(kind, { folder: inFile, name: fileSpelling(name) }, usual, since)
  }
  add('name', note, note.ending)
  if (note.ending !== '.md' || isAwkward(note)) addSpellings('title', note)
  if (note.title !== note.name) addSpellings('title', { folder: note.folder, name: note.title })
  for (const former of note.formerNames) addSpellings('former', former, former.since)
  for (const name of note.aliases) add('alias', { folder: note.folder, name }, '.md')
  for (const name of note.shortNames) addSpellings('short', { folder: note.folder, name })
  return entries
}

/** Whether a wiki link or an export spells the path differently. */
function isAwkward({ folder, name }: NotePath): boolean {
  return /[#|[\]/\\:*?"<>]|^[ .]|[ .]$|\s\s/.test(name) || /[#|[\]\\:*?"<>.]/.test(folder)
}
