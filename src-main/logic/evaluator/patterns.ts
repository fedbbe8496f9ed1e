/** Regular expressions. They run on RE2, whose time is linear in the text: JavaScript's own can take forever. */

import { RE2JS } from 're2js'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { Fault, overLimit } from '../../../src-shared/views/faults.ts'
import { patternLengthMax, patternSizeMax } from '../../../src-shared/views/limits.ts'
import { invalidPattern } from './expression.ts'
import { withClassesWrittenOut } from './unicode-classes.ts'

export interface Pattern {
  readonly kind: 'regexp'
  /** With its slashes and flags. */
  readonly text: string
  readonly isGlobal: boolean
  readonly program: RE2JS
}

export interface Match extends Span {
  /** The whole match comes first. */
  readonly groups: readonly string[]
}

const flagBits: Readonly<Record<string, number>> = {
  i: RE2JS.CASE_INSENSITIVE,
  m: RE2JS.MULTILINE,
  s: RE2JS.DOTALL,
}

/** RE2 does this many instructions on a character in about the time of a step. */
const instructionsPerStep = 2

/** `onClass` is called for each Unicode class that must be looked up. */
export function compilePattern(source: string, flags: string, onClass: () => void): Pattern {
  if (source.length > patternLengthMax) throw overLimit('patternLengthMax', patternLengthMax)
  const lookbehinds = /\(\?<[=!]/.test(source) ? RE2JS.LOOKBEHINDS : 0
  const bits = [...flags].reduce((sum, flag) => sum | (flagBits[flag] ?? 0), lookbehinds)
  const program = compile(withClassesWrittenOut(source, onClass), bits)
  if (program.programSize() > patternSizeMax) throw overLimit('patternSizeMax', patternSizeMax)
  return { kind: 'regexp', text: `/${source}/${flags}`, isGlobal: flags.includes('g'), program }
}

const looksAheadOrBack = /\(\?[=!]|\\[1-9k]/
const unsupportedPattern = message(
  'view.pattern',
  'This pattern isn’t valid. Patterns can’t look ahead or refer back to a group.',
)

function compile(source: string, flags: number): RE2JS {
  try {
    return RE2JS.compile(RE2JS.translateRegExp(source), flags)
  } catch {
    throw new Fault('written', looksAheadOrBack.test(source) ? unsupportedPattern : invalidPattern)
  }
}

type Spend = (steps: number) => void

function costOf({ program }: Pattern, length: number): number {
  return Math.ceil(((length + 1) * program.programSize()) / instructionsPerStep)
}

export function isMatch(pattern: Pattern, text: string, spend: Spend): boolean {
  spend(costOf(pattern, text.length))
  return pattern.program.test(text)
}

export function* matchesOf(pattern: Pattern, text: string, spend: Spend): Generator<Match> {
  const matcher = pattern.program.matcher(text)
  for (let from = 0; ; from = matcher.end()) {
    // Each search may read to the end before it settles for a short match.
    spend(costOf(pattern, text.length - from))
    if (!matcher.find()) return
    const groups = Array.from(
      { length: matcher.groupCount() + 1 },
      (_, group) => matcher.group(group) ?? '',
    )
    yield { from: matcher.start(), to: matcher.end(), groups }
  }
}
