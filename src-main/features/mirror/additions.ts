/** [I22] Tells an editor's old buffer, to which something was added, from a new file that only resembles it, such as the next invoice. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { comparedWords } from '../../logic/matching/resemblance.ts'
import { countWords, surplus } from '../../logic/matching/words.ts'
import { writingOf } from '../../logic/matching/writing.ts'

/** A heading, a label, a question, or the head of a table. */
const prompt = /^#{1,6}\s|[:?：？][*_]*$|^\|[-|:\s]+$/
const itemOrRow = /^(?:[-*+]|\d+[.)])\s|^\|/

/** Whether `after` has all of `before` unchanged, and fills in none of its blanks. */
export function onlyAdds(kind: DataKind | null, before: string, after: string): boolean {
  if (writingOf(kind, before).kind !== 'words') return keepsWords(before, after)
  const old = linesOf(before)
  let found = 0
  for (const line of linesOf(after)) {
    if (line === old[found]) found++
    else if (isBlankAfter(old, found - 1)) return false
  }
  return found === old.length
}

export function keepsWords(before: string, after: string): boolean {
  return surplus(comparedWords(before), comparedWords(after)) === 0
}

/** Whether both texts have a line with words that `before` lacks. */
export function sharesNewLine(before: string, one: string, other: string): boolean {
  const old = new Set(linesOf(before))
  const added = new Set(linesOf(one).filter((line) => !old.has(line) && countWords(line).size > 0))
  return linesOf(other).some((line) => added.has(line))
}

/** Whether something is left to fill in, as below a heading or a label. */
export function hasBlank(text: string): boolean {
  const lines = linesOf(text)
  return lines.some((_, at) => at > 0 && isBlankAfter(lines, at))
}

/** Whether `after` has new words below its first line, which may only name the note. */
export function gainsWords(before: string, after: string): boolean {
  return surplus(countWords(linesOf(after).slice(1).join('\n')), countWords(before)) > 0
}

function isBlankAfter(lines: readonly string[], at: number): boolean {
  return prompt.test(lines[at] ?? '') && !itemOrRow.test(lines[at + 1] ?? '')
}

function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim() || [])
}
