/** What a merge of people's edits must never do. Words are counted without the merger's tokenizer. */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { type HumanCase, inventedWords, wordsIn } from './human-edits.ts'

/** A shorter word may stand in unrelated lines by chance. */
const tellingLengthMin = 4

export function faultsOf({ base, first, second }: HumanCase): string[] {
  const { text, conflicts } = merge(base, first, second)
  const faults = inventedWords(text, [first, second]).map((word) => `invented: ${word}`)
  let end = 0
  for (const conflict of conflicts) {
    const spans = [conflict.base, conflict.committed, conflict.ours, conflict.merged]
    const fits = [base, first, second, text].every(
      ({ length }, at) =>
        spans[at].from >= 0 && spans[at].from <= spans[at].to && spans[at].to <= length,
    )
    if (!fits || conflict.merged.from < end) faults.push('range: outside its text, or out of order')
    end = conflict.merged.to
  }
  if (conflicts.length > 0) return faults
  // Counted apart, or a word that enters a property would make up for one that leaves the body.
  const texts = [base, first, second, text]
  const matters = texts.map((each) => /^---\n[\s\S]*?\n---(?:\n|$)/.exec(each)?.[0] ?? '')
  const bodies = texts.map((each, at) => each.slice(matters[at].length))
  return [...faults, ...lostOrDoubled(matters), ...lostOrDoubled(bodies)]
}

/** `texts`: the base, both sides and the result. */
function lostOrDoubled(texts: readonly string[]): string[] {
  const faults: string[] = []
  // The x of a ticked task is no word, and equal items are the same in any case.
  const counts = texts.map((each) => countsOf(wordsIn(each.replace(/\[[xX]\]/g, '').toLowerCase())))
  for (const word of new Set(counts.flatMap((each) => [...each.keys()]))) {
    const [before, one, other, after] = counts.map((each) => each.get(word) ?? 0)
    if (before === 0 && after === 0) faults.push(`lost: ${word}`)
    const most = before + Math.max(0, one - before) + Math.max(0, other - before)
    if (after > most && word.length >= tellingLengthMin) faults.push(`doubled: ${word}`)
  }
  return faults
}

/**
 * `common` is the base after a change that both sides made. A line that it added or changed must not multiply, unless a side
 * moved or edited it again: then the two are different additions.
 */
export function repeatedLines(common: string, { base, first, second }: HumanCase): string[] {
  const { text, conflicts } = merge(base, first, second)
  if (conflicts.length > 0) return []
  const linesOf = (each: string) =>
    each
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => line.replace(/^\d+\. /, '1. '))
  const timesIn = (each: string, line: string) => linesOf(each).filter((one) => one === line).length
  const isBetweenSame = (side: string, at: number) => {
    const around = ['', ...linesOf(common), ''].slice(at, at + 3)
    return ['', '', ...linesOf(side), '', ''].join('\n').includes(`\n${around.join('\n')}\n`)
  }
  return linesOf(common).filter((line, at) => {
    const times = timesIn(common, line)
    const isKept = (side: string) => timesIn(side, line) === times && isBetweenSame(side, at)
    const isNew = timesIn(base, line) === 0
    return isNew && isKept(first) && isKept(second) && timesIn(text, line) !== times
  })
}
