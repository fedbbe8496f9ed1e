/** Orders the candidates by what the cache knows of them, so that only the most promising texts need to be read and scored. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import { wordsOfTerm } from '../../logic/text/signature.ts'
import { segmentNotesMax, type TableName } from '../derived/segment.ts'
import type { Candidates, Order } from './candidates.ts'
import type { Matcher } from './matching.ts'
import type { NoteBitset } from './note-bitset.ts'
import { fits, type RankedWord, rankedWordsMax, stemOf } from './ranked-words.ts'
import { nameScore, scoreOfName } from './score.ts'
import type { Lookup } from './signature-lookup.ts'

/** What `scoreOf` typically gives for a word that is in these tables. */
const tableWeights = { labels: 1.5, prominent: 1.8, text: 1.2 } as const
/** Estimates are rounded to this many steps for each point, and the date orders those of one step. */
const stepsPerPoint = 32

/** The same positions, the most promising first. Reads no text. */
export async function byEstimate(
  candidates: Candidates,
  positions: Int32Array,
  words: readonly RankedWord[],
  { lookup, slice }: Matcher,
): Promise<Int32Array> {
  const { ids, docNumbers } = candidates.order
  const steps = stepsOf(candidates.order, positions, await sumsOf(words, lookup))
  for (const at of positions.filter((each) => (docNumbers[each] as number) < 0)) {
    // Nothing is known of its text. It is taken for a good one, so that a note that was just edited is scored.
    const name = scoreOfName(candidates.notes.title(ids[at] as NoteId), words)
    steps[at] = Math.round(stepsPerPoint * (name + tableWeights.prominent + tableWeights.text))
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  return byStep(positions, steps)
}

interface Sums {
  /** By doc number: how much of the query the title and the aliases have, from 0 to 1. */
  readonly named: Float32Array
  /** By doc number: the points for the other tables. */
  readonly rest: Float32Array
  /** How many words were looked up. */
  readonly words: number
}

async function sumsOf(words: readonly RankedWord[], lookup: Lookup): Promise<Sums> {
  // The tables have no phrases and no punctuation, so the words of such a term share its weight.
  const parts = words
    .flatMap(({ text, term, weight }) =>
      wordsOfTerm(text).map((word, _, all) => ({ word, term, weight: weight / all.length })),
    )
    .slice(0, rankedWordsMax)
  const size = lookup.none().length * 32
  const named = new Float32Array(size)
  const rest = new Float32Array(size)
  for (const { word, term, weight } of parts) {
    add(named, await fitsIn(lookup, 'names', word, term), weight)
    // A single letter says little about a text, and is slow to look up.
    const isLetter = /^[a-z0-9]$/.test(word)
    for (const table of isLetter ? [] : (['labels', 'prominent', 'text'] as const))
      add(rest, await fitsIn(lookup, table, word, term), weight * tableWeights[table])
  }
  return { named, rest, words: parts.length }
}

type Fitting = readonly [fit: number, notes: NoteBitset]

/** The best fit first. `word` is one of the term's. Its stem is looked up only in the names, which are few. */
async function fitsIn(
  lookup: Lookup,
  table: TableName,
  word: string,
  term: SearchTerm,
): Promise<Fitting[]> {
  const forms = await lookup.forms(table, term)
  const { whole, start, inside } = await lookup.word(table, word)
  const stem = table === 'names' ? await lookup.word(table, stemOf(word)) : null
  return [
    [fits.whole, whole],
    [fits.start, start],
    ...(forms === null ? [] : [[fits.form * fits.start, forms.possible] as const]),
    ...(stem === null ? [] : [stem.whole, stem.start]).map((notes): Fitting => [fits.stem, notes]),
    [fits.inside, inside],
  ]
}

/** Adds to each note's sum the first fit that it has. */
function add(sums: Float32Array, fittings: readonly Fitting[], weight: number): void {
  const added = new Int32Array(sums.length / 32)
  for (const [fit, set] of fittings) {
    for (let at = 0; at < set.length; at++) {
      let bits = (set[at] as number) & ~(added[at] as number)
      added[at] = (added[at] as number) | bits
      for (; bits !== 0; bits &= bits - 1) {
        const docNumber = 32 * at + 31 - Math.clz32(bits & -bits)
        sums[docNumber] = (sums[docNumber] as number) + weight * fit
      }
    }
  }
}

/** By position: the estimates of the notes that have a signature. */
function stepsOf({ docNumbers, lanes }: Order, positions: Int32Array, sums: Sums): Uint16Array {
  const steps = new Uint16Array(docNumbers.length)
  for (const at of positions) {
    const docNumber = docNumbers[at] as number
    if (docNumber < 0) continue
    let estimate = sums.rest[docNumber] as number
    const share = sums.named[docNumber] as number
    if (share > 0) {
      const segment = lanes[Math.floor(docNumber / segmentNotesMax)]
      const nameWords = segment?.parts.nameWords[docNumber % segmentNotesMax] ?? 0
      estimate += nameScore(share, sums.words / Math.max(sums.words, nameWords))
    }
    steps[at] = Math.round(stepsPerPoint * estimate)
  }
  return steps
}

/** The highest step first. A counting sort, which keeps the order within a step. */
function byStep(positions: Int32Array, steps: Uint16Array): Int32Array {
  let highest = 0
  for (const at of positions) highest = Math.max(highest, steps[at] as number)
  const ends = new Int32Array(highest + 2)
  for (const at of positions) (ends[highest - (steps[at] as number) + 1] as number)++
  for (let rank = 1; rank < ends.length; rank++) (ends[rank] as number) += ends[rank - 1] as number
  const sorted = new Int32Array(positions.length)
  for (const at of positions) sorted[(ends[highest - (steps[at] as number)] as number)++] = at
  return sorted
}
