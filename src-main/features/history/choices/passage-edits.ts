/** Edits of whole passages: removing one with its white space, and carrying the later edits of one over to another. */

import { lineBreakOf, lineEnd } from '../../../../src-shared/basics/line-break.ts'
import { applyEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { changesOf, diff } from '../../../../src-shared/merging/diff.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { replacementsOf } from '../replacements.ts'

export interface PassageEdit extends Edit {
  /** Tells the edits of one conflict from those of others. */
  readonly conflict?: number
}

/** Neighboring removals, or one other edit. */
interface Run extends Edit {
  readonly conflicts: readonly number[]
  /** The white space between the removals. */
  readonly gaps: readonly string[]
}

const isBlank = (text: string, from: number, to: number): boolean =>
  text.slice(from, to).trim() === ''

/** What stands between the passage and one that is put beside it: a line break if it has its line to itself. */
export function separatorAt(text: string, { from, to }: Span): string {
  const start = from === 0 ? 0 : text.lastIndexOf('\n', from - 1) + 1
  const isLine = isBlank(text, start, from) && isBlank(text, to, lineEnd(text, to))
  return isLine ? lineBreakOf(text) : ' '
}

export function replacePassages(text: string, edits: readonly Edit[]): string {
  return applyEdits(text, withGaps(text, edits))
}

/**
 * Sorts the edits, and makes each that removes a passage also remove the white space on one side of it. That is the side towards the chosen
 * version, and otherwise the one with fewer line breaks.
 */
export function withGaps(text: string, edits: readonly PassageEdit[]): readonly Edit[] {
  const runs: Run[] = []
  for (const edit of edits.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
    const { conflict = 0 } = edit
    const last = runs.at(-1)
    const from = Math.max(edit.from, last?.to ?? 0)
    const to = Math.max(from, edit.to)
    if (from === to && edit.insert === '') continue
    if (last?.insert === '' && edit.insert === '' && isBlank(text, last.to, from))
      runs[runs.length - 1] = {
        ...last,
        to,
        conflicts: [...last.conflicts, conflict],
        gaps: [...last.gaps, text.slice(last.to, from)],
      }
    else runs.push({ from, to, insert: edit.insert, conflicts: [conflict], gaps: [] })
  }
  const breaksIn = (gap: string): number => gap.split('\n').length
  return runs.map((run, at) => {
    if (run.insert !== '') return run
    const start = runs[at - 1]?.to ?? 0
    const end = runs[at + 1]?.from ?? text.length
    const left = text.slice(start, run.from)
    const right = text.slice(run.to, end)
    const before = left.slice(left.trimEnd().length)
    const after = /^(?:\s*\n|\s*)/.exec(right)?.[0] ?? ''
    const isOwn = (other?: Run) => other?.conflicts.some((each) => run.conflicts.includes(each))
    const touchesLeft = isOwn(runs[at - 1]) === true && before === left
    const touchesRight = isOwn(runs[at + 1]) === true && right.trim() === ''
    if (touchesLeft && touchesRight) {
      // The chosen versions of two conflicts become neighbors. A break between their paragraphs must stay.
      const [widest = ''] = [before, ...run.gaps, after].sort((a, b) => breaksIn(b) - breaksIn(a))
      return { from: start, to: run.to + after.length, insert: widest }
    }
    const isLast = at === runs.length - 1 && right.trim() === ''
    const isFirst = at === 0 && before === left
    const hasFewerBreaks = !isFirst && (isLast || breaksIn(before) < breaksIn(after))
    const isLeft = touchesLeft || (!touchesRight && hasFewerBreaks)
    return isLeft
      ? { ...run, from: run.from - before.length }
      : { ...run, to: run.to + after.length }
  })
}

const itemNumber = /^(\s*)\d{1,9}(?=[.)]\s)/

/** `text` with the list number of `target`, if both have one. */
export function withNumberOf(target: string, text: string): string {
  const number = itemNumber.exec(target)?.[0]
  return number === undefined ? text : text.replace(itemNumber, number)
}

/** Applies to `target` the edits that led from `old` to `now`. Null: they touch words in which `target` differs too. */
export function reapplyEdits(old: string, now: string, target: string): string | null {
  if (old === now || (now.trim() === '' && old !== '')) return target
  if (old === target || now === target) return now
  const toTarget = replacementsOf(old, diff(old, target))
  const isSame = (a: Edit, b: Edit): boolean =>
    a.from === b.from && a.to === b.to && a.insert === b.insert
  const collide = (a: Edit, b: Edit): boolean => a.from < b.to && b.from < a.to
  const later = replacementsOf(old, diff(old, now)).filter(
    (edit) =>
      !toTarget.some((each) => isSame(each, edit) || (edit.insert === '' && collide(each, edit))),
  )
  if (later.some((edit) => toTarget.some((each) => collide(each, edit)))) return null
  const all = [...toTarget, ...later].sort((a, b) => a.from - b.from || a.to - b.to)
  return splice(old, changesOf(all, old.length))
}
