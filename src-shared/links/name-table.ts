/** Finds the note that a link means. The rules are in README.md. */

import { dataKindOfPath } from '../basics/data-kind.ts'
import type { NoteId } from '../basics/ids.ts'
import { fileNameOf } from '../basics/paths.ts'
import { noteInLink } from '../ipc/note-link.ts'
import { pathRanking } from '../markdown/paths.ts'
import { plainSigns } from '../markdown/wiki-spelling.ts'
import { splitNoteEnding } from '../notes/file-names.ts'
import { possibleIds, presentId } from '../notes/restored-id.ts'
import { foldName } from '../notes/scope.ts'
import { type Entry, entriesOf, foldFolder, fullPath, type Kind, kinds } from './name-entries.ts'
import type { NoteNames, NotePath } from './note-names.ts'

/** A link's target without heading, block and label. A Markdown link's is percent-decoded. */
export interface LinkName {
  readonly form: 'wiki' | 'markdown'
  readonly name: string
}

/** Where a link stands. */
export type LinkLocation = Pick<NoteNames, 'id' | 'source' | 'folder'>

export interface Resolved {
  readonly note: NoteNames
  /** `number`: as `Plan (2)`, the second of several notes with one path. A short name counts as a former one, and so does a name with other quotes or spaces. */
  readonly by: Exclude<Kind, 'short'> | 'id' | 'number'
}

interface Search {
  readonly from: LinkLocation
  readonly form: LinkName['form']
  /** What is compared of a folded path. */
  spell(path: string): string
}

/** The entries of this many names are kept at most. */
const cachedNamesMax = 16_384

const numbered = /^(.+) \(([1-9]\d{0,5})\)$/

/** The key under which the index files a link: every note that it may mean has this among its `keysOf`. */
export function linkKey(name: string): string {
  return noteInLink(name) ?? keyOf(foldName(name))
}

/** Like `linkKey`, with the ids that a linked note may have after a restore. */
export function linkKeys(name: string): readonly string[] {
  const id = noteInLink(name)
  return id === null ? [linkKey(name)] : [...possibleIds(id)]
}

export function keysOf(note: NoteNames): ReadonlySet<string> {
  return new Set([note.id, ...entriesOf(note).map(({ path }) => keyOf(path))])
}

/** The last segment without endings and numbers and with plain quotes and spaces, so that all spellings of a name share one key. */
function keyOf(path: string): string {
  return lastSegmentOf(path).replace(/(?:\.(?:md|markdown|mdown|mkd|txt)| \(\d{1,6}\)){1,8}$/, '')
}

function lastSegmentOf(path: string): string {
  return plainSigns(fileNameOf(path))
}

export class NameTable {
  readonly #notes = new Map<NoteId, NoteNames>()
  /** By the last segment of each of their paths. Most have one note, which then stands without an array. */
  readonly #owners = new Map<string, NoteNames | readonly NoteNames[]>()
  /** Made on demand: those of all notes would take more memory than the rest of the link index. */
  readonly #entries = new Map<string, readonly Entry[]>()

  readonly #underlying: NameTable | null
  /** Notes of the underlying table that this one does not show. */
  readonly #hidden = new Set<NoteId>()

  /** With an `underlying` table, this one shows that table's notes except where it has its own: names as they would be after a rename. */
  constructor(underlying: NameTable | null = null) {
    this.#underlying = underlying
  }

  get(id: NoteId): NoteNames | undefined {
    return this.#notes.get(id) ?? (this.#hidden.has(id) ? undefined : this.#underlying?.get(id))
  }

  /** Without those of an underlying table. */
  notes(): IterableIterator<NoteNames> {
    return this.#notes.values()
  }

  set(note: NoteNames): void {
    this.delete(note.id)
    this.#notes.set(note.id, note)
    for (const key of fileNamesOf(note)) this.#setOwners(key, [...this.#ownersOf(key), note])
  }

