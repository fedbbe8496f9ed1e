/** Renumbers an ordered Markdown list after a conflict's resolution has removed an item, or a deleted item was put back. */

import type { Span } from '../../../src-shared/markdown/span.ts'
import { indentOf } from '../../../src-shared/merging/segments.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { changesOf, type Replacement } from './replacements.ts'

interface ItemNumber extends Span {
  readonly value: number
}

const itemStart = /^([ \t]*)(\d{1,9})([.)])(?:\s|$)/

function lineAt(text: string, at: number): Span {
  const end = text.indexOf('\n', at)
  return {
    from: at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1,
    to: end < 0 ? text.length : end,
  }
}

/** The numbers of the item at `at` and of its siblings, in order. */
function numbersAround(text: string, at: number): readonly ItemNumber[] {
  const start = lineAt(text, at)
  const item = itemStart.exec(text.slice(start.from, start.to))
  if (item === null) return []
  const indent = indentOf(item[0])
  const walk = (first: number, next: (line: Span) => number): ItemNumber[] => {
    const found: ItemNumber[] = []
    for (let position = first; position >= 0 && position <= text.length;) {
      const line = lineAt(text, position)
      const content = text.slice(line.from, line.to)
      position = next(line)
      if (content.trim() === '' || indentOf(content) > indent + 1) continue
      const [, space = '', digits = '', sign] = itemStart.exec(content) ?? []
      if (sign !== item[3] || indentOf(content) < indent - 1) break
      const from = line.from + space.length
      found.push({ from, to: from + digits.length, value: Number(digits) })
    }
    return found
  }
  const above = walk(start.from - 1, ({ from }) => from - 1)
  return [...above.reverse(), ...walk(start.from, ({ to }) => to + 1)]
}

/** The first number of the list at `at`. Null if there is none, or if it does not count up: 1, 1, 1 and 1, 5, 9 are left alone. */
export function firstNumberAt(text: string, at: number): number | null {
  const values = numbersAround(text, at).map(({ value }) => value)
  const steps = values.slice(1).map((value, index) => value - (values[index] ?? 0))
  const countsUp = steps.includes(1) && steps.every((step) => step === 0 || step === 1)
  return countsUp ? (values[0] ?? null) : null
}

export function firstItemAt(text: string, at: number): ItemNumber | undefined {
  return numbersAround(text, at)[0]
}

export interface NumberedList {
  /** A position in the first line of any item of the list. */
  readonly at: number
  readonly first: number
}

/** Returns the changes that make each list count up from its `first` number. */
export function renumberLists(text: string, lists: readonly NumberedList[]): Changes {
  const edits = new Map<number, Replacement>()
  for (const { at, first } of lists) {
    for (const [index, { from, to, value }] of numbersAround(text, at).entries()) {
      if (value !== first + index) edits.set(from, { from, to, insert: String(first + index) })
    }
  }
  return changesOf(
    [...edits.values()].sort((a, b) => a.from - b.from),
    text.length,
  )
}
