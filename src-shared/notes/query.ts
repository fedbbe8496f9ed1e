/** Parses search queries and tests notes against them, for both matching and highlighting. docs/search.md has the syntax. */
import { dataKindOfPath } from '../basics/data-kind.ts'
import { frontMatterOf } from '../markdown/front-matter.ts'
import { eachTask } from '../markdown/structure.ts'
import { isOpen, statusOf } from '../tasks/line.ts'
import { patternOf } from './letter-patterns.ts'
import { hasEmptyProperty, hasProperty, readingsOf } from './property-search.ts'
import { SearchTerm, TextMemo } from './text-memo.ts'

/** In UTF-16 units. Every term of a query counts, so this also bounds the work for one note. */
export const queryLengthMax = 1_000

/** The parts of a note that a query can match. */
export interface Searchable {
  readonly title: string
  readonly text: string
  /** Its own and the inline ones. */
  readonly tags: readonly string[]
  readonly notebook: string | null
  /** With its ending. Default: the title and `.md`. */
  readonly fileName?: string
  readonly pinned: boolean
  readonly archived: boolean
  /** Number of unreviewed merges. */
  readonly reviews: number
  /** Saves parsing the text again. */
  readonly memo?: TextMemo
}

export type Condition = { readonly isPositive: boolean } & (
  | {
      readonly kind: 'words' | 'title' | 'file' | 'path'
      readonly term: SearchTerm
      /** One word, without quotes or an operator. */
      readonly isPlain?: true
    }
  | { readonly kind: 'tag' | 'notebook'; readonly name: RegExp }
  | { readonly kind: 'is'; readonly what: keyof typeof states }
  /** Without a value, any note that has the property. */
  | { readonly kind: 'property'; readonly key: string; readonly value: RegExp | null }
  | { readonly kind: 'empty'; readonly key: string }
  /** The property has a number or a date beyond `bound`. */
  | {
      readonly kind: 'below' | 'above'
      readonly key: string
      readonly bound: string
      readonly orEqual: boolean
    }
  /** All conditions of one of the options hold; with `within`, in one such part of the text. */
  | {
      readonly kind: 'any'
      readonly options: readonly (readonly Condition[])[]
      readonly within?: keyof typeof parts
    }
)

const states = {
  'open-task': ({ text, memo = new TextMemo() }: Searchable) => memo.hasOpenTask(text),
  unreviewed: ({ reviews }: Searchable) => reviews > 0,
  pinned: ({ pinned }: Searchable) => pinned,
  archived: ({ archived }: Searchable) => archived,
}

const taskTexts = (text: string, isDone?: boolean): readonly string[] =>
  eachTask(text)
    .filter((task) => isOpen(statusOf(task.state)) !== isDone)
    .map((task) => task.text)
    .toArray()

export const parts = {
  content: (text: string) => [text],
  line: (text: string) => text.split('\n'),
  task: (text: string) => taskTexts(text),
  'task-todo': (text: string) => taskTexts(text, false),
  'task-done': (text: string) => taskTexts(text, true),
}

/** The operators that take a word, a phrase or parentheses. */
const operators = ['tag', 'notebook', 'title', 'file', 'path', ...Object.keys(parts)].join('|')
const bareOperator = new RegExp(`^(?:-|(?:is|${operators}):)$`, 'i')

/** Otherwise, parentheses group only around an `OR`, so that `(draft)` is still found as it is written. */
const inGroup = '(?:"[^"]*"|[^()"])*'
const terms = new RegExp(
  [
    String.raw`(?<sign>-?)(?:\((?=${inGroup}\sOR\s)(?<group>${inGroup})(?:\)(?!\S)|$)`,
    String.raw`(?<operator>${operators}):\((?<operands>${inGroup})(?:\)|$)`,
    String.raw`\[(?<property>"[^"]+"|[^\s[\]:"][^[\]:"]*)(?::(?!//)(?<value>(?:\[\[[^[\]]*\]\]|[^[\]])*)(?:\]|$)|\])(?!\S)`,
    String.raw`(?:(?<key>task-todo|task-done|[a-zA-Z]+):)?(?:"(?<phrase>[^"]*)(?:"|$)|(?<word>\S+)))`,
  ].join('|'),
  'gu',
)

