/** A search that is one regular expression. It runs on RE2, whose time is linear in the text. Load this file when it is needed. */
import { RE2JS } from 're2js'
import { firstWhere } from '../basics/collections.ts'
import { fail, type Outcome, ok } from '../basics/outcome.ts'
import type { Text } from '../i18n/fields.ts'
import { message } from '../i18n/message.ts'
import type { Span } from '../markdown/span.ts'
import type { SearchRegex } from './search-matches.ts'

/** The instructions of a compiled expression. A repetition such as `x{50}` counts fifty times. */
export const regexSizeMax = 1_000
/** A long text is searched in pieces, so that the caller can pause. A piece costs at most about this many instructions. */
const pieceStepsMax = 1_000_000
const pieceLengthMin = 4_000
/** Pieces overlap by this much, so they find every match of up to this length. */
export const matchLengthMax = 1_000
/** If they find none, a second pass looks for a longer match. It takes this many instructions at a time, which is the whole of nearly every text. */
export const longPieceStepsMax = 20_000_000

const invalid = message('search.regex-invalid', 'This isn’t a valid regular expression.')
const unsupported = message(
  'search.regex-unsupported',
  'A regular expression can’t look ahead or refer back to a group.',
)
const tooLarge = message('search.regex-too-large', 'This regular expression is too complex.')

export type Program = RE2JS

/** `^` and `$` match at each line. */
export function compileProgram(
  source: string,
  { caseSensitive = false, sizeMax = regexSizeMax } = {},
): Outcome<Program, Text> {
  const lookbehinds = /\(\?<[=!]/.test(source) ? RE2JS.LOOKBEHINDS : 0
  const flags = (caseSensitive ? 0 : RE2JS.CASE_INSENSITIVE) | RE2JS.MULTILINE | lookbehinds
  try {
    const program = RE2JS.compile(RE2JS.translateRegExp(source), flags)
    return program.programSize() > sizeMax ? fail(tooLarge) : ok(program)
  } catch {
    return fail(/\(\?[=!]|\\[1-9k]/.test(source) ? unsupported : invalid)
  }
}

/** Case is ignored. */
export function compileRegex(source: string): Outcome<SearchRegex, Text> {
  const compiled = compileProgram(source)
  if (!compiled.ok) return compiled
  const program = compiled.value
  const pieceLength = Math.max(pieceLengthMin, Math.floor(pieceStepsMax / program.programSize()))
  const longPieceLength = Math.floor(longPieceStepsMax / program.programSize())
  const mayMatchLong = /[*+{]/.test(source)
  return ok({
    test: (line) => program.test(line),
    *scan(text) {
      let isFound = false
      for (const piece of piecesOf(text, pieceLength, matchLengthMax)) {
        for (const match of matchesIn(program, text, piece)) {
          if (touchesCut(text, piece, match)) continue
          isFound = true
          yield match
        }
        yield null
      }
      if (isFound || !mayMatchLong || text.length <= pieceLength) return
      for (const piece of piecesOf(text, longPieceLength, Math.floor(longPieceLength / 2))) {
        yield* matchesIn(program, text, piece)
        yield null
      }
    },
  })
}

/** Where a piece cuts a line, `^`, `$` and `\b` match falsely. The overlap shows a true match there to the neighboring piece. */
function touchesCut(text: string, piece: Span, { from, to }: Span): boolean {
  const isAtStart = from === piece.from && from > 0 && text[from - 1] !== '\n'
  const isAtEnd = to === piece.to && !/^(?:\r?\n|$)/.test(text.slice(to, to + 2))
  return isAtStart || isAtEnd
}

/** They begin and end with a line where one is near, because `^` and `$` match at their edges. */
function* piecesOf(text: string, length: number, overlap: number): Iterable<Span> {
  const lineEndBefore = (at: number): number => {
    const found = text.slice(at - matchLengthMax, at).search(/\r?\n[^\n]*$/)
    return found < 0 ? at : at - matchLengthMax + found
  }
  let from = 0
  while (text.length - from > length) {
    const to = lineEndBefore(from + length)
    yield { from, to }
    from = lineEndBefore(to - overlap)
    from += /^\r?\n/.exec(text.slice(from, from + 2))?.[0].length ?? 0
  }
  yield { from, to: text.length }
}

/** Windows' line ends count as `\n`. */
function* matchesIn(program: RE2JS, source: string, { from, to }: Span): Iterable<Span> {
  const piece = source.slice(from, to)
  const text = piece.replaceAll('\r\n', '\n')
  // Several times as fast as finding the place.
  if (!program.test(text)) return
  const inPiece = offsetsWithCr(piece)
  const inSource = (at: number): number => from + inPiece(at)
  const matcher = program.matcher(text)
  while (matcher.find()) yield { from: inSource(matcher.start()), to: inSource(matcher.end()) }
}

/** Maps an offset in `source` with `\n` for each `\r\n` to one in `source`. No result lies within such a pair. */
export function offsetsWithCr(source: string): (at: number) => number {
  const shortened = Array.from(source.matchAll(/\r\n/g), ({ index }, count) => index - count)
  return (at) => at + firstWhere(shortened, (end) => end >= at)
}
