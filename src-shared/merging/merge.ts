/**
 * Three-way merge of a note's text. The rules are in README.md.
 *
 * A step like `withTables(texts, next)` merges its share and leaves the rest to `next`. A `with…Listed` check only adds conflicts.
 */

import { memoize } from '../basics/collections.ts'
import type { DataKind } from '../basics/data-kind.ts'
import { canvasLengthMax } from '../canvas/canvas.ts'
import { isDrawing } from '../drawings/layout.ts'
import { withBothVersions } from './check/both-versions.ts'
import { comparedSegments } from './check/compared.ts'
import { withCopiesListed } from './check/copies.ts'
import { withDoublesListed } from './check/doubles.ts'
import { withExtractionsListed } from './check/extractions.ts'
import { faultsIn } from './check/faults.ts'
import { withLossesListed } from './check/losses.ts'
import { withDisorderListed } from './check/order.ts'
import { withOutdatedListed } from './check/outdated.ts'
import { withRewrittenListed } from './check/rewritten.ts'
import { mergeData } from './data-notes/merge-data.ts'
import { isReadableData } from './data-notes/readable.ts'
import { mergeDrawing } from './drawings/merge-drawing.ts'
import { withHalfTyped } from './half-typed.ts'
import { mergeLines } from './merge-lines.ts'
import type { MergedText } from './merged-text.ts'
import { withNewEntries } from './new-entries.ts'
import { type Outline, outlineOf } from './outline.ts'
import { mergePlain } from './plain/merge-plain.ts'
import { withProperties } from './properties.ts'
import { withRepeatingTasks } from './repeating/merge-repeating.ts'
import { withLists, withTables, withViewSpecs } from './structures/by-structure.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from './three.ts'

type GetOutline = (text: string) => Outline

/**
 * Merges by words and whole segments, never by letters. `committed` is the text that the group of synced devices has, and comes
 * first where both versions are kept; `ours` is this device's text, and counts as the later one.
 *
 * Pure and total: it never throws, and every word of the result comes from an input. If one side equals `base`, the result is the
 * other side, unless that is an unreadable canvas or `.base` file.
 *
 * @param kind Null: the texts are Markdown.
 */
export function merge(
  base: string,
  committed: string,
  ours: string,
  kind: DataKind | null,
): MergedText {
  const texts = [base, committed, ours] as const
  if (kind) return mergeData(kind, texts, mergeMarkdown)
  const isByElement = areAllDifferent(texts) && (isDrawing(committed) || isDrawing(ours))
  return isByElement ? mergeDrawing(texts, mergeMarkdown) : mergeMarkdown(texts)
}

/** For a canvas that is an attachment. Null: one of the texts is no canvas, or the result would be too long. */
export function mergeCanvas(base: string, theirs: string, ours: string): string | null {
  if (![base, theirs, ours].every((each) => isReadableData('canvas', each))) return null
  const { text } = merge(base, theirs, ours, 'canvas')
  return text.length > canvasLengthMax ? null : text
}

function mergeMarkdown(texts: Three<string>): MergedText {
  if (!areAllDifferent(texts)) return { text: pickChanged(texts), conflicts: [] }
  const merged = withLossesListed(texts, withRepeatingTasks(texts, mergeSettled))
  return withExtractionsListed(texts, merged)
}

/** The repeating tasks are merged by now, which may have made two of the texts equal. */
function mergeSettled(texts: Three<string>): MergedText {
  if (!areAllDifferent(texts)) return { text: pickChanged(texts), conflicts: [] }
  return withProperties(texts, (bodies) => withHalfTyped(bodies, mergeBody))
}

function mergeBody(texts: Three<string>): MergedText {
  if (!areAllDifferent(texts)) return { text: pickChanged(texts), conflicts: [] }
  const outline = memoize(outlineOf)
  const versions = mapThree(texts, outline)
  const merged =
    mergePlainAndCheck(versions, outline) ??
    withNewEntries(versions, (rest) => mergeEdits(rest, outline)) ??
    mergeEdits(texts, outline)
  return withCopiesListed(versions, outline(merged.text), merged)
}

function mergeEdits(texts: Three<string>, outline: GetOutline): MergedText {
  if (!areAllDifferent(texts)) return { text: pickChanged(texts), conflicts: [] }
  const versions = mapThree(texts, outline)
  const plain = mergePlainAndCheck(versions, outline)
  if (plain !== null) return plain
  const { text, conflicts } = mergeChecked(versions, outline)
  const segments = comparedSegments(outline(text), versions)
  const checks = [withDoublesListed, withOutdatedListed, withRewrittenListed, withDisorderListed]
  return { text, conflicts: checks.reduce((listed, check) => check(segments, listed), conflicts) }
}

/** A plain merge takes whole lines from changes that lie apart. It cannot double or reorder any, so only its structure is checked. */
function mergePlainAndCheck(versions: Three<Outline>, outline: GetOutline): MergedText | null {
  const text = mergePlain(versions)
  if (text === null || faultsIn(outline(text), versions).length > 0) return null
  return { text, conflicts: [] }
}

/** A fault is a broken table or fence, or a cell or item in a place where neither side put it. */
function mergeChecked(versions: Three<Outline>, outline: GetOutline): MergedText {
  // Once tables, lists and views are merged, the remaining changes may lie apart.
  const byLines = (rest: Three<string>) => {
    const isReduced = rest[0] !== versions[0].text && areAllDifferent(rest)
    return (
      (isReduced ? mergePlainAndCheck(mapThree(rest, outline), outline) : null) ?? mergeLines(rest)
    )
  }
  const byLists = (rest: Three<string>) => withLists(mapThree(rest, outline), byLines)
  const byTables = (rest: Three<string>) => withTables(mapThree(rest, outline), byLists)
  const mergeAndCheck = (sides: Three<Outline>) => {
    const merged = withViewSpecs(sides, byTables)
    return { merged, faults: faultsIn(outline(merged.text), sides) }
  }
  const { merged, faults } = mergeAndCheck(versions)
  if (faults.length === 0) return merged
  // Often the fault lies only in which side's addition comes first at one place.
  const swapped = mergeAndCheck([versions[0], versions[2], versions[1]])
  if (swapped.faults.length > 0)
    return withBothVersions(outline(merged.text), merged.conflicts, versions, faults)
  const { text, conflicts } = swapped.merged
  return {
    text,
    conflicts: conflicts.map((each) => ({ ...each, committed: each.ours, ours: each.committed })),
  }
}
