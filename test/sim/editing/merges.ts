import type { Token, Tokens } from './tokens.ts'

/** The inputs and the result of one three-way merge. */
export interface Merge {
  readonly base: string
  readonly mine: string
  readonly theirs: string
  readonly merged: string
}

/** Checks each merge when it is made, because later the origin of a word cannot be traced. */
export class Merges {
  readonly #tokens: Tokens
  /** Words that neither side had. */
  invented = 0

  constructor(tokens: Tokens) {
    this.#tokens = tokens
  }

  made({ base, mine, theirs, merged }: Merge): void {
    const words = new Set([mine, theirs].flatMap(wordsIn))
    // Who makes tasks of a list means the items as well that the other puts into it.
    if (words.has('[x]')) words.add('[ ]')
    const news = new Set(wordsIn(merged).filter((word) => !words.has(word)))
    this.invented += news.size
    const times = this.#timesIn([merged])
    if ([...times.values()].every((count) => count < 2)) return
    const versions = this.#timesIn(versionsOf({ base, mine, theirs }))
    const repeated = this.#timesIn(repeatedIn({ base, mine, theirs, merged }))
    for (const [token, count] of times) {
      if (count > (versions.get(token) ?? 0) || repeated.has(token)) continue
      token.timesMax = Math.max(token.timesMax, count)
    }
  }

  /** One text became another by what was looked at before: what is there more often now may be. */
  recordArrivals(before: string, after: string): void {
    const there = this.#timesIn([before])
    for (const [token, count] of this.#timesIn([after])) {
      if (count > (there.get(token) ?? 0)) token.timesMax = Math.max(token.timesMax, count)
    }
  }

