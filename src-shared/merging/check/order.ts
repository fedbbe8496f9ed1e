/**
 * Lists a conflict where the merged text has an order that follows from neither side [M4]. Segments are known here by their text
 * alone, so only those that no text repeats are checked.
 */
import { firstWhere, pushTo } from '../../basics/collections.ts'
import { joinConflicts, type MergeConflict, spanOver } from '../merged-text.ts'
import { type Segment, unnumberedText } from '../segments.ts'
import { findMoved, markUncrossed } from '../structures/order.ts'
import { bothSides, otherSide, type Side } from '../three.ts'
import { outside, type Segments } from './compared.ts'

type TextName = keyof Segments

/** A segment's index in each text; -1 if the text lacks it. */
export type Positions = Record<TextName, number>

interface Line extends Positions {
  readonly isHeading: boolean
}

type Lines = Readonly<Record<TextName, readonly Line[]>>

/** New lines that follow each other on one side. */
interface Run {
  readonly side: Side
  readonly lines: readonly Line[]
  /** The base's lines that the side no longer has at this place. */
  readonly replaced: readonly Line[]
}

const textNames = ['base', 'committed', 'ours', 'merged'] as const

/** An anchor is a line that all four texts have. */
const isAnchor = (line: Line) => textNames.every((name) => line[name] >= 0)

function mapTexts<T>(make: (name: TextName) => T): Record<TextName, T> {
  return {
    base: make('base'),
    committed: make('committed'),
    ours: make('ours'),
    merged: make('merged'),
  }
}

export function withDisorderListed(
  segments: Segments,
  listed: readonly MergeConflict[],
): readonly MergeConflict[] {
  const lines = uniqueLines(segments, listed)
  const anchors = mapTexts((name) => lines[name].filter(isAnchor))
  const moved = new Set(bothSides.flatMap((side) => [...findMoved(lines.base, lines[side])]))
  const runs = bothSides.flatMap((side) => runsOf(lines, side))
  const inOtherSection = new Set(bothSides.flatMap((side) => underOtherHeading(lines, side)))
  const misplaced = [
    ...outOfOrder(anchors.base.filter((line) => !moved.has(line))),
    ...runs.flatMap((run) => findStrayed(run, anchors, inOtherSection)),
    ...findSwapped(runs, lines, anchors),
  ]
  return withSegmentsListed(segments, listed, misplaced)
}

/** For the other checks: lists the passage that holds each of these groups of segments. */
export function withSegmentsListed(
  segments: Segments,
  listed: readonly MergeConflict[],
  faulty: readonly Partial<Positions>[],
): readonly MergeConflict[] {
  if (faulty.length === 0) return listed
  const lines = uniqueLines(segments, listed)
  const anchors = mapTexts((name) => lines[name].filter(isAnchor))
  return joinConflicts(conflictsAround(faulty, segments, anchors), listed)
}

/** In the order of each text. What stands in a listed conflict counts as missing from the merged text. */
function uniqueLines(segments: Segments, listed: readonly MergeConflict[]): Lines {
  const spans = listed.map(({ merged }) => merged)
  const unlisted = new Set(outside(segments.merged, spans))
  const byText = new Map<string, Line>()
  const repeated = new Set<Line>()
  const all = mapTexts((name) =>
    segments[name].map((segment, at) => {
      const text = unnumberedText(segment).trim().replace(/\[x\]/i, '[ ]')
      const line = byText.get(text) ?? {
        base: -1,
        committed: -1,
        ours: -1,
        merged: -1,
        isHeading: segment.form === 'heading',
      }
      byText.set(text, line)
      if (line[name] >= 0) repeated.add(line)
      line[name] = at
      return line
    }),
  )
  for (const line of all.merged) {
    if (!unlisted.has(segments.merged[line.merged] as Segment)) line.merged = -1
  }
  return mapTexts((name) => all[name].filter((line) => line[name] >= 0 && !repeated.has(line)))
}

/** Without the lines that both sides added, which may stand where either put them. */
function runsOf(lines: Lines, side: Side): readonly Run[] {
  const byPredecessor = (name: TextName, lacking: TextName) => {
    const groups = new Map<Line | undefined, Line[]>()
    let last: Line | undefined
    for (const line of lines[name]) {
      if (line[lacking] >= 0) last = line
      else pushTo(groups, last, line)
    }
    return groups
  }
  const removed = byPredecessor('base', side)
  return [...byPredecessor(side, 'base')].map(([last, added]) => ({
    side,
    lines: added.filter((line) => line.merged >= 0 && line[otherSide(side)] < 0),
    replaced: removed.get(last) ?? [],
  }))
}

