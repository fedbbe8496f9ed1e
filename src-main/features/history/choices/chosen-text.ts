/**
 * Computes a conflict's text after the user has chosen one side [H10]. The swaps from `swaps.ts` say which passages to replace in the
 * text as it was merged. The user may have edited it since, so this file finds those passages again and keeps the later edits.
 */

import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { indentOf } from '../../../../src-shared/merging/segments.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { firstNumberAt, renumberLists } from '../list-numbers.ts'
import { changesOf, type Replacement, replacementsOf } from '../replacements.ts'
import { pairByWords, splitText } from './passages.ts'
import type { Excerpt, Swap } from './swaps.ts'

/** Returns what replaces `range`, the conflict's range in the current `text`. `since` leads from the merged text to `text`. */
export function applySwaps(
  text: string,
  range: Span,
  swaps: readonly Swap[],
  since: readonly Changes[],
  keepsNumbers = false,
): string {
  const reapply = (before: string, after: string, target: string): string =>
    keepsNumbers
      ? reapplyEdits(before, after, target)
      : reapplyEdits(withNumberOf(target, before), withNumberOf(target, after), target)
  const now = text.slice(range.from, range.to)
  const locate = (excerpt: Excerpt): Excerpt => {
    const mapped = since.reduce<Span>(mapRange, excerpt)
    const from = Math.min(Math.max(0, mapped.from - range.from), now.length)
    const to = Math.min(Math.max(from, mapped.to - range.from), now.length)
    return narrowToPassage({ from, to, text: now.slice(from, to) }, excerpt.text)
  }
  const edits = swaps.flatMap(({ rejected, chosen, completed }): Replacement[] => {
    const rejectedNow = locate(rejected)
    const replace = (by: string) => [
      { ...rejectedNow, insert: reapply(rejected.text, rejectedNow.text, by) },
    ]
    if (typeof chosen === 'string') return replace(chosen)
    const chosenNow = locate(chosen)
    const removal = { ...rejectedNow, insert: '' }
    if (chosenNow.text.trim() === '') {
      // The chosen version was deleted or moved by hand.
      const wasMoved = text.includes(chosen.text) && rejectedNow.text === rejected.text
      return wasMoved ? [removal] : replace(completed ?? chosen.text)
    }
    if (rejectedNow.text.trim() === '') return []
    const target =
      completed === undefined ? chosenNow.text : reapply(chosen.text, chosenNow.text, completed)
    const insert = reapply(rejected.text, rejectedNow.text, target)
    // If the rejected passage has sub-items, the chosen one takes its place, so that they keep a parent.
    const below = /^[ \t]*\r?\n([^\n]*)/.exec(now.slice(rejectedNow.to))?.[1] ?? ''
    const isParent =
      rejectedNow.from < chosenNow.from && indentOf(below) > indentOf(rejectedNow.text)
    return isParent
      ? [
          { ...rejectedNow, insert },
          { ...chosenNow, insert: '' },
        ]
      : [removal, { ...chosenNow, insert }]
  })
  const result = applyReplacements(now, edits)
  const first = keepsNumbers ? null : firstNumberAt(now, 0)
  return first === null ? result : splice(result, renumberLists(result, [{ at: 0, first }]))
}

/** A range grows with what is typed at its edges. If it was one passage, this shrinks it to the passage most like `original`. */
function narrowToPassage(excerpt: Excerpt, original: string): Excerpt {
  if (excerpt.text === original) return excerpt
  const before = splitText(original).passages
  const after = splitText(excerpt.text).passages
  const [best] = before.length === 1 ? pairByWords(before, after).values() : []
  if (best === undefined) return excerpt
  return { from: excerpt.from + best.from, to: excerpt.from + best.to, text: best.text }
}

/** Removing a passage also removes the white space on one side of it: the side with fewer line breaks. */
function applyReplacements(text: string, edits: readonly Replacement[]): string {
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

function withNumberOf(target: string, text: string): string {
  const number = itemNumber.exec(target)?.[0]
  return number === undefined ? text : text.replace(itemNumber, number)
}

/**
 * Applies to `target` the edits that led from `old` to `now`. If they touch words in which `target` differs too, the edited
 * passages are appended to `target` instead, so that nothing is lost.
 */
function reapplyEdits(old: string, now: string, target: string): string {
  if (old === now || (now.trim() === '' && old !== '')) return target
  if (old === target || now === target) return now
  const toTarget = replacementsOf(old, diff(old, target))
  const isSame = (a: Replacement, b: Replacement): boolean =>
    a.from === b.from && a.to === b.to && a.insert === b.insert
  const collide = (a: Replacement, b: Replacement): boolean => a.from < b.to && b.from < a.to
  const later = replacementsOf(old, diff(old, now)).filter(
    (edit) =>
      !toTarget.some((each) => isSame(each, edit) || (edit.insert === '' && collide(each, edit))),
  )
  if (!later.some((edit) => toTarget.some((each) => collide(each, edit)))) {
    const all = [...toTarget, ...later].sort((a, b) => a.from - b.from || a.to - b.to)
    return splice(old, changesOf(all, old.length))
  }
  const known = splitText(`${old}\n${target}`).counts
  const written = splitText(now).passages.filter(({ key }) => !known.has(key))
  const lineBreak = lineBreakOf(old + target)
  return written.reduce(
    (all, { form, text }) => all + (all === '' ? '' : form === 'sentence' ? ' ' : lineBreak) + text,
    target,
  )
}
