/** Ranks notes by title, path and alias for the quick switcher. It runs in the window, so Enter never acts on an outdated list. */
import { memoizeWeakly } from '../../src-shared/basics/collections.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { FirstRow } from '../../src-shared/ipc/contract.ts'
import { nameRanker, searchForm } from '../../src-shared/links/name-ranking.ts'
import { byAge, keepBest } from '../../src-shared/notes/list-order.ts'
import { tightPath } from './sidebar-tree.ts'

export interface RankedNote {
  readonly note: FirstRow
  /** The alias that matched; null if the title did. */
  readonly alias: string | null
  /** Lower is better. */
  readonly rank: number
}

/** An alias ranks behind a title that matches as well, and before one that matches worse. */
const aliasPenalty = 0.5
/** So does a path, which is the notebook and the title. It counts only if a slash is typed. */
const pathPenalty = 0.75
const noAliases: readonly string[] = []
const titleFormOf = memoizeWeakly((note: FirstRow) => searchForm(note.title))

/** The best matches outside the trash: exact, then beginning, word, substring, and letters in order. */
export function rankNotes(
  notes: Iterable<FirstRow>,
  aliases: ReadonlyMap<NoteId, readonly string[]>,
  typed: string,
  limit: number,
): readonly RankedNote[] {
  const rankOf = nameRanker(typed)
  const rankOfPath = typed.includes('/') ? nameRanker(tightPath(typed)) : null
  const best: RankedNote[] = []
  for (const note of notes) {
    if (note.trashed) continue
    let rank = rankOf(titleFormOf(note)) ?? Number.POSITIVE_INFINITY
    if (note.dataKind !== undefined && typed.includes('.'))
      rank = Math.min(rank, rankOf(`${titleFormOf(note)}.${note.dataKind}`) ?? rank)
    if (rankOfPath !== null && note.notebook !== null) {
      const path = tightPath(`${searchForm(note.notebook)}/${titleFormOf(note)}`)
      rank = Math.min(rank, (rankOfPath(path) ?? Number.POSITIVE_INFINITY) + pathPenalty)
    }
    let alias: string | null = null
    for (const name of aliases.get(note.id) ?? noAliases) {
      const other = (rankOf(searchForm(name)) ?? Number.POSITIVE_INFINITY) + aliasPenalty
      if (other < rank) {
        rank = other
        alias = name
      }
    }
    if (Number.isFinite(rank)) keepBest(best, { note, alias, rank }, limit, compare)
  }
  return best
}

function compare(a: RankedNote, b: RankedNote): number {
  return a.rank - b.rank || a.note.title.length - b.note.title.length || byAge(a.note, b.note)
}
