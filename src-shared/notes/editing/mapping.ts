/** Transforms two concurrent changes of one text, so that each applies after the other. */
import {
  type Changes,
  insertedBy,
  insertedLength,
  normalise,
  type Section,
} from '../replicated/splice.ts'
import { map } from './text.ts'

export interface Mapped {
  /** Applies after the foreign one. */
  readonly own: Changes
  /** Applies after the own one. */
  readonly foreign: Changes
}

/**
 * Maps by characters. If both insert at one position, the local insertion comes first, because it continues text typed here.
 * Identical replacements are applied once: two users who tick the same box get one tick.
 */
export function mapBoth(text: string, own: Changes, foreign: Changes): Mapped {
  const equal = equalReplacements(text, own, foreign)
  const prepared = (changes: Changes) =>
    byLines(text, equal.size === 0 ? changes : without(text, changes, equal))
  const [mine, theirs] = [prepared(own), prepared(foreign)]
  return { own: map(mine, theirs, true), foreign: map(theirs, mine) }
}

/**
 * Splits each replacement of several lines by an unfinished line: the first lines are deleted, and the last is replaced. A line
 * that the other side inserts between them then stays above the new text, instead of being joined to its end.
 */
function byLines(text: string, changes: Changes): Changes {
  let to = 0
  return changes.flatMap((section): Section[] => {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    if (typeof section === 'number' || (from > 0 && text[from - 1] !== '\n')) return [section]
    const [length, ...lines] = section
    const above = length < 2 ? 0 : text.slice(from, to - 1).lastIndexOf('\n') + 1
    return above > 0 && lines.at(-1) ? [[above], [length - above, ...lines]] : [section]
  })
}

/** The keys (see `replacementAt`) of the replacements that both change sets make. */
function equalReplacements(text: string, own: Changes, foreign: Changes): ReadonlySet<string> {
  const others = new Set(replacementsIn(text, foreign))
  if (others.size === 0) return others
  return new Set(replacementsIn(text, own).filter((each) => others.has(each)))
}

function replacementsIn(text: string, changes: Changes): readonly string[] {
  const found: string[] = []
  let at = 0
  for (const section of changes) {
    const replacement = replacementAt(text, at, section)
    if (replacement !== null) found.push(replacement)
    at += typeof section === 'number' ? section : section[0]
  }
  return found
}

/**
 * A key of range and new text; null if the section is not a replacement. The common prefix and suffix are left out, because a
 * user may retype a whole word to change one letter.
 */
function replacementAt(text: string, at: number, section: Section): string | null {
  if (typeof section === 'number' || section[0] === 0 || section.length === 1) return null
  const [before, after] = [text.slice(at, at + section[0]), insertedBy(section)]
  const shorter = Math.min(before.length, after.length)
  let start = 0
  while (start < shorter && before[start] === after[start]) start++
  let end = 0
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++
  const put = after.slice(start, after.length - end)
  return `${at + start} ${at + before.length - end} ${put}`
}

/** The same changes for a text in which the `equal` replacements are made already. */
function without(text: string, changes: Changes, equal: ReadonlySet<string>): Changes {
  let at = 0
  const sections = changes.map((section): Section => {
    const replacement = replacementAt(text, at, section)
    at += typeof section === 'number' ? section : section[0]
    const isMade = replacement !== null && equal.has(replacement)
    return isMade && typeof section !== 'number' ? insertedLength(section) : section
  })
  return normalise(sections)
}