/** `words "a phrase" -not tag:x [status:done] OR is:open-task`. All conditions must hold. Incomplete ones are ignored. */
export function readQuery(query: string): readonly Condition[] {
  // Many keyboards produce curly quotes.
  const typed = query.replace(/[“”„]/g, '"')
  if (isJoiner(typed.trim())) return [termCondition(typed.trim(), true)]
  const options = readOptions(typed)
  return options.length > 1 ? [{ isPositive: true, kind: 'any', options }] : (options[0] ?? [])
}

function isJoiner(word: string): boolean {
  return word === 'OR' || word === 'AND'
}

/** The conditions between the `OR`s. `key`: the operator of words that have none. */
function readOptions(query: string, key = ''): Condition[][] {
  const options: Condition[][] = [[]]
  for (const term of query.matchAll(terms)) {
    const condition = isJoiner(term[0]) ? null : readTerm(term, key)
    if (term[0] === 'OR') options.push([])
    if (condition !== null) options.at(-1)?.push(condition)
  }
  return options.filter((option) => option.length > 0)
}

function readTerm({ 0: all, groups = {} }: RegExpExecArray, outerKey: string): Condition | null {
  const { sign = '', group, property, value, key = outerKey, phrase, word = '' } = groups
  const { operator = '', operands = group } = groups
  const isPositive = sign === ''
  const written = all.slice(sign.length)
  if (operands !== undefined) {
    const options = readOptions(operands, isPart(operator) ? '' : operator)
    if (options.length === 0) return null
    return { isPositive, kind: 'any', options, ...(isPart(operator) ? { within: operator } : {}) }
  }
  if (property !== undefined) {
    const options = propertyConditions(property, value ?? '')
    // `[draft]` may also be meant as it is written.
    if (value === undefined) options.push(termCondition(written, true))
    return { isPositive, kind: 'any', options: options.map((option) => [option]) }
  }
  const name = (phrase ?? word).trim()
  const field = key.toLowerCase()
  const state = name.toLowerCase()
  // `task:""` finds any task.
  if (isPart(field) && written.endsWith(':""'))
    return { isPositive, kind: 'any', within: field, options: [[]] }
  if (name === '' || (phrase === undefined && bareOperator.test(name))) return null
  if (isPart(field))
    return { isPositive, kind: 'any', within: field, options: [[termCondition(name, true)]] }
  if (field === 'tag' || field === 'notebook') {
    const start = field === 'tag' ? '^' : '(?:^|/)'
    const pattern = `${start}${patternOf(name.replace(/^#/, ''))}(?:/|$)`
    return { isPositive, kind: field, name: new RegExp(pattern, 'iu') }
  }
  // `file:///` begins an address.
  if ((field === 'title' || field === 'file' || field === 'path') && !name.startsWith('//'))
    return { isPositive, kind: field, term: new SearchTerm(name) }
  if (field === 'is' && isState(state)) return { isPositive, kind: 'is', what: state }
  if (key === '' && phrase === undefined)
    return { isPositive, kind: 'words', term: new SearchTerm(name), isPlain: true }
  // With an unknown key, the colon is part of the search word.
  return termCondition(key === '' ? name : written, isPositive)
}

function termCondition(term: string, isPositive: boolean): Condition {
  return { isPositive, kind: 'words', term: new SearchTerm(term) }
}

/** The letters and digits of scripts that put spaces between words. */
const spacedLetter = String.raw`[\d\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}]`
const wordEdge = `(?:(?<!${spacedLetter})|(?!${spacedLetter}))`

/** One for each alternative in the value. A value matches by whole words, so that `done` does not find `undone`. */
function propertyConditions(property: string, values: string): Condition[] {
  const unquote = (text: string): string => text.replaceAll('"', '').trim()
  const key = unquote(property).toLowerCase()
  return (/^\s*"[^"]*"\s*$/.test(values) ? [values] : values.split(' OR ')).map((written) => {
    const term = unquote(written)
    const [, side, equals, bound] = /^([<>])(=?)\s*(-?\d[\d.-]*)$/.exec(written.trim()) ?? []
    if (written.trim() === 'null') return { isPositive: true, kind: 'empty', key }
    if (bound !== undefined)
      return {
        isPositive: true,
        kind: side === '<' ? 'below' : 'above',
        key,
        bound,
        orEqual: equals === '=',
      }
    const value = term === '' ? null : new RegExp(wordEdge + patternOf(term) + wordEdge, 'iu')
    return { isPositive: true, kind: 'property', key, value }
  })
}

/** False for an empty or incomplete query, such as `tag:` or a lone quotation mark. */
export function hasQuery(query: string): boolean {
  return readQuery(query).length > 0
}

function isState(name: string): name is keyof typeof states {
  return Object.hasOwn(states, name)
}

