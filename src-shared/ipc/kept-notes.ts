import type { KeptNote } from './contract.ts'

/** Keeps the sentence readable. */
const titlesMax = 3

/** Tells the user why these notes were not deleted; null if there are none. */
export function keptNotesMessage(notes: readonly KeptNote[]): string | null {
  if (notes.length === 0) return null
  const titles = notes.slice(0, titlesMax).map(({ title }) => `“${title || 'Untitled'}”`)
  const more = notes.length > titlesMax ? ` and ${notes.length - titlesMax} more` : ''
  const isOne = notes.length === 1
  const [it, was] = isOne ? ['it', 'was'] : ['they', 'were']
  const place = isOne ? ' It is still in the trash.' : ' They are still in the trash.'
  const where = notes.every(({ trashed }) => trashed) ? place : ''
  return `${titles.join(', ')}${more} ${was} not deleted, because ${it} ${was} changed on another device meanwhile.${where}`
}
