/** Finds the counterpart of each unit in a later version of the text. */
import type { UnitLink } from './entries.ts'
import { type Item, match, type Pair } from './matching.ts'
import { countsOf, type SharedWords, withoutStrays } from './stray-words.ts'
import { isWord, lettersOf, tokensOf } from './tokens.ts'
import { type Unit, untickedText } from './units.ts'

/** In order. Units without a link were deleted from the old text or added to the new one. `rival` is the other side's version. */
export function linksBetween(
  old: readonly Unit[],
  other: readonly Unit[],
  rival: readonly Unit[] = old,
): readonly UnitLink[] {
  const names = new Map<string, number>()
  const counts = [old, other].map((units) => countsOf(units.map(untickedText)))
  const items = (units: readonly Unit[]) =>
    units.map((unit) => {
      const isRepeated = counts.some((each) => (each.get(untickedText(unit)) ?? 0) > 1)
      return itemFor(names, unit.text, unit.text.length * (isRepeated ? repeatedWeight : 1))
    })
  const links: (readonly UnitLink[])[] = []
  let [at, otherAt] = [0, 0]
  const [all, others] = [items(old), items(other)]
  const same = match(all, others)
  const moved = movedAmong(all, others, same)
  const left = new Set(moved.old.size === 0 ? [] : rival.map(({ text }) => text))
  const changedOf = (units: readonly Unit[], places: ReadonlySet<number>) =>
    new Set([...places].filter((place) => !left.has((units[place] as Unit).text)))
  const contested = { old: changedOf(old, moved.old), other: changedOf(other, moved.other) }
  for (const [from, otherFrom] of [...same, [old.length, other.length] as const]) {
    const between = { from: at, to: from, otherFrom: otherAt, otherTo: otherFrom }
    links.push(reworded(old, other, between, { moved, contested }))
    if (from < old.length) {
      links.push([{ from, to: from + 1, otherFrom, otherTo: otherFrom + 1 }])
    }
    at = from + 1
    otherAt = otherFrom + 1
  }
  return links.flat()
}

/** A line that repeats says little about where it belongs: the date above a checklist outweighs the whole list. */
const repeatedWeight = 1 / 256

function itemFor(names: Map<string, number>, text: string, weight: number): Item {
  const name = names.get(text) ?? names.size
  names.set(text, name)
  return { name, weight }
}

/** Units that were moved unchanged. They are excluded from similarity matching. */
interface Moved {
  readonly old: ReadonlySet<number>
  readonly other: ReadonlySet<number>
}

function movedAmong(old: readonly Item[], other: readonly Item[], same: readonly Pair[]): Moved {
  const [known, otherKnown] = [new Set(same.map(([at]) => at)), new Set(same.map(([, at]) => at))]
  const places = new Map<number, number[]>()
  other.forEach(({ name }, at) => {
    if (!otherKnown.has(at)) places.set(name, [...(places.get(name) ?? []), at])
  })
  const moved = { old: new Set<number>(), other: new Set<number>() }
  old.forEach(({ name }, at) => {
    const place = known.has(at) ? undefined : places.get(name)?.shift()
    if (place === undefined) return
    moved.old.add(at)
    moved.other.add(place)
  })
  return moved
}

interface Word {
  readonly text: string
  readonly letters: number
  readonly isAddress: boolean
  /** Index of its unit. */
  readonly unit: number
}

