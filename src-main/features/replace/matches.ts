/** Finds a query in one text, and fills in each match's replacement. */

import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import type { ReplaceQuery } from '../../../src-shared/ipc/replace.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { expand, wordCharacters } from '../../../src-shared/notes/replacement-syntax.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import {
  compileProgram,
  offsetsWithCr,
  type Program,
} from '../../../src-shared/notes/search-regex.ts'
import { withLineBreaksOf } from '../../core/notes/writes/passage.ts'

type Matcher = ReturnType<Program['matcher']>

/** The most that the references of one replacement may stand for, in UTF-16 units. */
export const filledLengthMax = 32 * 1024 * 1024

const restOfWord = new RegExp(`(?<=[${wordCharacters}])[${wordCharacters}]*`, 'uy')
const anySize = Number.POSITIVE_INFINITY

/** Each note asks for the same query in turn. */
let latest: { readonly key: string; readonly program: Outcome<Program, Text> } | null = null

export function programOf(query: ReplaceQuery): Outcome<Program, Text> {
  const key = JSON.stringify(query)
  if (latest?.key !== key) latest = { key, program: compile(query) }
  return latest.program
}

/** RE2 cannot look ahead. So for whole words the match is group 1, and the program also takes the character behind it. */
function compile({ find, regex, wholeWord, caseSensitive }: ReplaceQuery): Outcome<Program, Text> {
  const literal = find.replaceAll('\r\n', '\n').replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
  const source = regex ? find : literal
  // By itself first: `a)(b` would be valid inside the group.
  const alone = compileProgram(source, { caseSensitive, sizeMax: regex ? undefined : anySize })
  if (!alone.ok || !wholeWord) return alone
  return compileProgram(`(${source})(?:[^${wordCharacters}]|$)`, {
    caseSensitive,
    sizeMax: anySize,
  })
}

/**
 * In order, without those that would change nothing. None splits a character or a CR LF. Null stands for one whose groups could fill
 * the memory. The query must be valid.
 */
export function* matchesIn(source: string, query: ReplaceQuery): Iterable<Edit | null> {
  const program = programOf(query)
  const text = source.replaceAll('\r\n', '\n')
  if (!program.ok || !program.value.test(text)) return
  const matcher = program.value.matcher(text)
  const whole = query.wholeWord ? 1 : 0
  const inSource = offsetsWithCr(source)
  const lineBreak = withLineBreaksOf(source, '\n')
  const groupAt = (group: number): string =>
    matcher.start(group) < 0
      ? ''
      : source.slice(inSource(matcher.start(group)), inSource(matcher.end(group)))
  const references = query.regex ? query.replace.split('$').length - 1 : 0
  for (const { from, to } of spansOf(matcher, text, whole)) {
    if (references * (to - from) > filledLengthMax) return yield null
    const filled = query.regex ? fill(query.replace, program.value, groupAt, whole) : query.replace
    const insert = lineBreak === '\n' ? filled : filled.replace(/\r?\n/g, lineBreak)
    if (insert !== groupAt(whole)) yield { from: inSource(from), to: inSource(to), insert }
  }
}

/** As in `sed`, no empty match follows another match directly, or the text's last line break. */
function* spansOf(matcher: Matcher, text: string, whole: number) {
  const behind = (at: number): number => at + (isInsidePair(text, at + 1) ? 2 : 1)
  let lastEnd = -1
  for (let at = 0; at <= text.length && matcher.find(at);) {
    const from = matcher.start(whole)
    const to = matcher.end(whole)
    restOfWord.lastIndex = from
    if (whole > 0 && restOfWord.test(text)) {
      at = behind(restOfWord.lastIndex)
      continue
    }
    const isOnNoLine = from === text.length && (text === '' || text.endsWith('\n'))
    if (from < to || (from !== lastEnd && !isOnNoLine)) yield { from, to }
    lastEnd = to
    at = from < to ? to : behind(to)
  }
}

function fill(
  replacement: string,
  program: Program,
  groupAt: (group: number) => string,
  whole: number,
): string {
  const length = program.groupCount() + 1 - whole
  const groups = Array.from({ length }, (_, group) => groupAt(group + whole))
  const named = Object.entries(program.namedGroups()).map(([name, group]) => [name, groupAt(group)])
  return expand(replacement, groups, Object.fromEntries(named))
}
