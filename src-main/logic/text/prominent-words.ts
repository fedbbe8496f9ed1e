/** What a text is about, as far as its headings and its repeated words tell. */
import { countsOf } from '../../../src-shared/basics/collections.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { signatureOf, wordsIn } from './signature.ts'

/** A word is prominent if it comes this often. */
export const repeatsMin = 3
/** Of the repeated words only this many are kept, the most frequent ones, so that the cache stays small. */
export const repeatedWordsMax = 32

const fenceOrHeading = /\n[ \t]{0,3}(?:(`{3,}(?!.*`)|~{3,})|#{1,6}[ \t]+(.{1,200}))/g

/** The source of the headings that start with `#`. It makes no parse, which would take longer than the rest of a search. */
export function headingLinesOf(text: string): string[] {
  const headings: string[] = []
  const body = `\n${text.slice(frontMatterOf(text)?.end ?? 0)}`
  let openFence: string | null = null
  for (const [, fence, heading] of body.matchAll(fenceOrHeading)) {
    if (openFence !== null) openFence = fence?.startsWith(openFence) ? null : openFence
    else if (heading !== undefined) headings.push(heading)
    else openFence = fence ?? null
  }
  return headings
}

/** The words of the headings, and those that the plain text repeats most, as a signature spells them. */
export function prominentWordsOf(source: string, plain: string): string[] {
  const repeated = [...countsOf(wordsIn(plain))]
    .filter(([word, count]) => count >= repeatsMin && word.length > 1)
    .sort((a, b) => b[1] - a[1])
    .slice(0, repeatedWordsMax)
    .map(([word]) => word)
  return [...new Set([...signatureOf(headingLinesOf(source)), ...repeated])]
}
