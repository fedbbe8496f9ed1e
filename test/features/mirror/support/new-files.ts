/** What programs put into a new file, and what it holds once people have written these words in it. */
import { canvasText, card } from '../../../support/canvases.ts'

export type TextWith = (...words: string[]) => string

const linesOf = (words: string[], line: (word: string) => string) => words.map(line).join('')
const filtersOf = (words: string[]) =>
  words.length === 0
    ? ''
    : `filters:\n  and:\n${linesOf(words, (word) => `    - file.hasTag("${word}")\n`)}`

export const base: TextWith = (...words) =>
  `${filtersOf(words)}views:\n  - type: table\n    name: Table\n`

/** The cards differ only in their ids. */
export const canvas: TextWith = (...words) =>
  canvasText(words.map((word, at) => card(word, { text: 'Ask about the price', x: 300 * at })))

const blankNote: TextWith = (...words) => linesOf(words, (word) => `- ${word}\n`)

const formNote: TextWith = (...words) =>
  `---\ntags: [meeting]\n---\n# Meeting\n\nDate: 2027-01-04\n\n## What we agreed on\n\n${blankNote(...words)}`

export const diary: TextWith = (...words) =>
  `What went well today, and what would you do again?\n\n${blankNote(...words)}`

/** A template with a card. */
export const board: TextWith = (...words) => canvas('agenda', ...words)

/** Each with its name and its ending. */
export const newFiles = [
  ['base', 'base', base],
  ['canvas', 'canvas', canvas],
  ['blank note', 'md', blankNote],
  ['note from a template', 'md', formNote],
] as const
