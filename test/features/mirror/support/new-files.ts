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

const terms =
  'Please pay within two weeks to the account below, and name the number of this invoice.'

export const invoice: TextWith = (customer = '', ...items) =>
  `Invoice\n\nCustomer: ${customer}\n\n${terms}\n\nItems:\n${blankNote(...items)}`

const letter: TextWith = (name = 'NAME', ...wishes) =>
  `Dear ${name},\n\nThank you for your order of ${wishes.join(' and ') || 'GOODS'}.\n\n${terms}\n`

const minutes: TextWith = (...words) =>
  `Read these minutes before we meet again.\n\n## Decisions\n\n${blankNote(...words)}\n## Notes\n\n${terms}\n`

const timeSheet: TextWith = (...words) =>
  `${terms}\n\n| Client | Hours |\n|---|---|\n${linesOf(words, (word) => `| ${word} | 8 |\n`)}`

/** Most of their words are given, and they are no templates in Quire. */
export const forms = [
  ['an invoice', invoice],
  ['a letter', letter],
  ['minutes', minutes],
  ['a time sheet', timeSheet],
  ['a diary', diary],
] as const
