import type { Span } from './span.ts'

export interface Edit extends Span {
  readonly insert: string
}

/** The edits in the order of the text. Repetitions, and edits that overlap an earlier one, are dropped. */
export function disjointEdits(edits: readonly Edit[]): Edit[] {
  const kept: Edit[] = []
  for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
    const last = kept.at(-1)
    if (last === undefined || (edit.from >= last.to && edit.to > last.from)) kept.push(edit)
  }
  return kept
}

/** All offsets refer to `text` as given. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  let [result, at] = ['', 0]
  for (const { from, to, insert } of disjointEdits(edits)) {
    result += text.slice(at, from) + insert
    at = to
  }
  return result + text.slice(at)
}
