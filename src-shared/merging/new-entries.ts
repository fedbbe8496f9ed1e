/** Entries of a diary share their lines, so comparing lines or items would fuse them. This step finds them by whole paragraphs. */
import { countsOf } from '../basics/collections.ts'
import { lineBreakOf } from '../basics/line-break.ts'
import { hasBlankLine } from './fragments.ts'
import type { MergedText } from './merged-text.ts'
import type { Outline } from './outline.ts'
import { isHeading, type Paragraph, pairParagraphs, paragraphsOf } from './paragraphs.ts'
import { applyReplacements, inOriginals, type Replacement } from './replacements.ts'
import { isListed, levelOf } from './segments.ts'
import { mapThree, type Three } from './three.ts'
import { isTicked } from './tokens.ts'

/** Consecutive paragraphs. */
type Run = readonly Paragraph[]

interface Evidence {
  /** It has a line that the base lacks. */
  hasNew(paragraph: Paragraph): boolean
  /** Other entries begin like it, so its first line names no entry. */
  isCommon(paragraph: Paragraph): boolean
  /** Two paragraphs in a row begin like it. */
  isInSeries(paragraph: Paragraph): boolean
}

const linesOf = (run: Run) => run.flatMap(({ lines }) => lines)
const textOf = (run: Run) => `\n\n${run.map(({ text }) => text).join('\n\n')}\n`.replace(/\r/g, '')
/** Of a field such as `Mood: good`, only the name counts. */
const beginningOf = (each?: Paragraph) => each?.lines[0]?.replace(/(?<=:)[\s*].*/, '')
const isList = (each?: Paragraph) => each?.lines[1] !== undefined && isListed(each.first)

/** Writes the new entries into all three texts, so that `mergeRest` sees no change there. Null if there are none that share lines. */
export function withNewEntries(
  versions: Three<Outline>,
  mergeRest: (texts: Three<string>) => MergedText,
): MergedText | null {
  const all = mapThree(versions, paragraphsOf)
  const [old] = all
  if (old.length === 0 || versions.some(({ unclosed }) => unclosed.length > 0)) return null
  const pairs = mapThree(all, (paragraphs) => pairParagraphs(old, paragraphs))
  const lines = mapThree(all, (paragraphs) => new Set(linesOf(paragraphs)))
  const isDisplaced = displacementIn(all, pairs)
  const beginnings = mapThree(all, (paragraphs) => paragraphs.map(beginningOf))
  const series = new Set(beginnings.flatMap((own) => own.filter((one, at) => one === own[at + 1])))
  const counts = mapThree(beginnings, countsOf)
  const hasLists = old.some(isList)
  const blankLine = lineBreakOf(versions[1].text).repeat(2)
  const found: Three<Replacement[]> = [[], [], []]
  for (let at = 0; at <= old.length; at++) {
    // In each text, the paragraphs [from, to) stand between the old ones at `at - 1` and `at`.
    const from = mapThree(pairs, (indexes) => (indexes[at - 1] ?? -1) + 1)
    const to = mapThree(pairs, (indexes, side) => indexes[at] ?? all[side].length)
    if ([...from, ...to].some(Number.isNaN)) continue
    const runs = mapThree(all, (paragraphs, side) => paragraphs.slice(from[side], to[side]))
    const added = runs.flat()
    if (added.every((each) => isListed(each.first) && !isList(each))) continue
    const distinct = new Set(linesOf(added))
    if ([...distinct].filter((line) => !lines[0].has(line)).length === linesOf(added).length)
      continue
    const evidence: Evidence = {
      hasNew: (each) => each.lines.some((line) => !lines[0].has(line)),
      isInSeries: (each) => series.has(beginningOf(each)),
      isCommon: (each) =>
        counts.some((count, side) => (count.get(beginningOf(each)) ?? 0) > (side === 0 ? 0 : 1)) ||
        (isList(each) && (hasLists || isTicked(each.text))),
    }
    // The other rules keep once what both sides added in different places.
    const isElsewhere = (each: Paragraph | undefined, side: 1 | 2) =>
      each && !evidence.isCommon(each) && lines[side].has(each.lines[0] as string) && !runs[side][0]
    if (isElsewhere(runs[1][0], 2) || isElsewhere(runs[2][0], 1)) continue
    if (runs.some((run, side) => run.some((each) => isDisplaced(each, side)))) continue
    const isEmptySection = isHeading(old[at - 1]) && isHeading(old[at] ?? old[at - 1])
    const isOneList = added.some((each) => isList(each) && each.lines.length === distinct.size)
    const entries = combine(runs[1], runs[2], evidence, isEmptySection && isOneList)
    if (entries === null) continue
    const writer = runs[1].length > 0 ? 1 : 2
    const around = [all[writer][from[writer] - 1], ...entries, all[writer][to[writer]]]
    const parts = around
      .slice(1)
      .map((each, n) => spaceBetween(blankLine, around[n], each) + (entries[n]?.text ?? ''))
    for (const side of [0, 1, 2] as const) {
      const start = all[side][from[side] - 1]?.to ?? all[side][0]?.from ?? 0
      const end = all[side][to[side]]?.from ?? all[side].at(-1)?.to ?? 0
      found[side].push({ from: start, to: end, text: parts.join('') })
    }
  }
  if (found[0].length === 0) return null
  const written = mapThree(versions, ({ text }, side) => applyReplacements(text, found[side]))
  const { text, conflicts } = mergeRest(mapThree(written, (each) => each.text))
  return { text, conflicts: conflicts.map((each) => inOriginals(each, written)) }
}

