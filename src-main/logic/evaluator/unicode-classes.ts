/** RE2 knows `\p{Han}` and `\p{L}`, but not JavaScript's `\p{Script=Han}`, `\p{sc=Hani}` or `\p{Letter}`. These are written out as ranges. */
import { RE2JS } from 're2js'
import { Fault } from '../../../src-shared/views/faults.ts'
import { unknownClass } from './expression.ts'

/** `onClass` is called before each class that is written out. */
export function withClassesWrittenOut(source: string, onClass: () => void): string {
  let isInBrackets = false
  return source.replace(/\\[pP]\{[^}]*\}|\\.|[[\]]/gs, (token) => {
    if (token.length === 1) isInBrackets = token === '['
    if (token.length <= 2 || isKnownToRe2(token)) return token
    onClass()
    return isInBrackets ? rangesOf(token) : `[${rangesOf(token)}]`
  })
}

function isKnownToRe2(token: string): boolean {
  try {
    RE2JS.compile(token)
    return true
  } catch {
    return false
  }
}

/** Only valid names are kept, and Unicode has a few thousand. */
const knownRanges = new Map<string, string>()
const codePointMax = 0x10ffff

function rangesOf(token: string): string {
  const known = knownRanges.get(token)
  if (known !== undefined) return known
  const member = nativeClass(token)
  let ranges = ''
  let from: number | null = null
  for (let code = 0; code <= codePointMax + 1; code++) {
    const isMember = code <= codePointMax && member.test(String.fromCodePoint(code))
    if (isMember) from ??= code
    else if (from !== null) {
      ranges += `\\u{${from.toString(16)}}-\\u{${(code - 1).toString(16)}}`
      from = null
    }
  }
  knownRanges.set(token, ranges)
  return ranges
}

function nativeClass(token: string): RegExp {
  try {
    return new RegExp(token, 'u')
  } catch {
    throw new Fault('written', unknownClass)
  }
}
