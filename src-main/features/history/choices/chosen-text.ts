/**
 * Computes the edit that the user's choices make [H10]. The chosen version stays, and the slots of the others are emptied. What was typed
 * in them since the merge goes over to the chosen version, or else stays where it is.
 */

import { lineEnd } from '../../../../src-shared/basics/line-break.ts'
import { applyEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { changesOf } from '../../../../src-shared/merging/diff.ts'
import { indentOf } from '../../../../src-shared/merging/segments.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { type CountedList, firstNumberAt, renumberLists } from '../list-numbers.ts'
import { composeChanges } from '../replacements.ts'
import { isBlock } from './disputes.ts'
import { completeRow } from './groups.ts'
import { reapplyEdits, separatorAt, withGaps, withNumberOf } from './passage-edits.ts'
import { splitText } from './passages.ts'
import type { CurrentSlot, CurrentVersion, Place } from './places.ts'

/** A version, a text that the user typed, or null to keep what stands there. */
export type Choice = CurrentVersion | string | null

export interface ChosenPlace {
  readonly place: Place
  readonly choice: Choice
}

/** What a choice makes of a place. */
interface Outcome {
  readonly text: string
  /** Where the text belongs. */
  readonly home: Span
  /** What becomes of the other slots that it changes. */
  readonly cleared: readonly Edit[]
}

/** The range that a review shows as the place's current text. */
export function shownRange(place: Place): Span {
  const { from, to } = (place.isInterleaved ? place.slots[0] : undefined) ?? place
  return { from, to }
}

/** What replaces the shown range if the version is chosen. */
export function textIfChosen(text: string, place: Place, version: CurrentVersion): string {
  const outcome = outcomeOfVersion(text, place, version)
  if (place.isInterleaved) return outcome.text
  const now = text.slice(place.from, place.to)
  const within = (position: number) => Math.min(Math.max(0, position - place.from), now.length)
  const edits = editsOf(outcome).map(({ from, to, insert }) => ({
    from: within(from),
    to: within(to),
    insert,
  }))
  const result = applyEdits(now, place.original === undefined ? edits : withGaps(now, edits))
  const first = place.keepsNumbers ? null : firstNumberAt(now, 0)
  return first === null ? result : splice(result, renumberLists(result, [{ at: 0, first }]))
}

/** The change of `text` that the choices make together. It also renumbers their lists. `chosen` is in the order of the text. */
export function changesOfChoices(text: string, chosen: readonly ChosenPlace[]): Changes {
  const block = chosen.find(({ place }) => chosen.some((other) => holds(place, other.place)))
  if (block === undefined) return changesSideBySide(text, chosen)
  // The choices within a block go first. To the block they are later edits, which each of its versions takes over.
  const others = chosen.filter((each) => each !== block)
  const first = changesOfChoices(text, others)
  const between = splice(text, first)
  return composeChanges(text, [first, changesSideBySide(between, [after(block, first, between)])])
}

function holds(outer: Place, inner: Place): boolean {
  const isInside = (slot: Span): boolean =>
    outer.slots.some((each) => isBlock(each) && each.from <= slot.from && slot.to <= each.to)
  return outer !== inner && inner.slots.some(isInside)
}

/** The place and its choice in `text`, which the changes have made. */
function after({ place, choice }: ChosenPlace, changes: Changes, text: string): ChosenPlace {
  const all = new Set([...place.slots, ...place.versions.map(({ slot }) => slot)])
  const slots = new Map(
    [...all].map((slot) => {
      const { from, to } = mapRange(slot, changes)
      return [slot, { ...slot, from, to, now: text.slice(from, to) }]
    }),
  )
  const movedSlot = (slot: CurrentSlot) => slots.get(slot) as CurrentSlot
  const moved = (version: CurrentVersion) => ({ ...version, slot: movedSlot(version.slot) })
  const now = {
    ...place,
    ...mapRange(place, changes),
    slots: place.slots.map(movedSlot),
    versions: place.versions.map(moved),
  }
  if (typeof choice !== 'string') return { place: now, choice: choice && moved(choice) }
  const [old = '', edited = ''] = [place, now].map((each) => each.slots[0]?.now)
  return { place: now, choice: reapplyEdits(old, edited, choice) ?? choice }
}

function changesSideBySide(text: string, chosen: readonly ChosenPlace[]): Changes {
  const sortsOut = chosen.some(({ place, choice }) => place.isInterleaved && choice !== null)
  const outcomes = chosen.flatMap(({ place, choice }) => {
    const outcome = outcomeOf(text, place, choice ?? (sortsOut ? gathered(text, place) : null))
    return outcome === null ? [] : { ...outcome, place }
  })
  // Versions from different sides would stand in the wrong order, if each stayed in its side's run of passages.
  const homes = outcomes.filter(({ place }) => place.isInterleaved).map(({ home }) => home.from)
  const isInOrder = homes.every((from, at) => from >= (homes[at - 1] ?? 0))
  const placed = outcomes.map((each) =>
    each.place.isInterleaved && !isInOrder ? { ...each, ...inFirstSlot(each) } : each,
  )
  // The passages of another app's save include their line breaks.
  const isExact = chosen.some(({ place }) => place.original === undefined)
  const all = placed.flatMap((each, conflict) =>
    editsOf(each).map((edit) => ({ ...edit, conflict })),
  )
  const edits = (isExact ? all : withGaps(text, all)).filter(
    ({ from, to, insert }) => text.slice(from, to) !== insert,
  )
  const changes = changesOf(edits, text.length)
  const lists = placed.flatMap(({ place, home }): CountedList[] => {
    const first = place.keepsNumbers || edits.length === 0 ? null : firstNumberAt(text, place.from)
    return first === null ? [] : [{ at: mapRange(home, changes).from, first }]
  })
  return composeChanges(text, [changes, renumberLists(splice(text, changes), lists)])
}

function editsOf({ text, home, cleared }: Outcome): readonly Edit[] {
  return [{ from: home.from, to: home.to, insert: text }, ...cleared]
}

/** The passages of an interleaved place, side by side. */
function gathered(text: string, { isInterleaved, slots }: Place): string | null {
  const [first] = slots
  if (!isInterleaved || first === undefined) return null
  return slots.map(({ now }) => now).join(separatorAt(text, first))
}

function outcomeOf(text: string, place: Place, choice: Choice): Outcome | null {
  if (choice === null) return null
  if (typeof choice !== 'string') return outcomeOfVersion(text, place, choice)
  const others = place.isInterleaved ? place.slots.slice(1) : []
  const cleared = others.map(({ from, to }) => ({ from, to, insert: '' }))
  return { text: choice, home: shownRange(place), cleared }
}

function outcomeOfVersion(text: string, place: Place, version: CurrentVersion): Outcome {
  const { slot } = version
  const reapply = ({ text: old, now }: CurrentSlot, target: string): string | null =>
    place.keepsNumbers
      ? reapplyEdits(old, now, target)
      : reapplyEdits(withNumberOf(target, old), withNumberOf(target, now), target)
  const own = place.form === 'row' ? completeRow(place, version) : version.result
  let target = reapply(slot, own) ?? besideLaterPassages(text, place, slot, own)
  if (!place.keepsNumbers) target = withNumberOf(slot.now, target)
  const cleared: Edit[] = []
  for (const other of place.slots.filter((each) => each !== slot)) {
    const edited = reapply(other, target)
    if (edited === null) continue
    target = edited
    cleared.push({ from: other.from, to: other.to, insert: other.rest ?? '' })
  }
  const outcome = { text: target, home: slot, cleared }
  if (slot.now === '' && slot.text !== '') return reinserted(text, place, outcome)
  // If a rejected passage has sub-items, the chosen one takes its place, so that they keep a parent.
  const parent = cleared.find((each) => each.from < slot.from && hasSubItems(text, each))
  return parent === undefined ? outcome : movedTo(parent, outcome)
}

function movedTo(target: Edit, { text, home, cleared }: Outcome): Outcome {
  const left = home.from < home.to ? [{ from: home.from, to: home.to, insert: '' }] : []
  return { text, home: target, cleared: cleared.flatMap((each) => (each === target ? left : each)) }
}

function inFirstSlot(outcome: Outcome): Outcome {
  const first = outcome.cleared.find(
    ({ from, insert }) => from < outcome.home.from && insert === '',
  )
  return first === undefined ? outcome : movedTo(first, outcome)
}

/** The chosen version was deleted by hand. It takes the slot of a rejected one, or else comes back beside what stands there. */
function reinserted(text: string, place: Place, outcome: Outcome): Outcome {
  const free = outcome.cleared.find(({ insert }) => insert === '')
  if (free !== undefined) return movedTo(free, outcome)
  if (place.original === undefined || outcome.text === '') return outcome
  const { from } = place
  const line = { from, to: lineEnd(text, from) }
  const isAtEnd = text.slice(line.from, line.to).trim() === ''
  const isAtStart = from === 0 || text[from - 1] === '\n'
  const neighbor =
    place.slots[0] ?? (isAtStart ? line : { from: text.lastIndexOf('\n', from - 1) + 1, to: from })
  const gap = isAtStart && isAtEnd ? '' : separatorAt(text, neighbor)
  return {
    ...outcome,
    text: isAtEnd ? gap + outcome.text : outcome.text + gap,
    home: { from, to: from },
  }
}

function hasSubItems(text: string, { from, to, insert }: Edit): boolean {
  const below = /[ \t]*\r?\n([^\n]*)/y
  below.lastIndex = to
  return insert === '' && indentOf(below.exec(text)?.[1] ?? '') > indentOf(text.slice(from, to))
}

/** The slot was retyped where `target` differs too. The new passages follow `target`, unless there is room for only one. */
function besideLaterPassages(
  text: string,
  place: Place,
  slot: CurrentSlot,
  target: string,
): string {
  if (place.form === 'value') return target
  const known = splitText(`${slot.text}\n${target}`).counts
  const { passages } = splitText(slot.now)
  return passages.reduce((all, each) => {
    if (known.has(each.key)) return all
    const span = { from: slot.from + each.from, to: slot.from + each.to }
    return all + (all === '' ? '' : separatorAt(text, span)) + each.text
  }, target)
}
