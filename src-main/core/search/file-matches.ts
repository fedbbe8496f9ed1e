/** Finds notes through the files that they link to. A note and one of its files count as one text. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { FileHit } from '../../../src-shared/ipc/files.ts'
import {
  type Condition,
  isFound,
  noFields,
  type Searchable,
} from '../../../src-shared/notes/query.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { Candidates, Row, SearchMetadata } from './candidates.ts'
import type { Matcher } from './matching.ts'
import { excerptOfPage } from './search-excerpts.ts'

/** A hit names at most this many of its files. */
export const filesPerHitMax = 20

export interface FileQuery {
  /** The words and phrases that count in a file, and those of them that are wanted. */
  readonly terms: ReadonlySet<SearchTerm>
  readonly wanted: ReadonlySet<SearchTerm>
  /** Whether the file's name meets the query. */
  isNamed(path: string): boolean
  readonly slice: Slice
  /** False: the search has used up its time, and takes no answer from now on. */
  isInTime(): boolean
}

export interface FoundPage {
  /** From 1. */
  readonly page: number
  readonly text: string
  /** Finds a wanted term in `text`. */
  readonly pattern: RegExp
  /** The wanted terms that the file has, as the page spells them if it has them. */
  readonly terms: readonly string[]
}

export interface SearchedFile {
  /** Only for a picture: its hash. */
  readonly picture?: string
  /** Those of the query's terms that it has. */
  terms(): Promise<ReadonlySet<SearchTerm>>
  bestPage(): Promise<FoundPage | null>
}

export interface SearchedFiles {
  /** By path: the files that may have a wanted term, and those that the query names. */
  find(query: FileQuery): Promise<ReadonlyMap<string, SearchedFile>>
  /** The paths of the files that the note links to. Reads no text. */
  linkedFrom(id: NoteId, origin: () => SearchMetadata['origin']): readonly string[]
  /** How many files cannot be searched yet. */
  unread(): number
  /** How many files have text that no search finds, such as scans. */
  unsearchable(): number
}

/** One query on the files. */
export class FileMatches {
  readonly #matcher: Matcher
  readonly #conditions: readonly Condition[]
  readonly #query: FileQuery
  #found: ReadonlyMap<string, SearchedFile> = new Map()
  readonly #terms = new Map<string, ReadonlySet<SearchTerm>>()
  /** The notes that link to one of `#found`, in list order. */
  readonly #linking = new Map<NoteId, { readonly row: Row; readonly paths: readonly string[] }>()

