import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import type { Filter } from '../../notes/browse.ts'

interface Search {
  readonly query: string
  readonly filter: Filter
}

/** `tag:x`, `notebook:"x y"` and `#x`. Phrases are matched too, so that nothing inside them is. */
const terms = /(?<=^-?|[\s(]-?)(?:(tag:|notebook:)(?:"([^"]*)"|([^\s"]+))|#([^\s"]+))|"[^"]*"/gi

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
    if (hashed === undefined ? key?.toLowerCase() !== `${what}:` : what !== 'tag') return all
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
