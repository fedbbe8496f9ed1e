/**
 * Change sets as the state machine sees them: checked, then spliced, never merged. This is all the code for text that
 * runs on every member, so it is small and uses no library. Positions are UTF-16 units; CR is a unit like any other.
 *
 * [X1] A change set is canonical: kept lengths are at least 1 and never adjacent, a replaced section removes or inserts
 *      something, no inserted line holds "\n".
 * [X2] No boundary splits a surrogate pair and every inserted line is well-formed, so a well-formed text stays so.
 */
import { assert } from '../../basics/assert.ts'
import { isCount } from '../../basics/json.ts'
import { utf8Length } from '../../basics/utf8.ts'
import { sectionsMax } from './limits.ts'

/**
 * A change set in the JSON form of CodeMirror's ChangeSet: a number keeps that many UTF-16 units; `[n]` deletes n;
 * `[n, line, line …]` replaces n units by the lines, joined with "\n" (n may be 0).
 */
export type Changes = readonly (number | readonly [number, ...string[]])[]

export type Section = Changes[number]

/** Parses untrusted input. Null unless it is a canonical change set [X1] with at most `sectionsMax` sections. */
export function parseChanges(value: unknown): Changes | null {
  if (!Array.isArray(value) || value.length > sectionsMax) return null
  let afterRetained = false
  for (const section of value) {
    const isRetained = typeof section === 'number'
    if (isRetained ? afterRetained || !isCount(section) || section === 0 : !isReplaced(section))
      return null
    afterRetained = isRetained
  }
  return value as unknown as Changes
}

function isReplaced(section: unknown): boolean {
  if (!Array.isArray(section) || !isCount(section[0])) return false
  if (section.length === 1 ? section[0] === 0 : section.length === 2 && section[1] === '') {
    return false
  }
  return section.every((line, at) => at === 0 || isLine(line))
}

function isLine(line: unknown): boolean {
  return typeof line === 'string' && !line.includes('\n') && line.isWellFormed()
}

/** Parses and normalizes a change set from a window or script. Null if malformed. */
export function readChanges(value: unknown): Changes | null {
  if (!Array.isArray(value) || value.length > 2 * sectionsMax) return null
  const canonical = parseChanges(value)
  if (canonical !== null) return canonical
  const isReadable = value.every(
    (section) =>
      isCount(section) ||
      (Array.isArray(section) &&
        isCount(section[0]) &&
        section.every((line, at) => at === 0 || typeof line === 'string')),
  )
  return isReadable ? parseChanges(normalize(value as unknown as Changes)) : null
}

/** The canonical form [X1]: drops empty sections, joins adjacent kept sections, and splits lines at "\n". */
export function normalize(changes: Changes): Changes {
  const sections: Section[] = []
  for (const section of changes) {
    if (typeof section === 'number') retain(sections, section)
    else replace(sections, section[0], insertedTextOf(section))
  }
  return sections
}

function retain(sections: Section[], length: number): void {
  if (length === 0) return
  const last = sections.at(-1)
  if (typeof last === 'number') sections[sections.length - 1] = last + length
  else sections.push(length)
}

function replace(sections: Section[], length: number, text: string): void {
  if (length === 0 && text === '') return
  sections.push(text === '' ? [length] : [length, ...text.split('\n')])
}

/** A canonical change set that replaces [from, to) in a text of `length` units. */
export function replacing(length: number, from: number, to: number, text: string): Changes {
  assert(0 <= from && from <= to && to <= length, 'a replaced range lies inside its text')
  const sections: Section[] = []
  retain(sections, from)
  replace(sections, to - from, text)
  retain(sections, length - to)
  return sections
}

export function insertedTextOf(section: readonly [number, ...string[]]): string {
  if (section.length === 2) return section[1] as string
  const text = joinedLines.get(section) ?? section.slice(1).join('\n')
  if (section.length > linesUncachedMax) joinedLines.set(section, text)
  return text
}

/** A long insertion is checked, measured and spliced. Its lines are joined only once. */
const joinedLines = new WeakMap<readonly unknown[], string>()
const linesUncachedMax = 1_000

/** Whether a value of any kind is a section with so many lines that `splitInsertion` is faster than copying them. */
export function isLongInsertion(value: unknown): value is readonly [number, ...string[]] {
  if (!Array.isArray(value) || value.length <= linesUncachedMax) return false
  const isPart = (part: unknown, at: number) =>
    at === 0 ? isCount(part) : typeof part === 'string' && !part.includes('\n')
  return value.every(isPart)
}

