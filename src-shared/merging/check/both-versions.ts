/** Replaces the faulty blocks of a merged text by both sides' versions of them, and lists each such place as a conflict. */
import { lineBreakOf } from '../../basics/line-break.ts'
import type { Span } from '../../markdown/span.ts'
import { likeness } from '../likeness.ts'
import {
  type MergeConflict,
  type MergedText,
  overlap,
  shiftConflict,
  spanOver,
} from '../merged-text.ts'
import type { Outline } from '../outline.ts'
import { ascending } from '../structures/order.ts'
import { pairsOf } from '../structures/pairing.ts'
import { mapThree, type Three } from '../three.ts'
import { lowerCaseWordsIn } from '../tokens.ts'

/** A sound block of the merged text that both sides have too: its position there, and in each version. */
interface Anchor {
  readonly at: number
  readonly positions: Three<number | undefined>
}

const textsOf = ({ text, blocks }: Outline) => blocks.map(({ from, to }) => text.slice(from, to))

export function withBothVersions(
  merged: Outline,
  conflicts: readonly MergeConflict[],
  versions: Three<Outline>,
  faults: readonly Span[],
): MergedText {
  const isFaulty = merged.blocks.map((block) => faults.some((fault) => overlap(fault, block)))
  const anchors = anchorsOf(merged, versions, isFaulty)
  // The stretches between two anchors, by the positions of those in `anchors`.
  const stretches: [number, number][] = []
  for (let at = 1; at < anchors.length; at++) {
    const isTaken = at <= (stretches.at(-1)?.[1] ?? 0)
    if (
      isTaken ||
      !isFaulty.slice((anchors[at - 1] as Anchor).at + 1, anchors[at]?.at).includes(true)
    )
      continue
    let from = at - 1
    let to = at
    const isWhole = () => from === 0 && to === anchors.length - 1
    for (
      let step = 1;
      !isWhole() && losesText(merged, versions, anchors[from] as Anchor, anchors[to] as Anchor);
      step *= 2
    ) {
      from = Math.max(0, from - step)
      to = Math.min(anchors.length - 1, to + step)
    }
    while ((stretches.at(-1)?.[1] ?? 0) > from) from = Math.min(from, stretches.pop()?.[0] ?? from)
    stretches.push([from, to])
  }
  return stretches.reduceRight<MergedText>(
    (result, [from, to]) =>
      replaceWithBoth(result, merged, versions, anchors[from] as Anchor, anchors[to] as Anchor),
    { text: merged.text, conflicts },
  )
}

/** In the order of all texts. The first stands before the text and the last behind it. */
function anchorsOf(
  merged: Outline,
  versions: Three<Outline>,
  isFaulty: readonly boolean[],
): readonly Anchor[] {
  const texts = textsOf(merged)
  const words = texts.map(lowerCaseWordsIn)
  const pairs = mapThree(versions, (version) => {
    const others = textsOf(version)
    const otherWords = others.map(lowerCaseWordsIn)
    return pairsOf(texts, others, (at, other) =>
      texts[at] === others[other] ? 2 : likeness(words[at] ?? [], otherWords[other] ?? []),
    )
  })
  let found = texts.flatMap((_, at) =>
    isFaulty[at] ? [] : { at, positions: mapThree(pairs, (each) => each.get(at)) },
  )
  for (const side of [1, 2] as const) {
    const inOrder = ascending(found.flatMap(({ positions }) => positions[side] ?? []))
    found = found.filter(({ positions }) => inOrder.has(positions[side] ?? -1))
  }
  const end = { at: texts.length, positions: mapThree(versions, ({ blocks }) => blocks.length) }
  return [{ at: -1, positions: [-1, -1, -1] }, ...found, end]
}

function blocksBetween(
  versions: Three<Outline>,
  first: Anchor,
  last: Anchor,
): Three<readonly Span[]> {
  return mapThree(versions, ({ blocks }, side) => {
    const from = first.positions[side]
    const to = last.positions[side]
    return from === undefined || to === undefined ? [] : blocks.slice(from + 1, to)
  })
}

const slice = (text: string, { from, to }: Span) => text.slice(from, to)

/** Whether the stretch holds something that came from elsewhere, because a side moved it here. */
function losesText(
  merged: Outline,
  versions: Three<Outline>,
  first: Anchor,
  last: Anchor,
): boolean {
  const [, ...sides] = mapThree(blocksBetween(versions, first, last), (blocks, side) =>
    slice(versions[side].text, spanOver(blocks)),
  )
  const linesOf = (texts: readonly string[]) =>
    new Set(texts.flatMap((text) => text.split('\n').map((line) => line.trim())))
  const kept = linesOf(sides)
  const all = linesOf([versions[1].text, versions[2].text])
  const words = new Set(sides.flatMap(lowerCaseWordsIn))
  const stretch = slice(merged.text, spanOver(merged.blocks.slice(first.at + 1, last.at)))
  return [...linesOf([stretch])].some(
    (line) =>
      line !== '' &&
      !kept.has(line) &&
      (all.has(line) || lowerCaseWordsIn(line).some((word) => !words.has(word))),
  )
}

/** Blocks that begin or end both versions alike stand once. */
function replaceWithBoth(
  result: MergedText,
  merged: Outline,
  versions: Three<Outline>,
  first: Anchor,
  last: Anchor,
): MergedText {
  const [base, there, here] = blocksBetween(versions, first, last)
  const [, committed, ours] = mapThree(versions, ({ text }) => text)
  const isSame = (at: number) =>
    slice(committed, there.at(at) as Span) === slice(ours, here.at(at) as Span)
  const shorter = Math.min(there.length, here.length)
  let start = 0
  let end = 0
  while (start < shorter && isSame(start)) start++
  while (start + end < shorter && isSame(-1 - end)) end++
  const [one, other] = [there, here].map((blocks) =>
    spanOver(blocks.slice(start, blocks.length - end)),
  ) as [Span, Span]
  const blank = lineBreakOf(merged.text).repeat(2)
  const joinBlocks = (...parts: readonly string[]) =>
    parts.filter((part) => part !== '').join(blank)
  const before = slice(committed, spanOver(there.slice(0, start)))
  const both = joinBlocks(slice(committed, one), slice(ours, other))
  const put = joinBlocks(before, both, slice(committed, spanOver(there.slice(there.length - end))))
  const old = spanOver(merged.blocks.slice(first.at + 1, last.at))
  const growth = put.length - (old.to - old.from)
  const to = old.from + joinBlocks(before, both).length
  const conflict = {
    base: spanOver(base),
    committed: one,
    ours: other,
    merged: { from: to - both.length, to },
  }
  const later = result.conflicts.filter((each) => each.merged.from >= old.to)
  return {
    text: result.text.slice(0, old.from) + put + result.text.slice(old.to),
    conflicts: [
      ...result.conflicts.filter((each) => each.merged.to <= old.from),
      ...(both === '' ? [] : [conflict]),
      ...later.map((each) => shiftConflict(each, [0, 0, 0], growth)),
    ],
  }
}
