/** How a link's path finds a note or a file. The README states the rule. */

import { firstWhere } from '../basics/collections.ts'
import { compareCodeUnits } from '../basics/compare.ts'
import { foldCase } from '../basics/fold.ts'
import { fileNameOf } from '../basics/paths.ts'

/** Where a note or a file lies. `source` is the import that it came from, or "" if it was made in Quire. */
export interface VaultPath {
  readonly source: string
  readonly path: string
}

/** Where a note's relative links start. */
export interface LinkHome {
  readonly source: string
  readonly folder: string
}

/** Wiki links try the root first, Markdown links the note's folder. */
export type SearchOrder = 'root-first' | 'folder-first'

export interface ItemAtPath<T> extends VaultPath {
  readonly item: T
}

/** Names compare in NFC and without case. Accents matter. */
export function nameKey(name: string): string {
  return foldCase(name.normalize())
}

/** Resolves `path` against `folder`. Null if the result is empty or above the root. */
export function resolveInFolder(folder: string, path: string): string | null {
  const names = path.startsWith('/') || folder === '' ? [] : folder.split('/')
  for (const name of path.split('/')) {
    if (name === '' || name === '.') continue
    if (name !== '..') names.push(name)
    else if (names.pop() === undefined) return null
  }
  return names.length === 0 ? null : names.join('/')
}

/** The way from `folder` to `path`, both from the root. The inverse of `resolveInFolder`. */
export function pathFrom(folder: string, path: string): string {
  const from = folder === '' ? [] : folder.split('/')
  const to = path.split('/')
  let shared = 0
  while (shared < to.length - 1 && from[shared] === to[shared]) shared++
  return '../'.repeat(from.length - shared) + to.slice(shared).join('/')
}

/** Whether the path begins with `./` or `../`. */
export function isDotted(path: string): boolean {
  return /^\.\.?\//.test(path)
}

/** The path in the form that names one place only: with `/`, `./` or `../` at its start. */
export function exactPath(path: string): string {
  return isDotted(path) || path.startsWith('/') ? path : `./${path}`
}

/**
 * How well a path fits a link that is written in `folder`: lower is better, null is not at all. Among equals the shortest path wins.
 * The caller folds the case of all paths.
 */
export function pathRanking(
  link: string,
  folder: string,
  order: SearchOrder,
): (path: string) => number | null {
  // Most links are bare names, and there may be a hundred thousand.
  const isName = !link.includes('/')
  const below = folder === '' ? '' : `${folder}/`
  const fromFolder = isName ? below + link : resolveInFolder(folder, link)
  if (/^\.{0,2}\//.test(link)) return (path) => (path === fromFolder ? 0 : null)
  const fromRoot = isName ? link : resolveInFolder('', link)
  const [first, second] = order === 'root-first' ? [fromRoot, fromFolder] : [fromFolder, fromRoot]
  const end = `/${link}`
  return (path) => {
    if (path === first) return 0
    if (path === second) return 1
    if (!path.endsWith(end)) return null
    return path.startsWith(below) ? 2 : 3
  }
}

interface Entry<T> extends ItemAtPath<T> {
  readonly key: string
}

export class PathIndex<T> {
  /** By the key of the file name; each list in order of preference. In one place, the item added first wins. */
  readonly #byName = new Map<string, Entry<T>[]>()

  add({ source, path }: VaultPath, item: T): void {
    const entry = { source, path, item, key: nameKey(path) }
    const name = fileNameOf(entry.key)
    const entries = this.#byName.get(name)
    if (entries === undefined) this.#byName.set(name, [entry])
    else
      entries.splice(
        firstWhere(entries, (other) => this.#order(other, entry) > 0),
        0,
        entry,
      )
  }

  /** Everything with this file name, shortest path first. */
  findByName(fileName: string): readonly ItemAtPath<T>[] {
    return this.#byName.get(nameKey(fileName)) ?? []
  }

  /** `paths` are the spellings of one link, tried in order: in the note's own source, in what was made in Quire, in the others. */
  find(paths: readonly string[], home: LinkHome, order: SearchOrder): T | null {
    const source = nameKey(home.source)
    const rankOf = (other: string): number =>
      other === home.source || nameKey(other) === source ? 0 : other === '' ? 1 : 2
    for (const rank of [0, 1, 2]) {
      for (const path of paths) {
        const entries = (this.#byName.get(nameKey(fileNameOf(path))) ?? []).filter(
          (entry) => rankOf(entry.source) === rank,
        )
        const found = entries.length === 0 ? undefined : choose(entries, path, home.folder, order)
        if (found !== undefined) return found.item
      }
    }
    return null
  }

  #order(a: Entry<T>, b: Entry<T>): number {
    return (
      a.path.length - b.path.length ||
      compareCodeUnits(a.path, b.path) ||
      compareCodeUnits(a.source, b.source)
    )
  }
}

function choose<T>(
  entries: readonly Entry<T>[],
  path: string,
  folder: string,
  order: SearchOrder,
): Entry<T> | undefined {
  const rankOf = pathRanking(nameKey(path), nameKey(folder), order)
  let best: { readonly entry: Entry<T>; readonly rank: number } | undefined
  for (const entry of entries) {
    const rank = rankOf(entry.key)
    if (rank !== null && (best === undefined || rank < best.rank)) best = { entry, rank }
  }
  // Two names may differ only in case.
  const name = fileNameOf(path)
  const isExact = (entry: Entry<T>): boolean =>
    entry.key === best?.entry.key && fileNameOf(entry.path) === name
  return entries.find(isExact) ?? best?.entry
}

/** The endings of Markdown notes. Matched case-insensitively. */
export const noteEndings = ['.md', '.markdown', '.mdown', '.mkd', '.txt'] as const
