import type { Span } from './span.ts'

export interface Edit extends Span {
  readonly insert: string
}

/** The edits in the order of the text. Repetitions, and edits that overlap an earlier one, are dropped. */
export function disjointEdits(edits: readonly Edit[]): Edit[] {
  const disjoint: Edit[] = []
  for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
    const last = disjoint.at(-1)
    if (last === undefined || (edit.from >= last.to && edit.to > last.from)) disjoint.push(edit)
  }
  return disjoint
}

/** All offsets refer to `text` as given. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  let result = ''
  let at = 0
  for (const { from, to, insert } of disjointEdits(edits)) {
    result += text.slice(at, from) + insert
    at = to
  }
  return result + text.slice(at)
}

/** The edit of the pieces that differ between two texts, of which the `old` one starts at `offset`. */
export function editOfPieces(
  old: readonly string[],
  fresh: readonly string[],
  offset: number,
): Edit {
  const shorter = Math.min(old.length, fresh.length)
  let head = 0
  while (head < shorter && old[head] === fresh[head]) head++
  let tail = 0
  while (head + tail < shorter && old.at(-1 - tail) === fresh.at(-1 - tail)) tail++
  return {
    from: offset + old.slice(0, head).join('').length,
    to: offset + old.slice(0, old.length - tail).join('').length,
    insert: fresh.slice(head, fresh.length - tail).join(''),
  }
}

/** Maps ranges of `applyEdits(text, edits)` back to `text`. The ranges must be in order and not empty. */
export function spansBefore(edits: readonly Edit[], spans: readonly Span[]): Span[] {
  const ordered = disjointEdits(edits)
  let next = 0
  let shift = 0
  /** The source of the unit at this offset. */
  const sourceOf = (offset: number): Span => {
    for (let edit = ordered[next]; edit !== undefined; edit = ordered[++next]) {
      if (offset + shift < edit.from) break
      if (offset + shift < edit.from + edit.insert.length) return edit
      shift += edit.to - edit.from - edit.insert.length
    }
    return { from: offset + shift, to: offset + shift + 1 }
  }
  return spans.map(({ from, to }) => ({ from: sourceOf(from).from, to: sourceOf(to - 1).to }))
}

/** Appends each block behind an empty line. A text that ended with a line break still does. */
export function withBlocks(text: string, blocks: readonly string[], lineBreak: string): string {
  return blocks.reduce((before, block) => {
    const isEnded = before.endsWith('\n')
    const isApart = before === '' || /\n\r?\n$/.test(before)
    const gap = isApart ? '' : lineBreak.repeat(isEnded ? 1 : 2)
    return before + gap + block + (isEnded && !block.endsWith('\n') ? lineBreak : '')
  }, text)
}
