/** Splits a text into paragraphs, and finds those of the base in a side. A list, a table or a quote counts as a paragraph too. */
import type { Span } from '../markdown/span.ts'
import { alignTexts, type Hunk } from './align.ts'
import { outside } from './check/compared.ts'
import { hasBlankLine, spaceBefore } from './fragments.ts'
import { shareOfBoth } from './likeness.ts'
import { cellsMax } from './matching.ts'
import type { Outline } from './outline.ts'
import { type Segment, segmentsOf, untickedText } from './segments.ts'
import { lowerCaseWordsIn } from './tokens.ts'

/** A heading, or the lines up to the next heading or blank line, which may be one in a quote. */
export interface Paragraph extends Span {
  readonly text: string
  /** The line breaks to the paragraphs above and below it. */
  readonly spaces: readonly [above: string, below: string]
  readonly first: Segment
  /** Its segments, without ticks and references to footnotes. */
  readonly lines: readonly string[]
}

export const isHeading = (each?: Paragraph) => each?.first.form === 'heading'

export function paragraphsOf({ text, fenced }: Outline): readonly Paragraph[] {
  const segments = segmentsOf(text)
  const spaceAt = (at: number) => spaceBefore({ text, segments }, at)
  const breaksAt = (at?: number) => (at ? spaceAt(at).replace(/^[^\r\n]+/, '') : '')
  const belowFences = fenced.map(({ from, to }) => ({ from: text.indexOf('\n', from), to }))
  const unfenced = new Set(outside(segments, belowFences))
  const starts = segments.flatMap((segment, at) => {
    const isAtHeading = segment.form === 'heading' || segments[at - 1]?.form === 'heading'
    const isApart = isAtHeading || segment.text === '>' || hasBlankLine(spaceAt(at))
    return at === 0 || (isApart && segment.head < 0 && unfenced.has(segment)) ? at : []
  })
  return starts.map((start, at) => {
    const own = segments.slice(start, starts[at + 1])
    const first = own[0] as Segment
    const to = (own.at(-1) as Segment).to + spaceAt(start + own.length).search(/\r?\n|$/)
    const spaces = [breaksAt(start), breaksAt(starts[at + 1])] as const
    const written = own.filter((each) => each.text !== '>' || own.length === 1).map(untickedText)
    const lines = written.map((line) => line.replace(/\[\^[^\s[\]]+\](?!:)/g, ''))
    return { from: first.from, to, text: text.slice(first.from, to), spaces, first, lines }
  })
}

/** This many paragraphs around a change are paired anew, because an entry may begin like the one beside it. */
const marginLength = 12

/** For each old paragraph, the index of its counterpart in `side`; NaN: it has none. */
export function pairParagraphs(old: readonly Paragraph[], side: readonly Paragraph[]): number[] {
  const textsOf = (all: readonly Paragraph[]) => all.map(({ text }) => text)
  const hunks = alignTexts(textsOf(old), textsOf(side), 500)
  const found: number[] = []
  let shift = 0
  for (let at = 0; at < hunks.length; at++) {
    while (found.length < (hunks[at] as Hunk).from - marginLength) found.push(found.length + shift)
    while ((hunks[at + 1]?.from ?? Infinity) < (hunks[at] as Hunk).to + marginLength) at++
    const { to, otherTo } = hunks[at] as Hunk
    const start = found.length + shift
    const near = old.slice(found.length, to + marginLength)
    const counterparts = bestCounterparts(near, side.slice(start, otherTo + marginLength))
    for (const each of counterparts) found.push(start + each)
    shift = otherTo - to
  }
  while (found.length < old.length) found.push(found.length + shift)
  return found
}

/** One line that is neither a sentence nor an item, such as a date. */
const label = /^[^-+>|].*(?<![.!?])$/

/** A way to pair the old paragraphs up to one, whose counterpart is `at`. */
type Path = { readonly score: number; readonly before?: Path; readonly at?: number }

/** Equal paragraphs score 1,000. A run of new ones costs least if it begins with a heading, and leaves no title above old text. */
function bestCounterparts(old: readonly Paragraph[], side: readonly Paragraph[]): number[] {
  if (old.length * side.length > cellsMax) return old.map(() => Number.NaN)
  const better = (one: Path, other: Path) => (other.score > one.score ? other : one)
  const startCosts = side.map((each) => (isHeading(each) ? 10 : 20))
  const endCosts = side.map((each) => (isHeading(each) ? 600 : label.test(each.text) ? 45 : 0))
  // `paths` has the best way for each length of `side`. It may also end in a run.
  const withRuns = (paths: readonly Path[]) => {
    let run: Path = { score: -Infinity }
    return paths.map((path, at) => {
      const best = better({ ...run, score: run.score - (endCosts[at - 1] ?? 0) }, path)
      run = better(run, { ...path, score: path.score - (startCosts[at] ?? 0) })
      return best
    })
  }
  const words = new Map([...old, ...side].map((each) => [each, lowerCaseWordsIn(each.text)]))
  const likenessOf = (one: Paragraph, other: Paragraph, distance: number) => {
    if (one.text === other.text) return 1000
    if (distance > marginLength + Math.abs(side.length - old.length)) return 0
    const share = shareOfBoth(words.get(one) ?? [], words.get(other) ?? [])
    const isKept = (line: string, at: number) =>
      `${other.lines[at]} `.startsWith(`${line} `) || other.lines.includes(line)
    return Math.round(one.lines.every(isKept) ? 950 + 25 * share : 900 * share)
  }
  let paths = withRuns([{ score: 0 }, ...side.map(() => ({ score: -Infinity }))])
  for (const [index, one] of old.entries()) {
    const paired = side.map((other, at): Path => {
      const before = paths[at] as Path
      return { score: before.score + likenessOf(one, other, Math.abs(at - index)), before, at }
    })
    const deleted = paths.map((before): Path => ({ score: before.score - 1, before }))
    paths = withRuns(deleted.map((path, length) => better(path, paired[length - 1] ?? path)))
  }
  const found: number[] = []
  for (let path = paths.at(-1); path?.before; path = path.before) found.push(path.at ?? Number.NaN)
  return found.reverse()
}
