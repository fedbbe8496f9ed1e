import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { foldName, isInNotebook } from '../../../src-shared/notes/scope.ts'
import type { Filter } from '../../notes/browse.ts'
import { renamer } from '../../notes/name-changes.ts'

interface Search {
  readonly query: string
  readonly filter: Filter
}

/** `tag:x`, `notebook:"x y"`, `path:x/y` and `#x`. Phrases are matched too, so that nothing inside them is. */
const terms =
  /(?<=^-?|[\s(]-?)(?:(tag:|notebook:|path:)(?:"([^"]*)"|([^\s"]+))|#([^\s"]+))|"[^"]*"/gi

/** The search after a rename. Invariant: only names that `renamed` changes are touched; one that becomes "" stays. A regular expression has none. */
export function renameInSearch(
  { query, isRegex, filter }: Search & { readonly isRegex?: boolean },
  what: NameChange['what'],
  renamed: (name: string) => string,
): Search {
  const follow = (name: string): string => renamed(name) || name
  const term = (
    all: string,
    key?: string,
    quoted?: string,
    word?: string,
    hashed?: string,
  ): string => {
    const isOfTag = hashed !== undefined || key?.toLowerCase() === 'tag:'
    if ((key ?? hashed) === undefined || isOfTag !== (what === 'tag')) return all
    const written = quoted ?? word ?? hashed ?? ''
    // The parenthesis that closes a group.
    const end = quoted === undefined && /^[^(]*\)$/.test(written) ? ')' : ''
    const old = written.slice(0, written.length - end.length).replace(/^#/, '')
    const name = follow(old)
    if (name === old || name.includes('"')) return all
    return /[\s()]/.test(name) ? `${key ?? 'tag:'}"${name}"${end}` : `${key ?? '#'}${name}${end}`
  }
  const within = (): Filter => {
    if (filter.kind === 'tag' && what === 'tag') return { ...filter, tag: follow(filter.tag) }
    if (filter.kind !== 'notebook' || what !== 'notebook') return filter
    return { ...filter, notebook: follow(filter.notebook) }
  }
  return { query: isRegex ? query : query.replace(terms, term), filter: within() }
}

/** A search also finds a nested notebook by its own name. That follows too, unless another of the `notebooks` has the old or the new one. */
export function notebookRenamer(
  change: NameChange,
  notebooks: readonly string[],
): (name: string) => string {
  const ownName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
  const own = { ...change, from: ownName(change.from), to: ownName(change.to) }
  const isShared = notebooks
    .filter((each) => !isInNotebook(each, change.from) && !isInNotebook(each, change.to))
    .flatMap((each) => foldName(each).split('/'))
    .some((level) => level === foldName(own.from) || level === foldName(own.to))
  return (name) => renamer(isShared || isInNotebook(name, change.from) ? change : own)(name)
}
