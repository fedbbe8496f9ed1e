/** Completes the operator, tag or notebook that ends at the cursor of the search field. */
import { msg } from '../../../src-shared/i18n/translate.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'

export const completionsMax = 8
/** A single letter begins too many ordinary words. */
const operatorStartMin = 2

export interface Completion {
  readonly label: string
  /** In English: the reader translates it. */
  readonly detail?: string
  /** The whole query with it, and the cursor there. */
  readonly query: string
  readonly cursor: number
}

type KnownNames = (kind: 'tag' | 'notebook') => readonly string[]

export const operatorLabels = {
  'title:': msg('In the title'),
  'tag:': msg('With a tag'),
  'notebook:': msg('In a notebook'),
  'content:': msg('In the text'),
  'line:(': msg('Words on one line'),
  'task:': msg('In a task'),
  'task-todo:': msg('In an open task'),
  'task-done:': msg('In a done task'),
  'file:': msg('In the file name'),
  'path:': msg('In the notebook or file name'),
  'is:open-task': msg('With an open task'),
  'is:pinned': msg('Pinned'),
  'is:archived': msg('Archived'),
  'is:unreviewed': msg('With a conflict'),
} as const

const termStart = String.raw`(?<=^-?|[\s(]-?)`
const nameAtEnd = new RegExp(
  String.raw`${termStart}(?:(?<key>tag|notebook):(?:"(?<quoted>[^"]*)|(?<bare>[^\s"()]*))|#(?<hashed>[^\s"()]*))$`,
  'i',
)
const wordAtEnd = new RegExp(`${termStart}[a-z][a-z:-]*$`, 'i')

export function completionsAt(
  query: string,
  cursor: number,
  names: KnownNames,
): readonly Completion[] {
  const before = query.slice(0, cursor)
  const after = query.slice(cursor)
  const match = nameAtEnd.exec(before) ?? wordAtEnd.exec(before)
  if (match === null) return []
  const start = before.slice(0, match.index)
  const { key, quoted, bare, hashed } = match.groups ?? {}
  const rest = quoted === undefined ? after : after.replace(/^"/, '')
  const isInPhrase = start.split(/["“”„]/).length % 2 === 0
  if (isInPhrase || /^[^\s)]/.test(rest)) return []
  const completeWith = (text: string) => {
    const end = /[:(]$/.test(text) || rest !== '' ? '' : ' '
    return { query: start + text + end + rest, cursor: start.length + text.length + end.length }
  }
  const typed = quoted ?? bare ?? hashed
  if (typed === undefined) {
    const word = match[0].toLowerCase()
    if (word.length < operatorStartMin) return []
    return Object.entries(operatorLabels)
      .filter(([operator]) => operator.startsWith(word) && operator !== word)
      .map(([label, detail]) => ({ label, detail, ...completeWith(label) }))
  }
  const kind = key?.toLowerCase() === 'notebook' ? 'notebook' : 'tag'
  return matchingNames(names(kind), typed).map((name) => {
    const needsQuotes = /[\s()]/.test(name)
    const prefix = key === undefined && !needsQuotes ? '#' : `${kind}:`
    return { label: name, ...completeWith(needsQuotes ? `${prefix}"${name}"` : prefix + name) }
  })
}

/** Those that begin with the text come first. The syntax has no way to write a name with a quotation mark. */
function matchingNames(names: readonly string[], typed: string): readonly string[] {
  const wanted = searchForm(typed.replace(/^#/, ''))
  const begins = (name: string): number => Number(searchForm(name).startsWith(wanted))
  return names
    .filter(
      (name) =>
        !isSameName(name, typed) && !/["“”„]/.test(name) && searchForm(name).includes(wanted),
    )
    .sort((a, b) => begins(b) - begins(a))
    .slice(0, completionsMax)
}
