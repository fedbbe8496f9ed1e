/** For a search without results: the notes that have most of its rare words. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { PartialHit } from '../../../src-shared/ipc/contract.ts'
import { type Condition, isFound } from '../../../src-shared/notes/query.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import type { Candidates, Row } from './candidates.ts'
import { Matcher } from './matching.ts'
import { countOf, type NoteBitset } from './note-bitset.ts'
import { RankedWord, rarityOf } from './ranked-words.ts'
import { rowsAt } from './ranking.ts'
import { scoreOf } from './score.ts'
import { excerptOf } from './search-excerpts.ts'

export const partialHitsMax = 10
/** So many texts are read: those that their signatures make the most promising. */
const readNotesMax = 100
/** A word is rare if at most this share of the notes has it, or at most `partialHitsMax` notes. */
const rareShareMax = 0.25

type WordCondition = Extract<Condition, { readonly term: unknown }>

interface Word {
  readonly condition: WordCondition
  /** The notes with a signature that may have it. */
  readonly signed: NoteBitset
  /** How many notes have it. */
  notes: number
}

interface PartialRequest {
  readonly conditions: readonly Condition[]
  readonly within: Scope
  readonly budgetMs: number
}

/** Only plain words may be missing. A word that is in none of the notes does not count. The best hit comes first. */
export async function partialHitsOf(
  candidates: Candidates,
  request: PartialRequest,
  clock: Clock,
): Promise<readonly PartialHit[]> {
  const plain = request.conditions.filter(isPlainWord)
  if (plain.length < 2) return []
  const required: Condition[] = request.conditions.filter((each) => !isPlainWord(each))
  required.push({ isPositive: true, kind: 'any', options: plain.map((each) => [each]) })
  const matcher = new Matcher(candidates, required, clock)
  await matcher.lookup.prepare(required)
  const words: Word[] = []
  for (const condition of plain) {
    const signed = await matcher.lookup.passing([condition])
    words.push({ condition, signed, notes: countOf(signed) })
  }
  const all = candidates.order.ids.length
  const weightOf = (some: readonly Word[]): number =>
    some.reduce((sum, { notes }) => sum + (notes === 0 ? 0 : rarityOf(notes, all)), 0)
  const { docNumbers } = candidates.order
  // A note without a signature comes first, because only its text tells which words it has.
  const estimates = new Float32Array(all)
  for (const word of words) {
    const weight = weightOf([word])
    for (const at of candidates.positions(word.signed))
      (estimates[at] as number) += (docNumbers[at] as number) < 0 ? all : weight
  }
  const positions = candidates
    .positions(await matcher.lookup.passing(required))
    .sort((a, b) => (estimates[b] as number) - (estimates[a] as number) || a - b)
  const rows = await firstMatches(candidates, positions, matcher, request)
  const unsigned = new Set(rows.filter(({ docNumber }) => docNumber < 0).map(({ id }) => id))
  const read: { readonly row: Row; readonly present: readonly Word[] }[] = []
  for await (const row of candidates.withTexts(rows)) {
    const present = words.filter(({ condition }) => isFound(row, [condition]))
    if (unsigned.has(row.id)) for (const word of present) word.notes++
    read.push({ row, present })
    await matcher.slice()
  }
  // Its only notes may be in Trash.
  for (const word of words) if (!read.some(({ present }) => present.includes(word))) word.notes = 0
  const isRare = ({ notes }: Word) => notes <= Math.max(partialHitsMax, rareShareMax * all)
  const ranked = words.map(
    (word) => new RankedWord(word.condition.term, weightOf([word]) / weightOf(words)),
  )
  const scored = []
  for (const { row, present } of read) {
    const weight = weightOf(present)
    if (present.some(isRare) && 2 * weight >= weightOf(words))
      scored.push({ row, present, weight, score: scoreOf(row, ranked) })
    await matcher.slice()
  }
  return scored
    .sort((a, b) => b.weight - a.weight || b.score - a.score)
    .slice(0, partialHitsMax)
    .map(({ row, present }) => ({
      id: row.id,
      excerpt: excerptOf(
        row,
        present
          .toSorted((a, b) => a.notes - b.notes)
          .map(({ condition }) => condition.term.pattern),
      ),
      missing: words.flatMap((word) => (present.includes(word) ? [] : word.condition.term.text)),
    }))
}

function isPlainWord(each: Condition): each is WordCondition {
  return each.isPositive && each.kind === 'words' && each.isPlain === true
}

async function firstMatches(
  candidates: Candidates,
  positions: Int32Array,
  matcher: Matcher,
  { within, budgetMs }: PartialRequest,
): Promise<readonly Row[]> {
  const rows = rowsAt(candidates, positions).filter((row) => isInScope(row, within))
  const found: Row[] = []
  await matcher.run(rows, {
    wanted: () => readNotesMax - found.length,
    found: (row) => found.push(row),
    budgetMs,
  })
  return found
}