  #timesIn(texts: readonly string[]): ReadonlyMap<Token, number> {
    const times = new Map<Token, number>()
    for (const token of texts.flatMap((text) => this.#tokens.in(text)))
      times.set(token, (times.get(token) ?? 0) + 1)
    return times
  }
}

/**
 * The lines that may be kept beside each other, where both wrote something else in the place of one: all that either has,
 * but for those that the other changed or took out and the one left as and where they were. What nobody touched is there once.
 */
function versionsOf({ base, mine, theirs }: Omit<Merge, 'merged'>): readonly string[] {
  const before = linesIn(base)
  const ours = linesIn(mine)
  const others = linesIn(theirs)
  const untouched = without(before, without(before, ours))
  const common = without(untouched, without(untouched, others))
  const moved = [...movedIn(before, ours, others), ...movedIn(before, others, ours)]
  const headings = [...headingsOf(before, ours, others), ...headingsOf(before, others, ours)]
  const parents = [...parentsOf(before, mine, others), ...parentsOf(before, theirs, ours)]
  const relisted = [...relistedIn(before, ours, others), ...relistedIn(before, others, ours)]
  const labels = [...labelsOf(before, ours, others), ...labelsOf(before, others, ours)]
  const written = [...without(ours, before), ...without(others, before)]
  return [...common, ...written, ...moved, ...headings, ...parents, ...relisted, ...labels]
}

/** Lines between two lists, where one edited the item below and the other left nothing that parts the lists: they come back (rule 5). */
function labelsOf(
  before: readonly string[],
  one: readonly string[],
  other: readonly string[],
): readonly string[] {
  return before.filter((line, at) => {
    const above = before[at - 1] ?? ''
    const below = before[at + 1] ?? ''
    if (isItem(line) || !isItem(above) || !isItem(below)) return false
    if (!one.includes(line) || other.includes(line) || one.includes(below)) return false
    const next = before.slice(at + 1).find((each) => other.includes(each))
    return next !== undefined && isItem(other[other.indexOf(next) - 1] ?? '')
  })
}

/** Items that the other rewrote, and that one has under another of the old lines now: that is an edit (rule 5). */
function relistedIn(
  before: readonly string[],
  one: readonly string[],
  other: readonly string[],
): readonly string[] {
  const leadIn = (lines: readonly string[], item: string) =>
    lines.slice(0, lines.indexOf(item)).findLast((line) => !isItem(line)) ?? ''
  return before.filter((line) => {
    if (!isItem(line) || !one.includes(line) || other.includes(line)) return false
    const was = leadIn(before, line)
    const is = leadIn(one, line)
    return was !== is && one.includes(was) && before.includes(is)
  })
}

/** Lines that the other rewrote, and right under which one put a new, indented line: they come back with it (rule 5). */
function parentsOf(
  before: readonly string[],
  one: string,
  other: readonly string[],
): readonly string[] {
  const raw = one.split('\n')
  return linesIn(one).filter((line, at) => {
    const [ours = '', next = ''] = raw.slice(at, at + 2)
    const hasNewChild = next.search(/\S/) > ours.search(/\S/) + 1 && !before.includes(next.trim())
    return hasNewChild && before.includes(line) && !other.includes(line)
  })
}

/** Headings that one rewrote and under which the other put something: they come back with it. */
function headingsOf(
  before: readonly string[],
  one: readonly string[],
  other: readonly string[],
): readonly string[] {
  const under = (lines: readonly string[], heading: string) => {
    const from = lines.indexOf(heading) + 1
    const end = lines.findIndex((line, at) => at >= from && isHeading(line))
    return lines.slice(from, end < 0 ? undefined : end)
  }
  return before.filter(
    (line) =>
      isHeading(line) &&
      one.includes(line) &&
      !other.includes(line) &&
      without(under(one, line), under(before, line)).length > 0,
  )
}

function isItem(line: string): boolean {
  return line.startsWith('- ')
}

function isHeading(line: string): boolean {
  return /^#+(?:\s|$)/.test(line)
}

/**
 * Lines that one put into another order, from the first to the last of them, but for those that the other only wrote into:
 * these have to be known again, unless they were joined with another line.
 */
function movedIn(
  before: readonly string[],
  one: readonly string[],
  other: readonly string[],
): readonly string[] {
  const old = without(before, without(before, one))
  const now = without(one, without(one, before))
  const isElsewhere = (line: string, at: number) => line !== old[at]
  const last = now.findLastIndex(isElsewhere)
  const isThere = (line: string) => {
    const words = line.match(/[a-z0-9]+|\p{L}/gu) ?? []
    const elsewhere = without(before, [line]).join('\n')
    const next = before[before.indexOf(line) + 1]?.match(/[a-z0-9]+/g) ?? []
    const isJoined = (text: string) =>
      next.some((word) => text.includes(word) && !line.includes(word)) ||
      (text.match(/\p{sc=Han}/gu) ?? []).some(
        (token) => !line.includes(token) && elsewhere.includes(token),
      )
    const found = other.filter((each) => words.every((word) => each.includes(word)))
    return found.length > 0 && !found.some(isJoined)
  }
  return now.slice(now.findIndex(isElsewhere), last + 1).filter((line) => !isThere(line))
}

/** Multiset difference: each line as often as it occurs in excess. */
function without(lines: readonly string[], others: readonly string[]): readonly string[] {
  const left = [...others]
  return lines.filter((line) => {
    const at = left.indexOf(line)
    if (at >= 0) left.splice(at, 1)
    return at < 0
  })
}

/** Lines that are there more often than either side has them, with no heading between and nothing that both left as it was. */
function repeatedIn({ base, mine, theirs, merged }: Merge): readonly string[] {
  const [before, ours, others] = [base, mine, theirs].map(linesIn) as [string[], string[], string[]]
  const countIn = (lines: readonly string[], line: string) =>
    lines.filter((each) => each === line).length
  // Two lines that both shortened, each another one, may come to say the same.
  const maxCountIn = (one: readonly string[], other: readonly string[], line: string) => {
    // So may a new line and the first part of a line that the other split, while one wrote into its end.
    const begins = (each: string) => each !== line && each.startsWith(line)
    const isLeft = (each: string) =>
      one.includes(each) || (begins(each) && without(one, before).some(begins))
    const isShortened = (each: string) =>
      each !== line && each.includes(line) && isLeft(each) && !other.includes(each)
    return countIn(one, line) + before.filter(isShortened).length
  }
  const repeated: string[] = []
  let near: string[] = []
  for (const line of linesIn(merged)) {
    const isLeft = before.includes(line) && ours.includes(line) && others.includes(line)
    if (isLeft || isHeading(line)) near = []
    // Equal items in two lists are two items (rule 2).
    if (line !== '' && !isItem(line)) near = near.filter((each) => !isItem(each))
    near.push(line)
    const max = Math.max(1, maxCountIn(ours, others, line), maxCountIn(others, ours, line))
    if (countIn(near, line) > max && !isInTwoEntries(line, before, ours, others))
      repeated.push(line)
  }
  return repeated
}

/**
 * Each side added the line in an entry of its own, and the two begin differently: both stay whole, even side by side (rule 13). An entry
 * is a new list, or new lines that go on after this one.
 */
function isInTwoEntries(
  line: string,
  before: readonly string[],
  one: readonly string[],
  other: readonly string[],
): boolean {
  const isOld = (each: string | undefined) => each === undefined || before.includes(each)
  const entryStartIn = (lines: readonly string[]) => {
    const at = lines.lastIndexOf(line)
    if (at < 0 || isOld(line)) return undefined
    const start = lines.slice(0, at).findLastIndex(isOld) + 1
    const isEntry = isItem(line) ? !isItem(lines[start - 1] ?? '') : !isOld(lines[at + 1])
    return isEntry ? lines[start] : undefined
  }
  const starts = [one, other].map(entryStartIn)
  return !starts.includes(undefined) && starts[0] !== starts[1]
}

/** Latin words, numbers, and boxes with their ticks. */
function wordsIn(text: string): readonly string[] {
  return text.match(/\[ \]|\[x+\]|[a-z0-9]+/g) ?? []
}

function linesIn(text: string): string[] {
  return text.split('\n').map((line) => line.trim())
}
