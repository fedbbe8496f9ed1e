/** Ranks notes by how well one of their names matches what was typed, for the quick switcher and for completion. */
import { plainSigns } from '../markdown/wiki-spelling.ts'

/** Ignores case, accents and the style of quotes and spaces. */
export function searchForm(text: string): string {
  const lower = text.toLowerCase()
  return /^[ -~]*$/.test(lower)
    ? lower
    : plainSigns(lower)
        .normalize('NFD')
        .replace(/[\u0300-\u036f]/g, '')
}

export const exactRank = 0

/** Returns the rank of a name in search form: lower is better, null is no match. */
export function nameRanker(typed: string): (name: string) => number | null {
  const query = searchForm(typed).trim().replace(/\s+/g, ' ')
  const terms = query.split(' ')
  const letters = [...terms.join('')]
  return (name) => {
    if (!hasInOrder(name, letters)) {
      return terms.length > 1 && hasAll(name, terms) ? 4 : null
    }
    if (name === query) return exactRank
    const at = name.indexOf(query)
    if (at === 0) return 1
    if (at > 0) return /[\p{L}\p{N}]/u.test(name[at - 1] ?? '') ? 3 : 2
    return hasAll(name, terms) ? 4 : 6
  }
}

/** The rank of a match in the path: after every name that contains all words, and before those that only contain the letters. */
export const pathRank = 5

function hasAll(name: string, terms: readonly string[]): boolean {
  for (const word of terms) if (!name.includes(word)) return false
  return true
}

function hasInOrder(name: string, letters: readonly string[]): boolean {
  let at = 0
  for (const letter of letters) {
    at = name.indexOf(letter, at) + 1
    if (at === 0) return false
  }
  return true
}