  delete(id: NoteId): void {
    const note = this.#notes.get(id)
    if (note === undefined) return
    this.#notes.delete(id)
    for (const key of fileNamesOf(note)) {
      this.#setOwners(
        key,
        this.#ownersOf(key).filter((other) => other !== note),
      )
    }
  }

  hide(id: NoteId): void {
    this.delete(id)
    this.#hidden.add(id)
  }

  /** The table after these notes have got new names. It follows later changes of this one. */
  with(notes: Iterable<NoteNames>): NameTable {
    const table = new NameTable(this)
    for (const note of notes) table.set(note)
    return table
  }

  /** The notes that have this path, from any import, in the order in which an export numbers them. */
  at(path: NotePath, ending = '.md'): readonly NoteNames[] {
    return this.#sharing(fullPath(path, ending))
  }

  /** Whether a link to this note could be one to another: that has one of its names, or has it apart from a number. */
  hasNamesakeOf(note: NoteNames, isIgnored?: (id: NoteId) => boolean): boolean {
    const names = [...fileNamesOf(note)]
    return [...names, ...names.map((name) => name.replace(/ \(\d{1,6}\)(?=\.[^.]+$)/, ''))].some(
      (name) => this.#ownersOf(name).some(({ id }) => id !== note.id && !isIgnored?.(id)),
    )
  }

  resolve(from: LinkLocation, link: LinkName): Resolved | null {
    const id = link.name === '' ? from.id : noteInLink(link.name)
    if (id !== null) {
      const note = this.get(presentId(id, (each) => this.get(each) !== undefined))
      return note === undefined ? null : { note, by: 'id' }
    }
    const name = foldName(link.name)
    const { form } = link
    const exact = this.#byName({ from, form, spell: (path) => path }, name)
    const plain = exact === null ? plainSigns(name) : ''
    if (!/['" ]/.test(plain)) return exact
    const found = this.#byName({ from, form, spell: plainSigns }, plain)
    return found && { note: found.note, by: found.by === 'alias' ? 'alias' : 'former' }
  }

  #byName(search: Search, name: string): Resolved | null {
    const entry = this.#find(search, name) ?? this.#belowDestination(search, name)
    if (entry === null) return this.#byNumber(search, name)
    if (entry.kind !== 'former' && entry.kind !== 'short')
      return { note: entry.note, by: entry.kind }
    // A move records the number among the former names, also while the note still has it.
    const counted = this.#byNumber(search, name)
    return counted?.note === entry.note ? counted : { note: entry.note, by: 'former' }
  }

  #byNumber(search: Search, name: string): Resolved | null {
    const { stem, ending } = splitNoteEnding(name)
    const [, plain, number] = numbered.exec(stem) ?? []
    const first = plain === undefined ? null : this.#find(search, plain + ending)
    if (first === null) return null
    const nth = (notes: readonly NoteNames[]) =>
      notes.length < 2 ? undefined : notes[Number(number) - 1]
    const note = nth(this.#sharing(fullPath(first.note, first.note.ending)))
    if (note !== undefined) return { note, by: 'number' }
    const former =
      nth(this.#sharing(first.path, ['name', 'short'])) ?? nth(this.#lastSharing(first.path))
    return former === undefined ? null : { note: former, by: 'former' }
  }

  /** The notes that had this path when the last of them got it, in the order of their numbers then. */
  #lastSharing(path: string): readonly NoteNames[] {
    const entries = this.#lookUp(lastSegmentOf(path))
      .filter((entry) => (entry.kind === 'name' || entry.kind === 'former') && entry.path === path)
      .sort(byTime)
    const lastSince = entries.at(-1)?.since ?? ''
    const hadLeft = ({ note, since }: Entry) =>
      [note, ...note.formerNames].some((next) => next.since > since && next.since <= lastSince)
    return entries.filter((entry) => !hadLeft(entry)).map(({ note }) => note)
  }

  /** An import into a notebook has its root there, so `/Trip/Rome.md` may start at a notebook above the linking note. */
  #belowDestination(search: Search, name: string): Entry | null {
    const { from, spell } = search
    if (from.source === '' || from.folder === '' || !name.startsWith('/')) return null
    let root = ''
    for (const level of from.folder.split('/')) {
      root += `/${foldName(level)}`
      const entry = this.#find(search, spell(root) + name)
      if (entry?.note.source === from.source) return entry
    }
    return null
  }

  #find(search: Search, name: string): Entry | null {
    const { from, spell } = search
    const spellings = [name, `${name}.md`]
      .map((path) => ({ path, entries: this.#linkable(lastSegmentOf(path)) }))
      .filter(({ entries }) => entries.length > 0)
    const [only] = spellings
    if (only === undefined) return null
    // Nearly always a bare name that one note has.
    const [entry] = only.entries
    const isAlone = spellings.length === 1 && only.entries.length === 1
    if (isAlone && entry?.nameLength === only.path.length && !name.includes('/'))
      return spell(entry.path).endsWith(only.path) ? entry : null
    for (const kind of kinds) {
      for (const isSameSource of [true, false]) {
        for (const { path, entries } of spellings) {
          const fits = (entry: Entry) =>
            entry.kind === kind && (entry.note.source === from.source) === isSameSource
          const found = best(entries.filter(fits), path, search)
          if (found !== null) return found
        }
      }
    }
    return null
  }

  #sharing(path: string, among: readonly Kind[] = ['name']): readonly NoteNames[] {
    const entries = this.#lookUp(lastSegmentOf(path))
    return entries
      .filter((entry) => among.includes(entry.kind) && entry.path === path)
      .sort((a, b) => Number(b.note.isOriginal) - Number(a.note.isOriginal) || bySeniority(a, b))
      .map(({ note }) => note)
  }

  /** A link finds a data note as it finds a file, so that none changes its meaning when a file becomes a note. */
  #linkable(key: string): readonly Entry[] {
    return dataKindOfPath(key) === null ? this.#lookUp(key) : []
  }

  #lookUp(key: string): readonly Entry[] {
    const entries = this.#entries.get(key) ?? this.#makeEntries(key)
    if (this.#underlying === null) return entries
    return [
      ...this.#underlying
        .#lookUp(key)
        .filter(({ note }) => !this.#notes.has(note.id) && !this.#hidden.has(note.id)),
      ...entries,
    ]
  }

  #makeEntries(key: string): readonly Entry[] {
    const entries = this.#ownersOf(key)
      .flatMap(entriesOf)
      .filter(({ path }) => lastSegmentOf(path) === key)
    if (this.#entries.size >= cachedNamesMax) this.#entries.clear()
    if (entries.length > 0) this.#entries.set(copyKey(key), entries)
    return entries
  }

  #ownersOf(key: string): readonly NoteNames[] {
    const owners = this.#owners.get(key) ?? []
    return 'id' in owners ? [owners] : owners
  }

  #setOwners(key: string, owners: readonly NoteNames[]): void {
    const [first] = owners
    this.#entries.delete(key)
    if (first === undefined) this.#owners.delete(key)
    else this.#owners.set(copyKey(key), owners.length === 1 ? first : owners)
  }
}

