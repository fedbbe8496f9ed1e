/** Puts the different additions of both sides at one place in order. Unless a rule here says otherwise, the committed ones come first. */

import { type Addition, holdsVersion, isItemOrRow } from './additions.ts'
import { compareOpenings, type Opening } from './openings.ts'
import { mergeExtension, textOf, tokensOf, withoutEnd } from './tokens.ts'

/** New rows and items that precede a conflicting segment are placed before both of its versions. */
export function orderVersions(
  committed: readonly Addition[],
  ours: readonly Addition[],
): readonly Addition[] {
  const endOfNewItems = (all: readonly Addition[]) => {
    const end = all.findIndex((each) => !isItemOrRow(each) || holdsVersion(each))
    return end < 0 ? 0 : end
  }
  const end = endOfNewItems(committed)
  const ourEnd = endOfNewItems(ours)
  const before = orderAdditions(committed.slice(0, end), ours.slice(0, ourEnd))
  return [...before, ...committed.slice(end), ...ours.slice(ourEnd)]
}

/** Additions that run on into the following paragraph or list, the lead-ins, come last. */
export function orderAdditions(
  committed: readonly Addition[],
  ours: readonly Addition[],
): readonly Addition[] {
  const longer = longerIfExtended(committed, ours) ?? longerIfExtended(ours, committed)
  if (longer !== null) return longer
  const end = startOfLeadIn(committed, ours)
  const ourEnd = startOfLeadIn(ours, committed)
  const before = continuationsFirst(committed.slice(0, end), ours.slice(0, ourEnd))
  // A lead-in without a break inside stands next to what it leads into.
  const isWhole = (all: readonly Addition[]) => Number(!all.some((each) => each.hasBreakAfter))
  const leadIns = [committed.slice(end), ours.slice(ourEnd)].sort((a, b) => isWhole(a) - isWhole(b))
  return [...before, ...leadIns.flat()]
}

/** The length if there is no lead-in. */
function startOfLeadIn(all: readonly Addition[], others: readonly Addition[]): number {
  const start = all.findIndex((each) => each.hasBreakBefore)
  const isSameList = beginsList(all[start]) && beginsList(others[0])
  return start < 0 || all.at(-1)?.hasBreakAfter || isSameList ? all.length : start
}

function beginsList(addition: Addition | undefined): boolean {
  if (addition === undefined || !addition.hasBreakBefore) return false
  return isItemOrRow(addition) && addition.opening.kind !== 'paragraph'
}

/** Additions that continue the preceding list or line come before additions that end it. New entries are never interleaved. */
function continuationsFirst(
  committed: readonly Addition[],
  ours: readonly Addition[],
): readonly Addition[] {
  // The sort is stable, and each side's runs are in order already.
  return [...runsOf(committed), ...runsOf(ours)]
    .sort((a, b) => compareOpenings(a.opening, b.opening))
    .flatMap(({ additions }) => additions)
}

/** Additions that stay together. */
interface Run {
  readonly additions: Addition[]
  /** The most that they, or the side's additions before them, open. */
  opening: Opening
}

/** Each addition is a run of its own, until one begins a new entry: that one takes all the rest. */
function runsOf(additions: readonly Addition[]): readonly Run[] {
  const runs: Run[] = []
  let isInEntry = false
  for (const addition of additions) {
    const last = runs.at(-1)
    const { opening } =
      last && compareOpenings(last.opening, addition.opening) > 0 ? last : addition
    if (last !== undefined && isInEntry) {
      last.additions.push(addition)
      last.opening = opening
    } else runs.push({ additions: [addition], opening })
    isInEntry ||= addition.hasBreakBefore && addition.kind === 'new-text'
  }
  return runs
}

/** `longer`, if `shorter` is one addition that it begins with, ignoring final punctuation and empty cells; else null. */
function longerIfExtended(
  shorter: readonly Addition[],
  longer: readonly Addition[],
): readonly Addition[] | null {
  const begun = shorter.length === 1 ? shorter[0]?.fragments[0]?.text : undefined
  const [first] = longer
  const fragment = first?.fragments[0]
  if (begun === undefined || first === undefined || fragment === undefined) return null
  const tokens = tokensOf(begun.replace(/[\s|]+$/, ''))
  const isPunctuation = tokens.length > 0 && withoutEnd(tokens).length === 0
  const whole = isPunctuation ? null : mergeExtension(tokens, tokensOf(fragment.text))
  if (whole === null) return null
  // A sign after the last bar would be a cell of its own.
  const text = fragment.text.endsWith('|') ? fragment.text : textOf(whole)
  return longer.with(0, { ...first, fragments: first.fragments.with(0, { ...fragment, text }) })
}