/** Links between the units of a stretch in which no two are equal: those that share enough of their letters. */
function reworded(
  old: readonly Unit[],
  other: readonly Unit[],
  range: UnitLink,
  { moved, contested }: Readonly<Record<'moved' | 'contested', Moved>>,
): readonly UnitLink[] {
  const { from, to, otherFrom, otherTo } = range
  if (from === to || otherFrom === otherTo) return []
  const words = wordsOf(old, from, to).filter(({ unit }) => !moved.old.has(unit))
  const otherWords = wordsOf(other, otherFrom, otherTo).filter(({ unit }) => !moved.other.has(unit))
  const shared = new Map<string, SharedWords>()
  for (const [at, otherAt] of samePlaces(words, otherWords)) {
    const [word, otherWord] = [words[at] as Word, otherWords[otherAt] as Word]
    const key = `${word.unit} ${otherWord.unit}`
    const both = shared.get(key) ?? {
      unit: word.unit,
      other: otherWord.unit,
      letters: 0,
      words: [],
    }
    both.letters += Math.min(word.letters, otherWord.letters)
    both.words.push(word.text.toLowerCase())
    shared.set(key, both)
  }
  const [letters, otherLetters] = [lettersIn(words), lettersIn(otherWords)]
  const isEnough = (shared: number, all: number, both: SharedWords) =>
    shared >= all * shareOf(old[both.unit] as Unit, other[both.other] as Unit)
  const unsplit = withoutStrays([...shared.values()], 'unit', other)
  const pairs = withOneRowEach(withoutStrays(unsplit, 'other', old), old, other)
  const alike = new Set(
    pairs.filter((both) => {
      const fewest = Math.min(letters.get(both.unit) ?? 0, otherLetters.get(both.other) ?? 0)
      return isEnough(both.letters, fewest, both)
    }),
  )
  // A unit may be split and each part extended. Then only the parts together are similar to it.
  const known = new Set([...alike].map(({ unit }) => unit))
  const parts = new Map<number, number>()
  for (const { unit, letters } of pairs) parts.set(unit, (parts.get(unit) ?? 0) + letters)
  const linked = pairs.filter((both) => {
    const { unit } = both
    const isPart = !known.has(unit) && isEnough(parts.get(unit) ?? 0, letters.get(unit) ?? 0, both)
    return isPart || alike.has(both)
  })
  const links: UnitLink[] = []
  for (const both of withoutMovesInside(linked, contested)) add(links, both.unit, both.other)
  return withRows(old, other, range, links)
}

/**
 * The parts of a split or joined unit must not enclose a moved unit that the other side changed, or the change would not follow
 * the move. Of two such parts only the more similar one stays linked.
 */
function withoutMovesInside(pairs: readonly SharedWords[], moved: Moved): readonly SharedWords[] {
  const hasBetween = (units: ReadonlySet<number>, from: number, to: number) => {
    for (let at = from + 1; at < to; at++) if (units.has(at)) return true
    return false
  }
  const encloses = (last: SharedWords, next: SharedWords) =>
    (last.unit === next.unit && hasBetween(moved.other, last.other, next.other)) ||
    (last.other === next.other && hasBetween(moved.old, last.unit, next.unit))
  const kept: SharedWords[] = []
  for (const next of pairs) {
    const rivals = kept.splice(kept.findLastIndex((last) => !encloses(last, next)) + 1)
    const isBest = rivals.every(({ letters }) => letters < next.letters)
    for (const each of isBest ? [next] : rivals) kept.push(each)
  }
  return kept
}

/** Rows match one to one, best match first: users do not split or join rows, and rows of numbers all look similar. */
function withOneRowEach(
  pairs: readonly SharedWords[],
  old: readonly Unit[],
  other: readonly Unit[],
): readonly SharedWords[] {
  const isRows = (both: SharedWords) =>
    old[both.unit]?.form === 'row' && other[both.other]?.form === 'row'
  const [taken, otherTaken] = [new Set<number>(), new Set<number>()]
  const chosen = new Set<SharedWords>()
  for (const both of pairs.filter(isRows).sort((a, b) => b.letters - a.letters)) {
    if (taken.has(both.unit) || otherTaken.has(both.other)) continue
    taken.add(both.unit)
    otherTaken.add(both.other)
    chosen.add(both)
  }
  return pairs.filter((both) => !isRows(both) || chosen.has(both))
}

/** The fraction of the shorter unit's letters that two units must share to be linked. */
function shareOf(unit: Unit, other: Unit): number {
  if (unit.form === 'row' && other.form === 'row') return 0
  if (unit.form === 'row' || other.form === 'row') return Infinity
  return unit.form === 'task' && other.form === 'task' ? 0.7 : 0.5
}

/** Links are added in order. Two links that share a unit are joined. */
function add(links: UnitLink[], unit: number, other: number): void {
  const last = links.at(-1)
  if (last !== undefined && (unit < last.to || other < last.otherTo)) {
    const to = Math.max(last.to, unit + 1)
    links[links.length - 1] = { ...last, to, otherTo: Math.max(last.otherTo, other + 1) }
  } else links.push({ from: unit, to: unit + 1, otherFrom: other, otherTo: other + 1 })
}

