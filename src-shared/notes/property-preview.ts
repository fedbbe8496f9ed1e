/** The preview of a note that has only properties. */
import { type FrontMatter, textsOf } from '../markdown/front-matter.ts'

/** The title is shown already, and the others say nothing about the note. */
const unshown = new Set(['title', 'cssclass', 'cssclasses'])
const wikiLink = /!?\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g

/** "author: Ursula Le Guin · rating: 7". Empty properties are left out, and web addresses come last. Stops soon after `length`. */
export function propertyPreview(matter: FrontMatter, length: number): string {
  const words: string[] = []
  const addresses: string[] = []
  let written = 0
  for (const field of matter.fields) {
    const { key } = field
    if (written > length) break
    if (unshown.has(key)) continue
    const joined = textsOf(matter, field).join(', ')
    const value = joined
      .slice(0, 4 * length)
      .replace(wikiLink, '$1')
      .trim()
    if (value === '') continue
    const isAddress = /^https?:\/\//.test(value)
    ;(isAddress ? addresses : words).push(`${key}: ${value}`)
    if (!isAddress) written += key.length + value.length
  }
  return [...words, ...addresses].join(' · ')
}
