/**
 * Merges a series of local versions with a remote text, so that each stays a version. Every one is merged from the common base, and its
 * command becomes the difference from the merge before it.
 *
 * [D10] The last text and its conflicts are those of one merge of the last version, however the edit was divided into versions.
 */

import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { ChangeNote } from '../../../src-shared/notes/replicated/command.ts'
import {
  type Changes,
  lengthAfter,
  normalize,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { editsOf } from '../../../src-shared/rebasing/edit-pairs.ts'
import { changedRanges } from './mapping.ts'
import { type MergeRules, mergeEdit } from './merge-edit.ts'
import { boundedDiff } from './queue.ts'
import { restorationOf } from './restorations/records.ts'
import { spliceAll } from './text.ts'

export interface LocalVersion {
  readonly command: ChangeNote
  /** Its change of the version before it, as it was written. The command may hold the result of an earlier merge. */
  readonly written: Changes
}

export interface MergedVersion {
  /** The change from the merge of the version before it, or from the remote text. */
  readonly result: Changes
  /** Our side of each conflict. Null: only the changed lines were merged, so the conflicts are not known. */
  readonly conflicts: readonly string[] | null
  /** Set if this version is a restoration that has changed the base. */
  readonly restored?: { readonly base: string; readonly after: string }
}

/**
 * Merging every version whole takes about a second at this much text, in UTF-16 units. Above it, only the last one and the restorations
 * are merged whole, and the others on the lines that they change.
 */
export const wholeMergesLengthMax = 1_000_000
/** A merge of the shortest text takes as long as this many further units. */
const mergeOverheadLength = 2_000

/** Estimates the work of merging this many versions whole, in UTF-16 units. */
export function mergeWorkOf(count: number, textLength: number): number {
  return count * (textLength + mergeOverheadLength) - mergeOverheadLength
}

/** `start` is the text that the first version was written on. There is at least one version. */
export function mergeVersions(
  start: string,
  versions: readonly LocalVersion[],
  theirs: string,
  rules: MergeRules,
): { readonly text: string; readonly versions: readonly MergedVersion[] } {
  const { kind, restorations = [] } = rules
  const commands = versions.map(({ command }) => command)
  const changes = versions.map(({ written }) => written)
  const ours = spliceAll(start, changes)
  const longest = changes.reduce((most, each) => Math.max(most, lengthAfter(each)), theirs.length)
  const textAfter = (at: number) => spliceAll(start, changes.slice(0, at + 1))
  const last = mergeEdit([start, theirs, ours], rules, { commands, textAfter })
  // Some lines of a canvas, a view spec or a drawing cannot be merged without the rest.
  const isPlain = kind === null && !isDrawing(theirs) && !isDrawing(ours)
  const isByLines = isPlain && mergeWorkOf(versions.length, longest) > wholeMergesLengthMax
  let pair: Pair = { ours: start, merged: theirs, differences: null }
  let base = start
  const merged = versions.map(({ command, written }, at): MergedVersion => {
    const isLast = at === versions.length - 1
    if (isByLines && !isLast && restorationOf(command, restorations) === undefined) {
      const { result, next } = mergeChangedLines(pair, written)
      pair = next
      return { result, conflicts: null }
    }
    const after = splice(pair.ours, written)
    const own = { commands: [command], textAfter: () => after }
    const whole = isLast ? last : mergeEdit([base, theirs, after], rules, own)
    const isRestored = whole.base !== base
    base = whole.base
    const keepsOrder = isLast || kind !== null
    const text = keepsOrder ? whole.text : inLastOrder(whole.text, after, [theirs, ours, last.text])
    const result = boundedDiff(pair.merged, text)
    pair = { ours: after, merged: text, differences: null }
    const conflicts = whole.conflicts.map((each) =>
      whole.texts[2].slice(each.ours.from, each.ours.to),
    )
    return { result, conflicts, ...(isRestored && { restored: { base, after } }) }
  })
  return { text: last.text, versions: merged }
}

/**
 * Two merges may order the same lines differently. The later command would then delete a line and insert it elsewhere, and so
 * undo another device's deletion of it. Returns `merged`, the merge of `version`, in the order of the last merge, if taking the later
 * versions back there gives the same lines.
 */
function inLastOrder(
  merged: string,
  version: string,
  [theirs, lastVersion, lastMerged]: readonly [string, string, string],
): string {
  if (!movesLines(merged, lastMerged)) return merged
  const { text } = merge(lastVersion, lastMerged, version, null)
  const sortLines = (whole: string) => whole.split('\n').sort().join('\n')
  const keepsOrder = [lastMerged, version, theirs].every((each) => !movesLines(each, text))
  return keepsOrder && sortLines(text) === sortLines(merged) ? text : merged
}

function movesLines(before: string, after: string): boolean {
  const commonLines = (text: string, other: string) => {
    const others = new Set(other.split('\n').filter((line) => line.trim() !== ''))
    return [...new Set(text.split('\n'))].filter((line) => others.has(line)).join('\n')
  }
  return commonLines(before, after) !== commonLines(after, before)
}

/** A local version and its merge. */
interface Pair {
  readonly ours: string
  readonly merged: string
  /** The edits that turn `ours` into `merged`, in order. Null: they are yet to be computed. */
  readonly differences: readonly Edit[] | null
}

/** Merges the next version into the pair's merge, on the lines that it changes. The work does not grow with the text. */
function mergeChangedLines(
  { ours, merged, differences: known }: Pair,
  written: Changes,
): { readonly result: Changes; readonly next: Pair } {
  const differences = known ?? editsOf(diff(ours, merged))
  const { from, to } = linesAround(ours, written, differences)
  const above = differences.filter((edit) => edit.to < from)
  const below = differences.filter((edit) => edit.from > to)
  const after = splice(ours, written)
  const growth = after.length - ours.length
  const mergedFrom = from + growthOf(above)
  const mergedRest = ours.length - to + growthOf(below)
  const earlierLines = merged.slice(mergedFrom, merged.length - mergedRest)
  const ourLines = after.slice(from, to + growth)
  const { text: lines } = merge(ours.slice(from, to), earlierLines, ourLines, null)
  const result = normalize([mergedFrom, ...boundedDiff(earlierLines, lines), mergedRest])
  const within = shift(editsOf(diff(ourLines, lines)), from)
  const next = {
    ours: after,
    merged: splice(merged, result),
    differences: [...above, ...within, ...shift(below, growth)],
  }
  return { result, next }
}

/** The whole lines from the first change to the last, extended until none of the `others` touches either end. */
function linesAround(text: string, changes: Changes, others: readonly Span[]): Span {
  const lineStart = (at: number) => (at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1)
  const lineEnd = (at: number) => text.indexOf('\n', at) + 1 || text.length
  const ranges = changedRanges(changes)
  let from = lineStart(ranges[0]?.from ?? 0)
  let to = lineEnd(ranges.at(-1)?.to ?? 0)
  for (const other of others.toReversed()) {
    if (other.from < from && other.to >= from) from = lineStart(other.from)
  }
  for (const other of others) if (other.from <= to && other.to > to) to = lineEnd(other.to)
  return { from, to }
}

/** Whether `other` changes or touches one of the lines from the first that `changes` changes to the last. */
export function sharesLines(text: string, changes: Changes, other: Changes): boolean {
  const { from, to } = linesAround(text, changes, [])
  return changedRanges(other).some((range) => range.from <= to && range.to >= from)
}

function growthOf(edits: readonly Edit[]): number {
  return edits.reduce((sum, { from, to, insert }) => sum + insert.length - (to - from), 0)
}

function shift(edits: readonly Edit[], by: number): readonly Edit[] {
  return edits.map(({ from, to, insert }) => ({ from: from + by, to: to + by, insert }))
}