/** If both sides have the same number of rows and none are similar, links the rows by position. */
function withRows(
  old: readonly Unit[],
  other: readonly Unit[],
  { from, to, otherFrom, otherTo }: UnitLink,
  links: readonly UnitLink[],
): readonly UnitLink[] {
  const areRows = (units: readonly Unit[]) => units.every(({ form }) => form === 'row')
  const isTable = areRows(old.slice(from, to)) && areRows(other.slice(otherFrom, otherTo))
  if (links.length > 0 || !isTable || to - from !== otherTo - otherFrom) return links
  return Array.from({ length: to - from }, (_, at) => ({
    from: from + at,
    to: from + at + 1,
    otherFrom: otherFrom + at,
    otherTo: otherFrom + at + 1,
  }))
}

function wordsOf(units: readonly Unit[], from: number, to: number): readonly Word[] {
  const words: Word[] = []
  for (let unit = from; unit < to; unit++) {
    for (const token of tokensOf((units[unit] as Unit).text)) {
      if (!isWord(token)) continue
      const { text, kind } = token
      words.push({ text, letters: lettersOf(token), isAddress: kind === 'address', unit })
    }
  }
  return words
}

function lettersIn(words: readonly Word[]): ReadonlyMap<number, number> {
  const letters = new Map<number, number>()
  for (const word of words) {
    letters.set(word.unit, (letters.get(word.unit) ?? 0) + word.letters)
  }
  return letters
}

/** A word that each side has once identifies its unit better than the words that all items of a list share. */
const uniqueWeight = 3

/**
 * Pairs equal words, ignoring case. In gaps with the same number of words on both sides, it also pairs corrected words and
 * numbers: a changed price is still the price of the same thing. Likewise a new URL behind the same label.
 */
function samePlaces(
  words: readonly Word[],
  others: readonly Word[],
): readonly (readonly [number, number])[] {
  const names = new Map<string, number>()
  const counts = [words, others].map((all) => countsOf(all.map(({ text }) => text.toLowerCase())))
  const items = (all: readonly Word[]) =>
    all.map(({ text, letters }) => {
      const word = text.toLowerCase()
      const isUnique = counts.every((each) => each.get(word) === 1)
      return itemFor(names, word, isUnique ? uniqueWeight * letters : letters)
    })
  const equal = match(items(words), items(others))
  const places: (readonly [number, number])[] = []
  let [at, otherAt] = [0, 0]
  for (const [next, otherNext] of [...equal, [words.length, others.length] as const]) {
    // If the gaps differ in length, compare them only up to the end of the current unit.
    const isWhole = next - at === otherNext - otherAt
    const end = isWhole ? next : endOfUnit(words, at, next)
    const otherEnd = isWhole ? otherNext : endOfUnit(others, otherAt, otherNext)
    for (; end - at === otherEnd - otherAt && at < end; at++, otherAt++) {
      const [one, other] = [words[at] as Word, others[otherAt] as Word]
      const isLabelled = places.at(-1)?.[0] === at - 1 && words[at - 1]?.unit === one.unit
      const isRelinked = isLabelled && one.isAddress && other.isAddress
      const isRecounted = isNumber(one.text) && isNumber(other.text)
      if (isRelinked || isRecounted || isCorrection(one.text, other.text))
        places.push([at, otherAt])
    }
    if (next < words.length) places.push([next, otherNext])
    at = next + 1
    otherAt = otherNext + 1
  }
  return places
}

/** Where the unit of the word before ends. */
function endOfUnit(words: readonly Word[], from: number, to: number): number {
  let end = from
  while (end < to && words[end]?.unit === words[from - 1]?.unit) end++
  return end
}

export function isNumber(word: string): boolean {
  return /^\p{N}[\p{N}.,:]*$/u.test(word)
}

/** Whether one word is a prefix or suffix of the other, or their common prefix and suffix cover half of the longer word. */
export function isCorrection(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one]
  if (long.startsWith(short) || long.endsWith(short)) return true
  // Compare code points: most emoji share their high surrogate.
  const [letters, others] = [[...one], [...other]]
  const shorter = Math.min(letters.length, others.length)
  let start = 0
  while (start < shorter && letters[start] === others[start]) start++
  let end = 0
  while (end < shorter - start && letters.at(-1 - end) === others.at(-1 - end)) end++
  return 2 * (start + end) >= Math.max(letters.length, others.length)
}
