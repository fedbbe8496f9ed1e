/** Finds the passage that a `find` misses only by white space, case, or the kind of its quotes and dashes. */

/** So much of a passage is quoted, in UTF-16 units. */
export const quotedPassageLengthMax = 1_000

/** With the characters that have no width. */
const blanks = /(?:[\s\u00ad\u200b\u200c\u2060]|\u200d|\ufe0f)+/g
/** What a reader would take for a plain space, or not see. */
const hidden = /[^\S ]|[\u00ad\u200b\u200c\u2060]/g

/** A sentence that quotes it as JSON; null if there is none. Both texts have LF as their line break. */
export function describeNearPassage(text: string, find: string): string | null {
  const wanted = loosely(find)
  const searched = loosely(text)
  const start = wanted === '' ? -1 : searched.indexOf(wanted)
  if (start < 0) return null
  const first = offsetOf(text, start)
  const end = offsetOf(text, start + wanted.length - 1) + 1
  // White space around `find` stands for the note's own, which `replace` would otherwise double.
  const from = first - blanksLike(find, text, first, -1)
  const to = end + blanksLike(find, text, end, 1)
  const line = text.slice(0, first).split('\n').length
  const lead = searched.includes(wanted, start + 1)
    ? `The first of several near matches is in line ${line}`
    : `The nearest match is in line ${line}`
  const passage = text.slice(from, to)
  if (passage.length <= quotedPassageLengthMax) return `${lead}. As JSON: ${quote(passage)}`
  let same = 0
  while (same < passage.length && passage[same] === find[same]) same++
  const part = passage.slice(Math.max(0, same - quotedPassageLengthMax / 2))
  return `${lead}. The part of it that first differs, as JSON: ${quote(part.slice(0, quotedPassageLengthMax))}`
}

/** Each unit that is not blank becomes exactly one. */
function loosely(text: string): string {
  return text
    .replace(blanks, '')
    .replace(/[‘’‚]/g, "'")
    .replace(/[“”„]/g, '"')
    .replace(/[‐‑–—−]/g, '-')
    .replaceAll('İ', 'i')
    .toLowerCase()
}

/** Where the unit at this offset of `loosely(text)` is in `text`. */
function offsetOf(text: string, looseOffset: number): number {
  let offset = looseOffset
  for (const { index, 0: run } of text.matchAll(blanks)) {
    if (index > offset) break
    offset += run.length
  }
  return offset
}

/** The length of the white space of `text` before (-1) or behind (1) `at`, if `find` has some at that end. */
function blanksLike(find: string, text: string, at: number, step: -1 | 1): number {
  const edge =
    step < 0 ? find.slice(0, -find.trimStart().length) : find.slice(find.trimEnd().length)
  if (edge === '') return 0
  const blank = edge.includes('\n') ? /\s/ : /[^\S\n]/
  let length = 0
  while (blank.test(text.charAt(step < 0 ? at - length - 1 : at + length))) length++
  return length
}

function quote(passage: string): string {
  const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify(passage).replace(hidden, escaped)
}