/** Those of `lines` that have changed places in the merged text. */
function outOfOrder(lines: readonly Line[]): readonly Line[] {
  const isInPlace = markUncrossed(lines.map(({ merged }) => merged))
  return lines.filter((_, at) => !isInPlace[at])
}

/** The nearest anchors; undefined at the start and the end of the text. */
function neighborsOf(line: Line, name: TextName, anchors: Lines) {
  const at = firstWhere(anchors[name], (anchor) => anchor[name] > line[name])
  return { above: anchors[name][at - 1], below: anchors[name][at] }
}

/** The side's new lines that have another of its headings above them in the merged text. */
function underOtherHeading(lines: Lines, side: Side): readonly Line[] {
  const isShared = (line: Line) => line[side] >= 0 && line.merged >= 0
  const headings = mapTexts((name) =>
    lines[name].filter((line) => line.isHeading && isShared(line)),
  )
  const headingOf = (line: Line, name: TextName) => neighborsOf(line, name, headings).above
  return lines[side].filter(
    (line) =>
      line.base < 0 && isShared(line) && headingOf(line, side) !== headingOf(line, 'merged'),
  )
}

/** The lines that lost both neighbors. A reworded line may also stand where the other side moved its original. */
function findStrayed(
  { side, lines, replaced }: Run,
  anchors: Lines,
  inOtherSection: ReadonlySet<Line>,
): readonly Line[] {
  const other = otherSide(side)
  const places = [
    ...lines.slice(0, 1).map((line) => neighborsOf(line, side, anchors)),
    ...replaced.flatMap((line) => (line[other] < 0 ? [] : neighborsOf(line, other, anchors))),
  ]
  const aboves = new Set(places.map(({ above }) => above))
  const belows = new Set(places.map(({ below }) => below))
  return lines.filter((line) => {
    const { above, below } = neighborsOf(line, 'merged', anchors)
    // The next heading, or the end of the text, does not hold a line whose section has left.
    const isLeftBehind = inOtherSection.has(line) && (below?.isHeading ?? true)
    return !aboves.has(above) && (!belows.has(below) || isLeftBehind)
  })
}

/** Between two anchors, reworded lines keep the order that their originals have in the base and on the other side. */
function findSwapped(runs: readonly Run[], lines: Lines, anchors: Lines): readonly Line[] {
  const findKeptInPlace = (side: Side) => {
    const kept = lines[side].filter(({ base }) => base >= 0)
    const isInPlace = markUncrossed(kept.map(({ base }) => base))
    return kept.filter((_, at) => isInPlace[at])
  }
  const unmoved = new Set([...findKeptInPlace('committed'), ...findKeptInPlace('ours')])
  const reworded = runs
    .filter(({ replaced }) => replaced.length > 0 && replaced.every((line) => unmoved.has(line)))
    .sort((a, b) => (a.replaced[0] as Line).base - (b.replaced[0] as Line).base)
  const byAnchor = new Map<Line | undefined, Line[]>()
  for (const line of reworded.flatMap((run) => run.lines))
    pushTo(byAnchor, neighborsOf(line, 'merged', anchors).above, line)
  return [...byAnchor.values()].flatMap(outOfOrder)
}

/** A conflict spans the same passage in all four texts, so that a review can choose either side's order. */
function conflictsAround(
  faulty: readonly Partial<Positions>[],
  segments: Segments,
  anchors: Lines,
): readonly MergeConflict[] {
  const isInPlace = textNames.map((name) => markUncrossed(anchors.base.map((line) => line[name])))
  const borders = anchors.base.filter((_, at) => isInPlace.every((each) => each[at]))
  const ranges = faulty.map((line) => {
    const positions = textNames.flatMap((name) => {
      const at = line[name] ?? -1
      return at < 0 ? [] : firstWhere(borders, (border) => border[name] > at)
    })
    const from = Math.min(...positions) - 1
    const to = Math.max(...positions)
    // A review needs something in the result to show.
    const isEmpty =
      (borders[from]?.merged ?? -1) + 1 === (borders[to]?.merged ?? segments.merged.length)
    return isEmpty ? { from: Math.max(-1, from - 1), to: to + 1 } : { from, to }
  })
  const joined: typeof ranges = []
  for (const range of ranges.sort((a, b) => a.from - b.from)) {
    const last = joined.at(-1)
    if (last !== undefined && range.from < last.to) last.to = Math.max(last.to, range.to)
    else joined.push(range)
  }
  return joined.map(({ from, to }) =>
    mapTexts((name) =>
      spanOver(segments[name].slice((borders[from]?.[name] ?? -1) + 1, borders[to]?.[name])),
    ),
  )
}
