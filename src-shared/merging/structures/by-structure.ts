/**
 * Merges tables, lists and `base` fences on their own. In the three texts each is then replaced by the same single line, a placeholder, so that the
 * merge of the rest decides only where it stands.
 */
import { lineBreakOf } from '../../basics/line-break.ts'
import { isAllOnes } from '../../markdown/list-numbers.ts'
import type { Span } from '../../markdown/span.ts'
import { knownListsIn } from '../fixed-numbers.ts'
import { joinConflicts, type MergeConflict, type MergedText } from '../merged-text.ts'
import { type Outline, prefixAt, type Structure } from '../outline.ts'
import { applyReplacements, inOriginals, type Replacement } from '../replacements.ts'
import { mapThree, pickChanged, type Three } from '../three.ts'
import { fenceLengthMax, mergeViewSpec } from '../view-specs/merge-view-spec.ts'
import { counterpartsOf, crossingsIn } from './counterparts.ts'
import { nameOf } from './list-readings.ts'
import { isWrittenAs, type List, listOf } from './list-text.ts'
import { mergeList } from './lists.ts'
import type { LineRange, MergedLines } from './merged-lines.ts'
import { mergeTable } from './tables.ts'

type MergeRest = (texts: Three<string>) => MergedText

interface Merged extends MergedLines {
  readonly versions: Three<Structure>
  readonly placeholder: string
}

/** Of all fences that one merge parses, in UTF-16 units. The others merge by lines. */
export const viewSpecsLengthMax = 3 * fenceLengthMax

export function withViewSpecs(outlines: Three<Outline>, mergeRest: MergeRest): MergedText {
  const texts = mapThree(outlines, ({ text }) => text)
  const all = counterpartsOf(outlines, 'viewSpecs')
  let length = 0
  const merged = all.flatMap((versions, at) => {
    if (!versions.every(({ isRegular }) => isRegular)) return []
    let result = oneSided(versions)
    if (result === null) length += Math.max(...versions.map(({ from, to }) => to - from))
    if (length <= viewSpecsLengthMax)
      result ??= mergeViewSpec(mapThree(versions, ({ lines }) => lines))
    return result === null ? [] : { ...result, versions, placeholder: `| ${nameFor('base', at)} |` }
  })
  return withPlaceholders(texts, merged, mergeRest)
}

export function withTables(outlines: Three<Outline>, mergeRest: MergeRest): MergedText {
  const texts = mapThree(outlines, ({ text }) => text)
  const all = counterpartsOf(outlines, 'tables')
  if (all.length === 0) return mergeRest(texts)
  const crossings = crossingsIn(texts)
  const merged = all.flatMap((versions, at) => {
    if (crossings(versions).some(({ isContested }) => isContested)) return []
    const lines = mapThree(versions, (each) => each.lines)
    const result = oneSided(versions) ?? mergeTable(lines)
    return result === null
      ? []
      : { ...result, versions, placeholder: `| ${nameFor('table', at)} |` }
  })
  return withPlaceholders(texts, merged, mergeRest)
}

/** A flat list without equal items is left to the merge of lines, which also follows items that are split or joined. */
export function withLists(outlines: Three<Outline>, mergeRest: MergeRest): MergedText {
  const texts = mapThree(outlines, ({ text }) => text)
  const all = counterpartsOf(outlines, 'lists')
  if (all.length === 0) return mergeRest(texts)
  const crossings = crossingsIn(texts)
  // A tree is written with new numbers.
  const fixed = mapThree(knownListsIn(texts), (known) =>
    known.flatMap(({ isFixed, items }) => (isFixed && !isAllOnes(items) ? items[0].from : [])),
  )
  const hasFixed = ({ from, to }: Span, side: number): boolean =>
    fixed[side]?.some((at) => from <= at && at < to) === true
  const readable = all.flatMap((versions, at) => {
    if (versions.some(hasFixed)) return []
    const lists = mapThree(versions, ({ lines, items }) => listOf(lines, items))
    const isReadable = versions.every(
      ({ isRegular, lines }, side) => isRegular && isWrittenAs(lists[side] as List, lines),
    )
    const isRelated = crossings(versions).length > 0
    return isReadable ? { versions, lists, isRelated, placeholder: `- ${nameFor('list', at)}` } : []
  })
  const single = readable
    .filter(({ lists, isRelated }) => !isRelated && lists.some(isTree))
    .map((each) => ({
      ...each,
      ...(oneSided(each.versions) ?? mergeList(each.lists) ?? bothOf(each.versions)),
    }))
  const related = readable.filter(({ isRelated }) => isRelated)
  const together = mapThree(texts, (_, side) => ({
    lines: related.flatMap(({ versions }) => versions[side].lines),
  }))
  const areClosed =
    related.some(({ lists }) => lists.some(isTree)) && crossings(together).length === 0
  const results =
    (areClosed ? mergeRelatedLists(related.map(({ versions }) => versions)) : null) ?? []
  const joint = results.map((result, at) => ({
    ...(related[at] as (typeof related)[number]),
    ...result,
  }))
  return withPlaceholders(texts, [...single, ...joint], mergeRest)
}

