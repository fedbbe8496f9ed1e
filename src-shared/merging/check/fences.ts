/** Checks that prose stays outside the fences of code, formulas and comments, and their lines inside. */
import type { Span } from '../../markdown/span.ts'
import type { Outline } from '../outline.ts'
import { mapThree, type Three } from '../three.ts'

interface Line extends Span {
  readonly text: string
  readonly isFenced: boolean
  /** The same for all lines from one fence to the next. */
  readonly stretch: number
}

/** Without the fences themselves and blank lines. */
function linesOf({ text, fenced }: Outline): readonly Line[] {
  let next = 0
  return [...text.matchAll(/[^\r\n]+/g)].flatMap(({ 0: line, index: from }) => {
    const to = from + line.length
    while ((fenced[next]?.to ?? Infinity) <= from) next++
    const block = fenced[next]
    const isFenced = block !== undefined && block.from < to
    const content = line.replace(/^[\s>]+/, '').trimEnd()
    if (content === '' || (isFenced && (block.from >= from || block.to <= to))) return []
    return { from, to, text: content, isFenced, stretch: 2 * next + Number(isFenced) }
  })
}

/**
 * Finds lines that the merge put inside a fence although the sides have them only outside, or the reverse. A line may follow
 * neighbors that a side fenced or unfenced.
 */
export function linesAcrossFences(merged: Outline, versions: Three<Outline>): readonly Span[] {
  if ([merged, ...versions].every(({ fenced }) => fenced.length === 0)) return []
  const keyOf = (text: string, isFenced: boolean) => `${isFenced} ${text}`
  const [base, ...sides] = mapThree(
    versions,
    (version) => new Set(linesOf(version).map(({ text, isFenced }) => keyOf(text, isFenced))),
  )
  const hasCrossed = ({ text, isFenced }: Line, from: readonly ReadonlySet<string>[]) =>
    from.some((keys) => keys.has(keyOf(text, !isFenced))) &&
    !from.some((keys) => keys.has(keyOf(text, isFenced)))
  const lines = linesOf(merged)
  const converted = new Set(
    lines.flatMap((line) =>
      hasCrossed(line, [base]) && !hasCrossed(line, sides) ? line.stretch : [],
    ),
  )
  return lines.filter((line) => hasCrossed(line, sides) && !converted.has(line.stretch))
}
