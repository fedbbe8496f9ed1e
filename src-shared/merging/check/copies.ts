/** Lists a new paragraph that both sides added, and that stands twice. It may belong to two entries, so both copies stay. */
import { joinConflicts, type MergedText } from '../merged-text.ts'
import type { Outline } from '../outline.ts'
import { mapThree, type Three } from '../three.ts'
import { wordPartsIn } from './compared.ts'

/** A shorter text may well stand under two headings, or in two lists. */
export const copiedWordsMin = 8

export function withCopiesListed(
  versions: Three<Outline>,
  result: Outline,
  merged: MergedText,
): MergedText {
  const blocksIn = ({ text, blocks }: Outline) =>
    Map.groupBy(blocks, ({ from, to }) => text.slice(from, to))
  const headingAbove = (side: 1 | 2, at: number) =>
    /.*^(#+ [^\n]*)/msy.exec(versions[side].text.slice(0, at))?.[1]
  const [, committed, ours] = mapThree(versions, blocksIn)
  const conflicts = [...blocksIn(result)].flatMap(([text, [, copy]]) => {
    const [one, ...more] = committed.get(text) ?? []
    const [own, ...others] = ours.get(text) ?? []
    if (!copy || !one || !own || more[0] || others[0] || versions[0].text.includes(text)) return []
    const isField = versions[0].text.includes(text.replace(/(?<=:)[ *].*/s, ''))
    const isProse = !isField && /^(?![-*+#]+ |\d+[.)] ).*\p{L}/u.test(text)
    const isOdd = isProse && headingAbove(1, one.from) === headingAbove(2, own.from)
    if (!isOdd && wordPartsIn(text).length < copiedWordsMin) return []
    return { base: { from: 0, to: 0 }, committed: one, ours: own, merged: copy }
  })
  return { ...merged, conflicts: joinConflicts(merged.conflicts, conflicts) }
}
