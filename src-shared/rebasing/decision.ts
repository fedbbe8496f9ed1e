/** [D11] The one decision whether two concurrent changes are mapped by characters, or merged. A kind of text is one row. */

import type { DataKind } from '../basics/data-kind.ts'
import { drawingStartLengthMax, isDrawing, layoutOf } from '../drawings/layout.ts'
import type { Edit } from '../markdown/edits.ts'
import { frontMatterLengthMax, frontMatterOf } from '../markdown/front-matter.ts'
import type { Span } from '../markdown/span.ts'
import { editsExtraction } from '../merging/check/extractions.ts'
import { lineStart, outlineOf, type Structure } from '../merging/outline.ts'
import { stateOf } from '../merging/repeating/line-state.ts'
import { occurrencesIn } from '../merging/repeating/occurrences.ts'
import { wordsIn } from '../merging/tokens.ts'
import { fenceLengthMax } from '../merging/view-specs/merge-view-spec.ts'
import { parseYaml } from '../merging/view-specs/yaml-parts.ts'
import { type Changes, splice } from '../notes/replicated/splice.ts'
import { mayRepeat } from '../tasks/fields.ts'
import {
  editsOf,
  interleave,
  mixEdits,
  overlaps,
  type Sliceable,
  type TwoChanges,
} from './edit-pairs.ts'
import { editsTakenLine, mayTakeLines } from './taken-lines.ts'

/**
 * How a change was made. `typing`: by somebody who sees the result at once. `changes`: a program has named the positions. `text`: it
 * has sent a whole text, and the positions come from a diff.
 */
export type EditMethod = 'typing' | 'changes' | 'text'

/** Our change, and the text that it was made for. */
interface OwnChange {
  readonly text: Sliceable
  readonly kind: DataKind | null
  readonly ours: Changes
  readonly method: EditMethod
}

export type Concurrent = OwnChange & TwoChanges

type Texted = TwoChanges & { readonly text: string }

interface Row {
  /** A cheap first test. `near` is the text around our change. */
  mayApply(change: OwnChange, near: string, theirs: Changes): boolean
  /** Whether mapping by characters would give something that neither side wrote. */
  isGarbled(changes: Texted): boolean
}

