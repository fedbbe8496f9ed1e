import { nameRanker, pathRank, searchForm } from '../../../src-shared/links/name-ranking.ts'
import type { Filter } from '../../notes/browse.ts'
import { tightPath } from '../../notes/sidebar-tree.ts'

/** Only a few, so that the notes below them stay in view. */
export const namedListsMax = 5

/** The notebooks and tags whose path holds the typed words, best first. A tag may be typed with its `#`. */
export function namedLists(
  notebooks: readonly string[],
  tags: readonly string[],
  typed: string,
): readonly Filter[] {
  const rankOf = nameRanker(tightPath(typed))
  const rankList = (filter: Filter, path: string, sign = '') => {
    const form = tightPath(searchForm(path))
    const names = [form, form.slice(form.lastIndexOf('/') + 1)]
    return { filter, rank: Math.min(...names.map((name) => rankOf(sign + name) ?? pathRank)) }
  }
  const sign = typed.trimStart().startsWith('#') ? '#' : ''
  return [
    ...notebooks.map((notebook) => rankList({ kind: 'notebook', notebook }, notebook)),
    ...tags.map((tag) => rankList({ kind: 'tag', tag }, tag, sign)),
  ]
    .filter(({ rank }) => rank < pathRank)
    .sort((a, b) => a.rank - b.rank)
    .slice(0, namedListsMax)
    .map(({ filter }) => filter)
}
