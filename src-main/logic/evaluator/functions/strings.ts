/** The functions of strings. */

import { unreadable } from '../../../../src-shared/views/faults.ts'
import { checkLength, sizeOf } from '../budget.ts'
import { isMatch, type Match, matchesOf, type Pattern } from '../patterns.ts'
import type { Scope } from '../scope.ts'
import { is, type Value } from '../values.ts'
import { any, numberIn, type Rows, row, spread, textIn } from './rows.ts'

export const stringFunctions: Rows<string> = {
  contains: row(1, 1, (text, [part = null], scope) => containsText(text, part, scope)),
  containsAll: row(1, any, (text, args, scope) =>
    spread(args).every((part) => containsText(text, part, scope)),
  ),
  containsAny: row(1, any, (text, args, scope) =>
    spread(args).some((part) => containsText(text, part, scope)),
  ),
  startsWith: row(1, 1, (text, [part]) => part !== null && text.startsWith(textIn(part))),
  endsWith: row(1, 1, (text, [part]) => part !== null && text.endsWith(textIn(part))),
  lower: row(0, 0, (text) => text.toLowerCase()),
  upper: row(0, 0, (text) => text.toUpperCase()),
  title: row(0, 0, (text) =>
    text.replace(/(?<![\p{L}\p{M}\p{N}'’])\p{L}/gu, (letter) => letter.toUpperCase()),
  ),
  trim: row(0, 0, (text) => text.trim()),
  reverse: row(0, 0, (text) => [...text].reverse().join('')),
  slice: row(1, 2, (text, [from, to]) => text.slice(numberIn(from), numberIn(to))),
  repeat: row(1, 1, (text, [times]) => {
    const count = Math.trunc(numberIn(times) ?? 0)
    if (count < 0) throw unreadable(String(count), 'count')
    checkLength(text.length * count)
    return text === '' ? '' : text.repeat(count)
  }),
  replace: row(2, 2, (text, [found = null, by], scope) => {
    if (is(found, 'regexp')) return replaceMatches(text, found, textIn(by), scope)
    const parts = split(text, textIn(found), scope)
    checkLength(text.length + (parts.length - 1) * (textIn(by).length - textIn(found).length))
    return parts.join(textIn(by))
  }),
  split: row(1, 2, (text, [separator = null, count], scope) => {
    const parts = is(separator, 'regexp')
      ? splitAtMatches(text, separator, scope)
      : split(text, textIn(separator), scope)
    const kept = numberIn(count) ?? -1
    return kept < 0 ? parts : parts.slice(0, kept)
  }),
}

export const patternFunctions: Rows<Pattern> = {
  matches: row(
    1,
    1,
    (pattern, [text], { budget }) =>
      text !== null && isMatch(pattern, textIn(text), (steps) => budget.spend(steps)),
  ),
}

/** A search may compare much of a long part at each place in the text. */
function payForSearch(text: string, part: string, { budget }: Scope): void {
  budget.spend(sizeOf(text) * Math.ceil(part.length / 32))
}

/** Ignores case. */
export function containsText(text: string, value: Value, scope: Scope): boolean {
  const part = textIn(value)
  payForSearch(text, part, scope)
  return value !== null && text.toLowerCase().includes(part.toLowerCase())
}

function split(text: string, separator: string, scope: Scope): readonly string[] {
  payForSearch(text, separator, scope)
  return separator === '' ? [...text] : text.split(separator)
}

function matches(text: string, pattern: Pattern, { budget }: Scope): Iterable<Match> {
  return matchesOf(pattern, text, (steps) => budget.spend(steps))
}

function splitAtMatches(text: string, pattern: Pattern, scope: Scope): readonly string[] {
  const parts: string[] = []
  let end = 0
  for (const { from, to } of matches(text, pattern, scope)) {
    if (to === end || from === text.length) continue
    parts.push(text.slice(end, from))
    end = to
  }
  return [...parts, text.slice(end)]
}

/** `by` may hold `$1`, `$&` and `$$`. */
function replaceMatches(text: string, pattern: Pattern, by: string, scope: Scope): string {
  let result = ''
  let end = 0
  for (const { from, to, groups } of matches(text, pattern, scope)) {
    scope.budget.spend(by.length)
    let length = result.length + from - end
    const filled = by.replace(/\$([$&]|[1-9])/g, (whole, name: string) => {
      const group = name === '$' ? '$' : (groups[name === '&' ? 0 : Number(name)] ?? whole)
      length += group.length
      checkLength(length)
      return group
    })
    result += text.slice(end, from) + filled
    checkLength(result.length)
    end = to
    if (!pattern.isGlobal) break
  }
  return result + text.slice(end)
}