  constructor(matcher: Matcher, conditions: readonly Condition[], isInTime: () => boolean) {
    this.#matcher = matcher
    this.#conditions = conditions
    const terms = termsOf(conditions, false)
    const wanted = termsOf(conditions, true)
    const isNamed = (path: string) => isFoundByName(path, conditions)
    this.#query = {
      terms: new Set(terms),
      wanted: new Set(wanted),
      isNamed,
      slice: matcher.slice,
      isInTime,
    }
  }

  /** Call first. */
  async prepare(files: SearchedFiles, candidates: Candidates): Promise<void> {
    this.#found = await files.find(this.#query)
    if (this.#found.size === 0) return
    for (const [position, id] of candidates.order.ids.entries()) {
      const linked = files.linkedFrom(id, () => candidates.notes.metadata(id)?.origin ?? null)
      if (linked.length === 0) continue
      const paths = [...new Set(linked.filter((path) => this.#found.has(path)))]
      const row = paths.length === 0 ? null : candidates.row(id, position)
      if (row !== null) this.#linking.set(id, { row, paths })
      const waiting = this.#query.slice()
      if (waiting !== null) await waiting
    }
  }

  /** The notes that may meet the query with one of their files, in list order. */
  rows(): readonly Row[] {
    return Array.from(this.#linking.values(), ({ row }) => row)
  }

  async isMatch(id: NoteId): Promise<boolean> {
    return (await this.#matchingPaths(id, 1)).length > 0
  }

  /** The files with which the note meets the query, in the order of its links. */
  async hitsOf(id: NoteId): Promise<readonly FileHit[]> {
    const paths = await this.#matchingPaths(id, filesPerHitMax)
    return (await Promise.all(paths.map((path) => this.#hit(path)))).flat()
  }

  /** The files that meet the query alone, by text or name, and that no note links to, not even one in the trash. By path. */
  async findUnlinked(limit: number): Promise<readonly FileHit[]> {
    const linked = new Set([...this.#linking.values()].flatMap(({ paths }) => paths))
    const hits: FileHit[] = []
    for (const path of [...this.#found.keys()].filter((each) => !linked.has(each)).sort()) {
      if (hits.length >= limit) break
      const isNamed = this.#query.isNamed(path)
      const rest = isNamed
        ? assuming(this.#conditions, await this.#termsIn(path))
        : await this.#restAfter(path)
      if (rest === null || !isFound(fieldsOf(path), rest)) continue
      const [hit] = await this.#hit(path)
      if (hit !== undefined) hits.push(hit)
      else if (isNamed && this.#query.isInTime())
        hits.push({ ...this.#named(path), page: 1, excerpt: '', match: '' })
    }
    return hits
  }

  async #matchingPaths(id: NoteId, limit: number): Promise<readonly string[]> {
    const linking = this.#linking.get(id)
    if (linking === undefined) return []
    const paths: string[] = []
    for (const path of linking.paths) {
      const rest = await this.#restAfter(path)
      if (rest !== null && (await this.#matcher.meets(linking.row, rest))) paths.push(path)
      if (paths.length >= limit) break
    }
    return paths
  }

  /** What is left for a note to meet. Null: the file has no wanted term, or one that rules it out. */
  async #restAfter(path: string): Promise<readonly Condition[] | null> {
    const terms = await this.#termsIn(path)
    const isWanted = [...terms].some((term) => this.#query.wanted.has(term))
    return isWanted ? assuming(this.#conditions, terms) : null
  }

  async #termsIn(path: string): Promise<ReadonlySet<SearchTerm>> {
    let terms = this.#terms.get(path)
    if (terms === undefined) {
      terms = await (this.#found.get(path) as SearchedFile).terms()
      // An excluded phrase may have been missed.
      if (!this.#query.isInTime()) terms = new Set()
      this.#terms.set(path, terms)
    }
    return terms
  }

  async #hit(path: string): Promise<FileHit[]> {
    const found = await this.#found.get(path)?.bestPage()
    if (!found) return []
    const { page, text, pattern, terms } = found
    const match = [...new Set(terms)]
      .map((term) => term.replace(/[\s"]+/g, ' '))
      .map((term) => (term.includes(' ') ? `"${term}"` : term))
      .join(' ')
    return [{ ...this.#named(path), page, excerpt: excerptOfPage(text, pattern), match }]
  }

  #named(path: string): Pick<FileHit, 'path' | 'picture'> {
    const picture = this.#found.get(path)?.picture
    return picture === undefined ? { path } : { path, picture }
  }
}

function fieldsOf(path: string): Searchable {
  const name = fileNameOf(path)
  const notebook = path === name ? null : path.slice(0, -name.length - 1)
  return { ...noFields, title: name, fileName: name, notebook, text: '' }
}

/** False for a query that any name would meet, such as `-draft`. */
function isFoundByName(path: string, conditions: readonly Condition[]): boolean {
  const file = fieldsOf(path)
  return isFound(file, conditions) && !isFound({ ...file, title: '', fileName: '' }, conditions)
}

/** Not those in `line:`, `task:` or `content:`, which are about the note's own text. */
function termsOf(conditions: readonly Condition[], onlyWanted: boolean): readonly SearchTerm[] {
  return conditions.flatMap((each) => {
    if (onlyWanted && !each.isPositive) return []
    if (each.kind === 'words') return [each.term]
    if (each.kind !== 'any' || each.within !== undefined) return []
    return each.options.flatMap((option) => termsOf(option, onlyWanted))
  })
}

/** The conditions that are left if the note has these terms. Null: they cannot be met. */
function assuming(
  conditions: readonly Condition[],
  terms: ReadonlySet<SearchTerm>,
): readonly Condition[] | null {
  const rest: Condition[] = []
  for (const each of conditions) {
    if (each.kind === 'words' && terms.has(each.term)) {
      if (!each.isPositive) return null
    } else if (each.kind === 'any' && each.within === undefined) {
      const options = each.options.map((option) => assuming(option, terms))
      rest.push({ ...each, options: options.filter((option) => option !== null) })
    } else rest.push(each)
  }
  return rest
}