const fenceOpening = /(?:```|~~~)[ \t]*base\s/gi

const kindsOfText: Readonly<Record<string, Row>> = {
  'a canvas or a base': {
    mayApply: ({ kind }) => Boolean(kind),
    isGarbled: () => true,
  },
  'the scene of a drawing': {
    mayApply: ({ text }) => hasScene(text),
    isGarbled: sharesScene,
  },
  'a repeating task': {
    mayApply: (_, near) => mayRepeat(near),
    isGarbled: sharesRepeatingTask,
  },
  'a `base` fence': {
    mayApply: (_, near) => near.search(fenceOpening) >= 0,
    isGarbled: garblesFence,
  },
  'front matter': {
    mayApply: ({ text, ours }) => touches(ours, frontMatterSpan(text)),
    isGarbled: garblesFrontMatter,
  },
  'a line that is deleted or moved': {
    mayApply: ({ text, ours }, _, theirs) => mayTakeLines(text, ours) || mayTakeLines(text, theirs),
    isGarbled: ({ text, ours, theirs }) =>
      editsTakenLine(text, ours, theirs) || editsTakenLine(text, theirs, ours),
  },
  'a passage that is extracted': {
    mayApply: ({ ours }, _, theirs) => mayExtract(ours) || mayExtract(theirs),
    isGarbled: ({ text, ours, theirs }) =>
      editsExtraction([text, splice(text, ours), splice(text, theirs)]),
  },
  'words that a program replaces': {
    mayApply: ({ method, ours }) => method !== 'typing' && editsOf(ours).some(isReplacement),
    isGarbled: replacesSameWords,
  },
  'words in a whole text': {
    mayApply: ({ method }) => method === 'text',
    isGarbled: (changes) =>
      writesInRemoved(changes) || mixesWords(changes) || addsSameLine(changes),
  },
}

export function needsMerge(changes: Concurrent): boolean {
  const rows = rowsFor(changes, changes.theirs)
  if (rows.length === 0) return false
  const texted = { ...changes, text: wholeOf(changes.text) }
  return rows.some((row) => row.isGarbled(texted))
}

/** If not, `needsMerge` is false for the other side's changes taken together, and does not read the whole text. */
export function mayNeedMerge(change: OwnChange, theirs: readonly Changes[]): boolean {
  const removesText = (changes: Changes) => editsOf(changes).some(({ from, to }) => from < to)
  return theirs.some(removesText) || rowsFor(change, []).length > 0
}

function rowsFor(change: OwnChange, theirs: Changes): readonly Row[] {
  const { text, ours } = change
  const keptLength = (section: Changes[number] = 0) => (typeof section === 'number' ? section : 0)
  const from = Math.max(0, keptLength(ours[0]) - fenceLengthMax)
  const to = Math.min(text.length, text.length - keptLength(ours.at(-1)) + fenceLengthMax)
  const near = text.slice(from, to)
  return Object.values(kindsOfText).filter((row) => row.mayApply(change, near, theirs))
}

/**
 * Whether the change may put a link in the place of a passage [M8]. A diff may keep the brackets of a link that the passage had, and
 * delete the words beside it. False for a key, and for links that are only respelled.
 */
function mayExtract(changes: Changes): boolean {
  const edits = editsOf(changes)
  if (edits.every(({ from, to }) => from === to)) return false
  const deletesWords = ({ from, to, insert }: Edit) => insert === '' && to - from > 1
  return (
    edits.some(({ insert }) => insert.includes('[[')) ||
    (edits.some(isReplacement) && edits.some(deletesWords))
  )
}

export function wholeOf(text: Sliceable): string {
  return text.slice(0, text.length)
}

export function hasScene(text: Sliceable): boolean {
  return isDrawing(text.slice(0, Math.min(text.length, drawingStartLengthMax)))
}

function touches(changes: Changes, { from, to }: Span): boolean {
  return editsOf(changes).some((edit) => edit.from <= to && edit.to >= from)
}

/** One change reaches into the scene, and the other into the scene or the sections. */
function sharesScene({ text, ours, theirs }: Texted): boolean {
  const { sections, scene } = layoutOf(text)
  const data = { from: sections.from, to: scene.to }
  return (
    (touches(ours, scene) && touches(theirs, data)) ||
    (touches(ours, data) && touches(theirs, scene))
  )
}

/** Both changes reach or add a repeating task's line, and one does more than reword it. Two times would mix to `1514:30`. */
function sharesRepeatingTask({ text, ours, theirs }: Texted): boolean {
  const reachesRule = ({ from, to, insert }: Edit) =>
    mayRepeat(insert) ||
    mayRepeat(text.slice(lineStart(text, from), text.indexOf('\n', to) + 1 || text.length))
  const sides = [ours, theirs]
  if (!sides.every((side) => editsOf(side).some(reachesRule))) return false
  const statesIn = (whole: string) =>
    JSON.stringify(occurrencesIn(whole).map((line) => [stateOf(line.text), line.time]))
  const before = statesIn(text)
  return sides.some((side) => statesIn(splice(text, side)) !== before)
}

/** Whether a `base` fence is short enough, and valid enough, to merge by key. */
export function mergesByKey({ from, to, lines }: Structure): boolean {
  return to - from <= fenceLengthMax && parseYaml(lines.slice(1, -1)) !== null
}

/** Both changes leave the fence valid, and mapping would mix two new values or break its YAML. */
function garblesFence(changes: Texted): boolean {
  const { text, ours, theirs } = changes
  const isShared = [...text.matchAll(fenceOpening)].some(({ index, 0: mark }) => {
    const fence = { from: index + 1, to: text.indexOf(mark.slice(0, 3), index + 3) }
    return fence.to >= 0 && touches(ours, fence) && touches(theirs, fence)
  })
  if (!isShared) return false
  // A fence elsewhere in the note may have been invalid all along.
  const brokenIn = (whole: string) =>
    outlineOf(whole).viewSpecs.filter((each) => !mergesByKey(each))
  const before = brokenIn(text).filter((each) => !touches(ours, each) && !touches(theirs, each))
  const isValid = (whole: string) => brokenIn(whole).length <= before.length
  if (!isValid(splice(text, ours)) || !isValid(splice(text, theirs))) return false
  return overlaps(changes).length > 0 || !isValid(mixEdits(text, interleave(changes)))
}

/** Without front matter, the place where it would begin. */
function frontMatterSpan(text: Sliceable): Span {
  const start = text.slice(0, Math.min(text.length, 2 * frontMatterLengthMax))
  return { from: 0, to: frontMatterOf(start)?.end ?? 0 }
}

/** Both changes leave valid front matter, and mapping would give two blocks or break its YAML. */
function garblesFrontMatter(changes: Texted): boolean {
  const { text, ours, theirs } = changes
  const span = frontMatterSpan(text)
  const isValid = (whole: string) => {
    const content = frontMatterOf(whole)?.content
    return content !== undefined && parseYaml([whole.slice(content.from, content.to)]) !== null
  }
  if (!touches(theirs, span)) return false
  if (!isValid(splice(text, ours)) || !isValid(splice(text, theirs))) return false
  return span.to === 0 || !isValid(mixEdits(text, interleave(changes)))
}

function isReplacement({ from, to, insert }: Edit): boolean {
  return from < to && insert !== ''
}

/** Mapping applies such a replacement once. */
function areSameReplacement(one: Edit, other: Edit): boolean {
  const isSameRange = one.from === other.from && one.to === other.to
  return isReplacement(one) && isSameRange && one.insert === other.insert
}

/** "Monday" would become "TuesdayFriday". */
function replacesSameWords(changes: Texted): boolean {
  return overlaps(changes).some(
    ({ ours, theirs }) =>
      isReplacement(ours) && isReplacement(theirs) && !areSameReplacement(ours, theirs),
  )
}

/** A word that we add to a removed sentence would join the next one. */
function writesInRemoved(changes: Texted): boolean {
  return overlaps(changes).some(
    ({ ours, theirs }) => ours.insert !== '' && (theirs.from < ours.from || theirs.to > ours.to),
  )
}

/** Two mirrors may take in one save at the same moment, and mapping would add its words twice. */
function addsSameLine({ ours, theirs }: Texted): boolean {
  const linesOf = (changes: Changes) =>
    editsOf(changes).flatMap(({ insert }) => insert.split('\n').map((line) => line.trim()))
  const added = new Set(linesOf(ours))
  return linesOf(theirs).some((line) => line !== '' && added.has(line))
}

/** The changes meet in a word, and mapping would not give the words that both wrote: "50" and "15", made of "5", would become "150". */
function mixesWords(changes: Texted): boolean {
  const { text, ours, theirs } = changes
  const edits = interleave(changes)
  const meetInWord = edits.some((one, at) => {
    const next = edits[at + 1]
    if (next === undefined || next.side === one.side || areSameReplacement(one, next)) return false
    return !/\s/.test(text.slice(one.to, next.from))
  })
  if (!meetInWord) return false
  const sortedWords = (...texts: string[]) => texts.flatMap(wordsIn).sort().join(' ')
  const written = sortedWords(splice(text, ours), splice(text, theirs))
  return sortedWords(text, mixEdits(text, edits)) !== written
}