function isTree([, ...items]: List): boolean {
  return items.some(({ parent }) => parent > 0) || new Set(items.map(nameOf)).size < items.length
}

function bothOf([, committed, ours]: Three<Structure>): MergedLines {
  return { lines: [...committed.lines, '', ...ours.lines], conflicts: [], isAmbiguous: true }
}

/** One word, and a long one: the merge of lines takes the shorter of two parts for the one that moved. */
function nameFor(kind: string, at: number): string {
  return `${kind}${at}${'placeholder'.repeat(8)}`
}

function oneSided(versions: Three<Structure>): MergedLines | null {
  const contents = mapThree(versions, ({ lines }) => lines.join('\n'))
  return new Set(contents).size < 3
    ? { lines: pickChanged(contents).split('\n'), conflicts: [] }
    : null
}

function withPlaceholders(
  texts: Three<string>,
  all: readonly Merged[],
  mergeRest: MergeRest,
): MergedText {
  if (all.length === 0) return mergeRest(texts)
  const short = mapThree(texts, (text, side) =>
    applyReplacements(
      text,
      all.map(({ versions, placeholder }) => ({ ...versions[side], text: placeholder })),
    ),
  )
  const rest = mergeRest(mapThree(short, ({ text }) => text))
  const lineEnd = pickChanged(mapThree(texts, lineBreakOf))
  const placed = all.map((each) => replacementIn(rest.text, each, lineEnd))
  if (!placed.every((each) => each !== null)) return mergeRest(texts)
  const whole = applyReplacements(rest.text, placed)
  const outer = rest.conflicts.map((each) => ({
    ...inOriginals(each, short),
    merged: whole.forwards(each.merged),
  }))
  const inner = placed.flatMap((each) => conflictsOf(each, whole.forwards(each).from))
  return { text: whole.text, conflicts: joinConflicts(outer, inner) }
}

interface MergedReplacement extends Merged, Replacement {
  /** Of each line in `text`. */
  readonly spans: readonly Span[]
}

/** Null unless the placeholder stands once, at the end of a line. */
function replacementIn(text: string, merged: Merged, lineEnd: string): MergedReplacement | null {
  const from = text.indexOf(merged.placeholder)
  const to = from + merged.placeholder.length
  if (from < 0 || text.includes(merged.placeholder, to) || /[^\r\n]/.test(text.charAt(to)))
    return null
  const prefix = prefixAt(text, from)
  let written = ''
  const spans = merged.lines.map((line, at) => {
    if (at > 0) written += lineEnd + (line === '' ? prefix.trimEnd() : prefix)
    written += line
    return { from: written.length - line.length, to: written.length }
  })
  return { ...merged, from, to, text: written, spans }
}

function conflictsOf(placed: MergedReplacement, start: number): readonly MergeConflict[] {
  const { versions, lines } = placed
  const sides = mapThree(versions, (each): LineRange => [0, each.lines.length])
  const conflicts = placed.isAmbiguous
    ? [{ sides, merged: [0, lines.length] as const }]
    : placed.conflicts
  return conflicts.map(({ sides, merged }) => {
    const [base, committed, ours] = mapThree(versions, (each, side) => spanOf(each, sides[side], 0))
    return { base, committed, ours, merged: spanOf(placed, merged, start) }
  })
}

/** Without the first line's indentation, so that one side's item can replace the merged one at any depth. */
function spanOf(
  { lines, spans }: Pick<Structure, 'lines' | 'spans'>,
  [from, to]: LineRange,
  start: number,
): Span {
  const first = start + (spans[from]?.from ?? 0) + (lines[from]?.search(/\S|$/) ?? 0)
  return { from: first, to: to > from ? start + (spans[to - 1] as Span).to : first }
}

const headOf = (at: number) => `- ${at}\ufdd1`

/**
 * Merges the lists between which a side moved items as one tree, in which each list stands under an item of its own.
 * In the order of `all`. Null if an item has a conflict, or a list is left without items.
 */
function mergeRelatedLists(all: readonly Three<Structure>[]): readonly MergedLines[] | null {
  const trees = mapThree([0, 1, 2] as const, (side) => {
    const lines: string[] = []
    const starts = all.flatMap(({ [side]: list }, at) => {
      const head = lines.push(headOf(at)) - 1
      for (const line of list.lines) lines.push(line === '' ? '' : `  ${line}`)
      const items = list.items.map(({ line, depth }) => ({
        line: head + 1 + line,
        depth: depth + 1,
      }))
      return [{ line: head, depth: 0 }, ...items]
    })
    return listOf(lines, starts)
  })
  const merged = mergeList(trees)
  if (merged === null || merged.conflicts.length > 0) return null
  const heads = all.map((_, at) => merged.lines.indexOf(headOf(at)))
  const lists = heads.map((head, at) => merged.lines.slice(head + 1, heads[at + 1]))
  if (heads.includes(-1) || lists.some(({ length }) => length === 0)) return null
  const isAmbiguous = merged.isAmbiguous === true
  return lists.map((lines) => ({
    lines: lines.map((line) => line.slice(2)),
    conflicts: [],
    isAmbiguous,
  }))
}
