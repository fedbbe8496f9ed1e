/** Replaces parts of the three texts before a merge, and maps its conflicts back. */
import type { Span } from '../markdown/span.ts'
import type { MergeConflict } from './merged-text.ts'
import type { Three } from './three.ts'

export interface Replacement extends Span {
  readonly text: string
}

/** The new text, and where a span that is not inside a replaced one comes to stand. */
interface Replaced {
  readonly text: string
  forwards(span: Span): Span
  backwards(span: Span): Span
}

export function applyReplacements(text: string, replacements: readonly Replacement[]): Replaced {
  const sorted = replacements.toSorted((a, b) => a.from - b.from)
  const parts = sorted.map((each, at) => text.slice(sorted[at - 1]?.to ?? 0, each.from) + each.text)
  const growthOf = (each: Replacement) => each.text.length - (each.to - each.from)
  const forwards = (position: number) =>
    sorted.reduce((sum, each) => (each.from < position ? sum + growthOf(each) : sum), position)
  const backwards = (position: number) =>
    sorted.reduce(
      (sum, each) => (each.from < sum ? Math.max(each.from, sum - growthOf(each)) : sum),
      position,
    )
  return {
    text: parts.join('') + text.slice(sorted.at(-1)?.to ?? 0),
    forwards: ({ from, to }) => ({ from: forwards(from), to: forwards(to) }),
    backwards: ({ from, to }) => ({ from: backwards(from), to: backwards(to) }),
  }
}

/** The conflict with its sides' ranges in the texts as they were before. */
export function inOriginals(conflict: MergeConflict, texts: Three<Replaced>): MergeConflict {
  return {
    base: texts[0].backwards(conflict.base),
    committed: texts[1].backwards(conflict.committed),
    ours: texts[2].backwards(conflict.ours),
    merged: conflict.merged,
  }
}
