/** Applies a choice to a conflict's current text, and keeps what was written after the merge [H10]. */
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { indentOf } from '../../../../src-shared/merging/segments.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { firstNumberAt, numberingFrom } from '../list-numbers.ts'
import { changesOf, type Replacement, replacementsOf } from '../replacements.ts'
import { pairedByWords, splitText } from './passages.ts'
import type { Excerpt, Swap } from './swaps.ts'

/** What replaces `range` of `text`. `since` leads from the merged text to `text`. */
export function chosenText(
  text: string,
  range: Span,
  swaps: readonly Swap[],
  since: readonly Changes[],
): string {
  const now = text.slice(range.from, range.to)
  const current = (excerpt: Excerpt): Excerpt => {
    const mapped = since.reduce<Span>(mapRange, excerpt)
    const from = Math.min(Math.max(0, mapped.from - range.from), now.length)
    const to = Math.min(Math.max(from, mapped.to - range.from), now.length)
    return narrowed({ from, to, text: now.slice(from, to) }, excerpt.text)
  }
  const edits = swaps.flatMap(({ rejected, chosen, completed }): Replacement[] => {
    const lost = current(rejected)
    const replace = (by: string) => [{ ...lost, insert: carried(rejected.text, lost.text, by) }]
    if (typeof chosen === 'string') return replace(chosen)
    const kept = current(chosen)
    const removal = { ...lost, insert: '' }
    if (kept.text.trim() === '') {
      // The chosen version was deleted or moved by hand.
      const isBack = text.includes(chosen.text) && lost.text === rejected.text
      return isBack ? [removal] : replace(completed ?? chosen.text)
    }
    if (lost.text.trim() === '') return []
    const target = completed === undefined ? kept.text : carried(chosen.text, kept.text, completed)
    const insert = carried(rejected.text, lost.text, target)
    // Sub-items must not lose their parent.
    const below = /^[ \t]*\r?\n([^\n]*)/.exec(now.slice(lost.to))?.[1] ?? ''
    const isParent = lost.from < kept.from && indentOf(below) > indentOf(lost.text)
    return isParent
      ? [
          { ...lost, insert },
          { ...kept, insert: '' },
        ]
      : [removal, { ...kept, insert }]
  })
  const result = edited(now, edits)
  const first = firstNumberAt(now, 0)
  return first === null ? result : splice(result, numberingFrom(result, [{ at: 0, first }]))
}

/** Leaves out the sentences and lines that were added at the edges of a single passage. */
function narrowed(excerpt: Excerpt, original: string): Excerpt {
  if (excerpt.text === original) return excerpt
  const before = splitText(original).passages
  const after = splitText(excerpt.text).passages
  const [best] = before.length === 1 ? pairedByWords(before, after).values() : []
  if (best === undefined) return excerpt
  return { from: excerpt.from + best.from, to: excerpt.from + best.to, text: best.text }
}

/** A passage that is removed takes the smaller of the gaps beside it along. */
function edited(text: string, edits: readonly Replacement[]): string {
  const breaksIn = (gap: string): number => gap.split('\n').length
  let result = text
  let rest = text.length
  for (const { from, to, insert } of edits.toSorted((a, b) => b.from - a.from)) {
    if (from > rest || (from === to && insert === '')) continue
    let left = result.slice(0, from)
    let right = result.slice(Math.min(to, rest))
    if (insert === '') {
      const before = left.slice(left.trimEnd().length)
      const after = /^(?:\s*\n|\s*)/.exec(right)?.[0] ?? ''
      const isLeft = right === '' || (left !== '' && breaksIn(before) < breaksIn(after))
      if (isLeft) left = left.trimEnd()
      else right = right.slice(after.length)
    }
    result = left + insert + right
    rest = left.length
  }
  return result
}

const itemNumber = /^(\s*)\d{1,9}(?=[.)]\s)/

/** `target` with the edits that led from `before` to `after`. If they changed a disputed word, the edited passages follow it instead. */
function carried(before: string, after: string, target: string): string {
  const number = itemNumber.exec(target)?.[0]
  const [old, now] = [before, after].map((each) =>
    number === undefined ? each : each.replace(itemNumber, number),
  ) as [string, string]
  if (old === now || (now.trim() === '' && old !== '')) return target
  if (old === target || now === target) return now
  const own = replacementsOf(old, diff(old, target))
  const isSame = (a: Replacement, b: Replacement): boolean =>
    a.from === b.from && a.to === b.to && a.insert === b.insert
  const collide = (a: Replacement, b: Replacement): boolean => a.from < b.to && b.from < a.to
  const later = replacementsOf(old, diff(old, now)).filter(
    (edit) =>
      !own.some((each) => isSame(each, edit) || (edit.insert === '' && collide(each, edit))),
  )
  if (!later.some((edit) => own.some((each) => collide(each, edit)))) {
    const all = [...own, ...later].sort((a, b) => a.from - b.from || a.to - b.to)
    return splice(old, changesOf(all, old.length))
  }
  const known = splitText(`${old}\n${target}`).counts
  const written = splitText(now).passages.filter(({ key }) => !known.has(key))
  const lineBreak = /\r?\n/.exec(old + target)?.[0] ?? '\n'
  return written.reduce(
    (all, { form, text }) => all + (all === '' ? '' : form === 'sentence' ? ' ' : lineBreak) + text,
    target,
  )
}