function isPart(name: string): name is keyof typeof parts {
  return Object.hasOwn(parts, name)
}

/** The first operator in the query that other apps know and Quire does not; null: none. */
export function unknownOperator(query: string): string | null {
  return (
    /(?<![^\s(-])(?:section|block|match-case|ignore-case):|(?<!\S)\/\S.*\/(?!\S)/.exec(
      query,
    )?.[0] ?? null
  )
}

export function isFound(note: Searchable, conditions: readonly Condition[]): boolean {
  return conditions.every((condition) => holds(note, condition) === condition.isPositive)
}

function holds(note: Searchable, condition: Condition): boolean {
  switch (condition.kind) {
    case 'words':
      return isInFields(note, condition.term) || isInText(note, condition.term)
    case 'title':
      return condition.term.pattern.test(note.title)
    case 'file':
    case 'path': {
      const { notebook } = note
      const folder = condition.kind === 'path' && notebook !== null ? `${notebook}/` : ''
      return condition.term.pattern.test(folder + (note.fileName ?? `${note.title}.md`))
    }
    case 'tag':
      return note.tags.some((tag) => condition.name.test(tag))
    case 'notebook':
      return condition.name.test(note.notebook ?? '')
    case 'is':
      return states[condition.what](note)
    case 'property':
      return hasProperty(note.text, condition.key, condition.value)
    case 'empty':
      return hasEmptyProperty(note.text, condition.key)
    case 'below':
    case 'above': {
      const matter = frontMatterOf(note.text)
      const values = matter === null ? [] : readingsOf(matter, condition.key).flat()
      const side = condition.kind === 'above' ? 1 : -1
      const distances = values.map((value) => side * difference(value, condition.bound))
      return distances.some((distance) => distance > 0 || (condition.orEqual && distance === 0))
    }
    case 'any': {
      const { options, within } = condition
      if (within === undefined) return options.some((option) => isFound(note, option))
      // Read alone, a line of code could lose marks that it has in the note.
      const isInWhole = (each: Condition) =>
        !each.isPositive || each.kind !== 'words' || isInText(note, each.term)
      return parts[within](note.text).some((text) =>
        options.some((option) => isFound({ ...noFields, text }, option) && option.every(isInWhole)),
      )
    }
  }
}

export function isInFields(note: Searchable, { text, pattern }: SearchTerm): boolean {
  const { title, tags, notebook } = note
  // People name a data note with its ending, as links do.
  const ending = dataKindOfPath(text)
  if (
    ending !== null &&
    ending === dataKindOfPath(note.fileName ?? '') &&
    pattern.test(`${title}.${ending}`)
  )
    return true
  return [title, notebook ?? '', ...tags.map((tag) => `#${tag}`)].some((each) => pattern.test(each))
}

function isInText({ text, memo = new TextMemo() }: Searchable, term: SearchTerm): boolean {
  return memo.contains(text, term)
}

export const noFields = {
  title: '',
  tags: [],
  notebook: null,
  pinned: false,
  archived: false,
  reviews: 0,
}

/** Of two numbers, or of two dates as far as `bound` goes; otherwise NaN. */
function difference(value: string, bound: string): number {
  if (!/^\d{4}-\d\d/.test(value)) return value.trim() === '' ? Number.NaN : +value - +bound
  const start = value.slice(0, bound.length)
  return /^\d{4}(?:-|$)/.test(bound) ? Number(start > bound) - Number(start < bound) : Number.NaN
}

/** The wanted conditions, with those of all options. */
export function positiveConditions(conditions: readonly Condition[]): readonly Condition[] {
  return conditions.flatMap((each) => {
    if (!each.isPositive) return []
    return each.kind === 'any' ? each.options.flatMap(positiveConditions) : [each]
  })
}

/** The words and phrases that are wanted anywhere in a note. */
export function wantedTerms(conditions: readonly Condition[]): readonly SearchTerm[] {
  return positiveConditions(conditions).flatMap((each) => (each.kind === 'words' ? each.term : []))
}

/** The patterns to highlight. Beside other words, “a” is the word and not each such letter. */
export function highlightPatterns(conditions: readonly Condition[]): readonly RegExp[] {
  const terms = wantedTerms(conditions)
  return terms.map(({ text, pattern }) =>
    terms.length > 1 && /^[a-z]$/i.test(text)
      ? new RegExp(`${wordEdge}(?:${pattern.source})${wordEdge}`, pattern.flags)
      : pattern,
  )
}