function spaceBetween(blankLine: string, above?: Paragraph, below?: Paragraph): string {
  if (above === undefined || below === undefined) return ''
  if (below.first.text === '>') return below.spaces[0] || blankLine
  const spaces = [below.spaces[0], above.spaces[1]]
  const isTight = isHeading(above) || isHeading(below)
  return spaces.find(hasBlankLine) ?? ((isTight && spaces.find(Boolean)) || blankLine)
}

/** A paragraph is moved or split off if its side took most of its lines from elsewhere, or one from text that the other side changed. */
function displacementIn(all: Three<Run>, pairs: Three<readonly number[]>) {
  const counterpart = (side: number, at: number) => all[side]?.[pairs[side]?.[at] as number]
  const takenBy = (side: number, isContested: boolean) =>
    all[0].flatMap(({ text, lines }, at) => {
      if (isContested && counterpart(3 - side, at)?.text === text) return []
      const kept = new Set(counterpart(side, at)?.lines)
      return lines.filter((line) => !kept.has(line))
    })
  const taken = mapThree(all, (_, side) => new Set(takenBy(side, false)))
  const contested = mapThree(all, (_, side) => new Set(takenBy(side, true)))
  return ({ lines }: Paragraph, side: number): boolean =>
    lines.some((line) => contested[side]?.has(line)) ||
    2 * lines.filter((line) => taken[side]?.has(line)).length > lines.length
}

/** Both runs, with each entry once. Null if they fill one entry, which the other rules merge. `isNamed`: its title stands above. */
function combine(one: Run, other: Run, evidence: Evidence, isNamed: boolean): Run | null {
  const { hasNew, isCommon, isInSeries } = evidence
  const [first] = one
  const [rival] = other
  if (first === undefined || rival === undefined) return [...one, ...other]
  const holds = (all: Run, some: Run) =>
    some.some(hasNew) ? textOf(all).includes(textOf(some)) : textOf(all) === textOf(some)
  if (holds(one, other) || holds(other, one)) return holds(one, other) ? one : other
  if (first.text === rival.text && hasNew(first) && (isInSeries(first) || !isCommon(first))) {
    const rest = combine(one.slice(1), other.slice(1), evidence, true)
    return rest && [first, ...rest]
  }
  if (isNamed && !isInSeries(first) && !isInSeries(rival)) return null
  const isPartOf = (whole: Paragraph, part: Paragraph) =>
    !isCommon(part) && part.lines.every((line) => whole.lines.includes(line))
  if (first.lines[0] === rival.lines[0] && !isCommon(first)) return null
  if (isPartOf(first, rival) || isPartOf(rival, first)) return null
  if (one.some(hasNew) && linesOf(one).join() === linesOf(other).join()) return null
  const further = other.filter((each) => !(isInSeries(each) && each.lines[1] && holds(one, [each])))
  // What continues a quote comes first, then other text, and a subsection before the next section.
  const depthOf = (each: Paragraph) => levelOf(each.first) || (each.first.text === '>' ? 8 : 7)
  return depthOf(rival) > depthOf(first) ? [...further, ...one] : [...one, ...further]
}
