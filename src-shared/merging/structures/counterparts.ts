/** Finds the three versions of each table or list that a side changed. */
import { countsOf } from '../../basics/collections.ts'
import { shareOfBoth } from '../likeness.ts'
import { cellsMax } from '../matching.ts'
import { lineStart, type Outline, type Structure } from '../outline.ts'
import { mapThree, type Three } from '../three.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import { uniquePairs } from './pairing.ts'

interface Known {
  readonly structure: Structure
  readonly content: string
  /** The nearest line above: a heading or a date tells the equal checklists of a diary apart. */
  readonly label: string
}

export function counterpartsOf(
  outlines: Three<Outline>,
  kind: 'viewSpecs' | 'tables' | 'lists',
): readonly Three<Structure>[] {
  const [base, committed, ours] = mapThree(outlines, (outline) =>
    outline[kind].map((structure) => {
      const label = labelOf(outline.text, structure.from)
      return { structure, content: structure.lines.join('\n'), label }
    }),
  )
  const there = pairStructures(base, committed)
  const here = pairStructures(base, ours)
  return base.flatMap((old, at) => {
    const one = committed[there.get(at) ?? -1]
    const other = ours[here.get(at) ?? -1]
    if (one === undefined || other === undefined) return []
    if (one.content === old.content && other.content === old.content) return []
    return [[old.structure, one.structure, other.structure] as const]
  })
}

function labelOf(text: string, from: number): string {
  let end = lineStart(text, from)
  while (end > 0 && /[\s>]/.test(text.charAt(end - 1))) end--
  return text.slice(lineStart(text, end), end)
}

const isTable = ({ structure }: Known) => structure.items.length === 0

/** Pairs only those that are more like each other than like any third. */
function pairStructures(
  olds: readonly Known[],
  news: readonly Known[],
): ReadonlyMap<number, number> {
  const keysOf = (all: readonly Known[]) => all.map(({ label, content }) => `${label}\n${content}`)
  const pairs = uniquePairs(keysOf(olds), keysOf(news), () => 1)
  const left = (all: readonly Known[], known: ReadonlySet<number>) =>
    all.flatMap((each, at) => (known.has(at) ? [] : { ...each, at }))
  const gone = left(olds, new Set(pairs.keys()))
  const fresh = left(news, new Set(pairs.values()))
  const first = gone[0]
  const otherFirst = fresh[0]
  if (first === undefined || otherFirst === undefined) return pairs
  // The usual case, one changed table in its place, needs no words.
  if (gone.length + fresh.length === 2 && isTable(first) && first.label === otherFirst.label)
    return pairs.set(first.at, otherFirst.at)
  const withWords = (all: typeof gone) =>
    all.map((each) => ({ ...each, words: lowerCaseWordsIn(each.content) }))
  const one = withWords(gone)
  const other = withWords(fresh)
  const wordCount = one.reduce((sum, { words }) => sum + words.length, 0)
  if (wordCount * other.length > 8 * cellsMax) return pairs
  const scores = one.map((old) =>
    other.map((now) => {
      const share = shareOfBoth(old.words, now.words)
      if (old.label === now.label && (share > 0 || isTable(old))) return share + 0.5
      return share >= (one.length + other.length === 2 ? 0.25 : 0.5) ? share : 0
    }),
  )
  scores.forEach((row, old) => {
    const best = Math.max(0, ...row)
    const now = row.indexOf(best)
    const rivals = [...row, ...scores.map((each) => each[now] ?? 0)].filter((each) => each >= best)
    if (best > 0 && rivals.length === 2) pairs.set(one[old]?.at as number, other[now]?.at as number)
  })
  return pairs
}

/** The words of a line, without its bullet, number and checkbox. */
function keyOf(line: string): string {
  return line
    .replace(/^[\s>]*(?:(?:[-*+]|\d+[.)])\s+(?:\[.\]\s)?)?/, '')
    .replace(/[\s|]+/g, ' ')
    .trim()
}

/**
 * Returns a function that gives the lines which a side moved into or out of a structure. A merge of that structure alone cannot follow
 * them. `isContested`: the other side changed or deleted such a line.
 */
export function crossingsIn(texts: Three<string>) {
  const keys = mapThree(texts, (text) => text.split('\n').map(keyOf))
  const totals = mapThree(keys, countsOf)
  return (
    versions: Three<Pick<Structure, 'lines'>>,
  ): readonly { readonly isContested: boolean }[] => {
    const inside = mapThree(versions, ({ lines }) => countsOf(lines.map(keyOf)))
    return ([1, 2] as const).flatMap((side) =>
      [...versions[0].lines, ...versions[side].lines].flatMap((line) => {
        const key = keyOf(line)
        const growth = (counts: Three<ReadonlyMap<string, number>>, at: number) =>
          (counts[at]?.get(key) ?? 0) - (counts[0].get(key) ?? 0)
        const within = growth(inside, side)
        if (!/[\p{L}\p{N}]/u.test(key) || within * (growth(totals, side) - within) >= 0) return []
        return { isContested: growth(totals, 3 - side) < 0 }
      }),
    )
  }
}
