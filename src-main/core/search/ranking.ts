/** The order `best`. It is loaded by the first search that asks for it. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { Condition } from '../../../src-shared/notes/query.ts'
import type { Candidates, Row } from './candidates.ts'
import { byEstimate } from './estimate.ts'
import type { Matcher } from './matching.ts'
import { type RankedWord, rankedWordsOf } from './ranked-words.ts'
import { scoreOf } from './score.ts'

/** So many hits are scored, whatever the limit, so that a page is the start of the whole order. The window reads as many for excerpts. */
export const scoredHitsMax = 50

type WithTexts = (rows: readonly Row[]) => AsyncIterable<Row> | Iterable<Row>

export interface Ranking {
  /** The notes that their signatures do not rule out, the most promising first. */
  readonly rows: Iterable<Row>
  /** `sort` needs the first so many hits among them. */
  readonly hitsMin: number
  /** Sorts the first hits by their scores. The others stay behind them. */
  sort(hits: readonly Row[], withTexts: WithTexts): Promise<readonly Row[]>
}

/** Null: the query has no words to rank by. The matcher's look-up must be prepared. */
export async function rankingOf(
  conditions: readonly Condition[],
  candidates: Candidates,
  matcher: Matcher,
): Promise<Ranking | null> {
  const words = await rankedWordsOf(conditions, candidates, matcher.lookup)
  if (words.length === 0) return null
  const passing = candidates.positions(await matcher.lookup.passing(conditions))
  const positions =
    passing.length > scoredHitsMax ? await byEstimate(candidates, passing, words, matcher) : passing
  return {
    rows: rowsAt(candidates, positions),
    hitsMin: scoredHitsMax,
    sort: (hits, withTexts) => byScore(hits, words, withTexts, matcher.slice),
  }
}

export function* rowsAt(candidates: Candidates, positions: Iterable<number>): Generator<Row> {
  for (const at of positions) {
    const row = candidates.row(candidates.order.ids[at] as NoteId, at)
    if (row !== null) yield row
  }
}

async function byScore(
  hits: readonly Row[],
  words: readonly RankedWord[],
  withTexts: WithTexts,
  slice: Slice,
): Promise<readonly Row[]> {
  const first = hits.slice(0, scoredHitsMax)
  const scored = new Map<NoteId, { readonly row: Row; readonly score: number }>()
  for await (const row of withTexts(first)) {
    scored.set(row.id, { row, score: scoreOf(row, words) })
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  const scoreAt = ({ id }: Row): number => scored.get(id)?.score ?? 0
  first.sort((a, b) => scoreAt(b) - scoreAt(a) || a.position - b.position)
  // These rows have their texts, for the excerpts.
  return [...first.map((row) => scored.get(row.id)?.row ?? row), ...hits.slice(scoredHitsMax)]
}