/** A slice would keep its whole source in memory. */
function copyKey(key: string): string {
  return JSON.parse(JSON.stringify(key)) as string
}

function fileNamesOf(note: NoteNames): ReadonlySet<string> {
  return new Set(entriesOf(note).map(({ path }) => lastSegmentOf(path)))
}

/** The best match within each import; among imports, the one that had its name first. */
function best(entries: readonly Entry[], path: string, search: Search): Entry | null {
  if (entries.length === 0) return null
  const rankOf = ranking(path, search)
  const bySource = new Map<string, { readonly entry: Entry; readonly rank: number }>()
  for (const entry of entries) {
    const rank = rankOf(entry)
    if (rank === null) continue
    const other = bySource.get(entry.note.source)
    if (other === undefined || (rank - other.rank || byPath(entry, other.entry)) < 0) {
      bySource.set(entry.note.source, { entry, rank })
    }
  }
  return Array.from(bySource.values(), ({ entry }) => entry).sort(bySeniority)[0] ?? null
}

/** Lower is better; null: the link does not fit. */
function ranking(written: string, { from, form, spell }: Search): (entry: Entry) => number | null {
  const folder = spell(foldFolder(from.folder))
  const slash = written.lastIndexOf('/') + 1
  const path = foldFolder(written.slice(0, slash)) + written.slice(slash)
  const rankOf = pathRanking(path, folder, form === 'wiki' ? 'root-first' : 'folder-first')
  return (entry) =>
    path.length < entry.nameLength && slash === 0 ? null : rankOf(spell(entry.path))
}

function byPath(a: Entry, b: Entry): number {
  if (a.path === b.path) return bySeniority(a, b)
  return a.path.length - b.path.length || (a.path < b.path ? -1 : 1)
}

/** A name goes to the note that had it first, a former name to the note that had it last. */
function bySeniority(a: Entry, b: Entry): number {
  return a.kind === 'former' && a.since !== b.since ? byTime(b, a) : byTime(a, b)
}

function byTime(a: Entry, b: Entry): number {
  if (a.since === b.since) return a.note.id < b.note.id ? -1 : 1
  return a.since < b.since ? -1 : 1
}