/** Turns `[n, text]` into `[n, line, line …]`, in place. */
export function splitInsertion(section: [number, ...string[]]): void {
  const text = section.pop() as string
  for (const line of text.split('\n')) section.push(line)
  joinedLines.set(section, text)
}

/** Whether the change set changes nothing. */
export function isIdle(changes: Changes): boolean {
  return changes.every((section) => typeof section === 'number')
}

export function areEqual(one: Changes, other: Changes): boolean {
  return (
    one.length === other.length &&
    one.every((section, at) => {
      const match = other[at]
      if (typeof section === 'number' || typeof match === 'number') return section === match
      return (
        section.length === match?.length &&
        section.every((part, position) => part === match[position])
      )
    })
  )
}

export function lengthBefore(changes: Changes): number {
  let length = 0
  for (const section of changes) length += typeof section === 'number' ? section : section[0]
  return length
}

export function lengthAfter(changes: Changes): number {
  let length = 0
  for (const section of changes) {
    length += typeof section === 'number' ? section : insertedLength(section)
  }
  return length
}

export function insertedLength(section: readonly [number, ...string[]]): number {
  if (section.length === 1) return 0
  let length = section.length - 2
  for (let at = 1; at < section.length; at++) length += (section[at] as string).length
  return length
}

/** Whether a well-formed change set inserts at most `bytesMax` bytes of UTF-8. */
export function insertsWithin(changes: Changes, bytesMax: number): boolean {
  const inserted = changes.filter((section) => typeof section !== 'number')
  const length = inserted.reduce((sum, section) => sum + insertedLength(section), 0)
  if (length * 3 <= bytesMax) return true
  return inserted.reduce((sum, section) => sum + utf8Length(insertedTextOf(section)), 0) <= bytesMax
}

/** Estimates the storage cost: the inserted length plus one per section. */
export function weightOf(changes: Changes): number {
  let weight = changes.length
  for (const section of changes) {
    if (typeof section !== 'number') weight += insertedLength(section)
  }
  return weight
}

/** Why a change set does not fit a well-formed text; null when it does. */
export function misfit(changes: Changes, text: string): string | null {
  if (lengthBefore(changes) !== text.length) return 'the lengths do not add up to the text'
  let at = 0
  for (const section of changes) {
    if (isInsidePair(text, at)) return 'a boundary splits a surrogate pair'
    at += typeof section === 'number' ? section : section[0]
  }
  return null
}

/** Whether `at` is inside a surrogate pair. In a well-formed text, a low surrogate always follows a high one. */
export function isInsidePair(text: string, at: number): boolean {
  const unit = text.charCodeAt(at)
  return unit >= 0xdc00 && unit <= 0xdfff
}

/** Applies a change set, which must fit the text. */
export function splice(text: string, changes: Changes): string {
  let at = 0
  let out = ''
  for (const section of changes) {
    if (typeof section === 'number') {
      out += text.slice(at, at + section)
      at += section
    } else {
      out += insertedTextOf(section)
      at += section[0]
    }
  }
  assert(at === text.length, 'a change set covers its whole text')
  return out
}

/** The removed text, concatenated. `invert` needs it. */
export function removedTextOf(text: string, changes: Changes): string {
  let at = 0
  let removed = ''
  for (const section of changes) {
    if (typeof section === 'number') at += section
    else {
      removed += text.slice(at, at + section[0])
      at += section[0]
    }
  }
  return removed
}

/** `removed` comes from `removedTextOf`. */
export function invert(changes: Changes, removed: string): Changes {
  const sections: Section[] = []
  let at = 0
  for (const section of changes) {
    if (typeof section === 'number') retain(sections, section)
    else {
      replace(sections, insertedLength(section), removed.slice(at, at + section[0]))
      at += section[0]
    }
  }
  assert(at === removed.length, 'what was removed belongs to the change set')
  return sections
}

/** Splits a change set into consecutive change sets of at most `max` sections each. */
export function split(changes: Changes, max: number): readonly Changes[] {
  if (changes.length <= max) return [changes]
  const chunks: Changes[] = []
  let done = 0
  let left = lengthBefore(changes)
  for (let from = 0; from < changes.length; from += max - 2) {
    const sections: Section[] = []
    retain(sections, done)
    for (const section of changes.slice(from, from + max - 2)) {
      if (typeof section === 'number') retain(sections, section)
      else sections.push(section)
      done += typeof section === 'number' ? section : insertedLength(section)
      left -= typeof section === 'number' ? section : section[0]
    }
    retain(sections, left)
    chunks.push(sections)
  }
  return chunks.filter((chunk) => !isIdle(chunk))
}
