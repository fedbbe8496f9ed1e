/** Matches a regular expression in a text. It may take any time, so only the worker calls it. */

import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { expand, wordCharacters } from '../../../src-shared/notes/replacement-syntax.ts'

export const patternMatchesMax = 50_000

export interface PatternRequest {
  readonly text: string
  readonly pattern: string
  readonly replacement: string
  readonly caseSensitive: boolean
  readonly wholeWord: boolean
}

/**
 * Matches are in order, do not overlap, and split neither a character nor a CR LF. `insert` is the replacement, with the match's
 * groups filled in.
 */
export type PatternMatch = Edit

export type PatternResult =
  | { readonly kind: 'matches'; readonly matches: readonly PatternMatch[] }
  | { readonly kind: 'invalid'; readonly reason: string }
  | { readonly kind: 'too-many' | 'too-slow' | 'failed' }

const wordCharacter = `[${wordCharacters}]`

export function matchPattern(request: PatternRequest): PatternResult {
  const { text, pattern, replacement, caseSensitive, wholeWord } = request
  const flags = caseSensitive ? 'gmu' : 'gimu'
  let expression: RegExp
  try {
    // By itself first: `a)(b` would be valid inside the group.
    expression = new RegExp(pattern, flags)
    if (wholeWord)
      expression = new RegExp(`(?<!${wordCharacter})(?:${pattern})(?!${wordCharacter})`, flags)
  } catch (error) {
    return { kind: 'invalid', reason: String(error).split(': ').at(-1) ?? '' }
  }
  const splits = (at: number): boolean =>
    (text[at - 1] === '\r' && text[at] === '\n') || (text.codePointAt(at - 1) ?? 0) > 0xffff
  const matches: PatternMatch[] = []
  for (const match of text.matchAll(expression)) {
    const end = match.index + match[0].length
    // A CR LF belongs to the match that has its LF.
    const from = match.index - (splits(match.index) ? 1 : 0)
    const to = end - (splits(end) ? 1 : 0)
    if (from === to && (from !== match.index || to !== end)) continue
    if (matches.length === patternMatchesMax) return { kind: 'too-many' }
    matches.push({ from, to, insert: expand(replacement, match, match.groups) })
  }
  return { kind: 'matches', matches }
}
