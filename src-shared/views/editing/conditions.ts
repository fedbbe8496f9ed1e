/**
 * A filter's expression as a row of property, operator and value, and back. An expression that no row can express exactly is never
 * converted.
 */
import type { ValueType } from '../../ipc/views.ts'

/** In a pattern `$` is the property and `#` the value. Of two that match, the first is taken. */
const patterns = {
  isNote: 'file.ext == "md"',
  isAttachment: 'file.ext != "md"',
  hasTag: 'file.hasTag(#)',
  lacksTag: '!file.hasTag(#)',
  inNotebook: 'file.inFolder(#)',
  notInNotebook: '!file.inFolder(#)',
  linksHere: 'file.hasLink(this.file)',
  linksTo: 'file.hasLink(#)',
  notLinksTo: '!file.hasLink(#)',
  hasProperty: 'file.hasProperty(#)',
  lacksProperty: '!file.hasProperty(#)',
  isChecked: '$ == true',
  isUnchecked: '$ != true',
  isToday: '$.date() == today()',
  beforeToday: '$ < today()',
  fromToday: '$ >= today()',
  hasThis: 'list($).contains(this)',
  has: 'list($).contains(#)',
  lacks: '!list($).contains(#)',
  on: '$.date() == #',
  notOn: '$.date() != #',
  afterDay: '$.date() > #',
  untilDay: '$.date() <= #',
  is: '$ == #',
  isNot: '$ != #',
  less: '$ < #',
  atMost: '$ <= #',
  greater: '$ > #',
  atLeast: '$ >= #',
  contains: '$.contains(#)',
  notContains: '!$.contains(#)',
  startsWith: '$.startsWith(#)',
  endsWith: '$.endsWith(#)',
  isEmpty: '$.isEmpty()',
  isFilled: '!$.isEmpty()',
} as const

export type Operator = keyof typeof patterns

/** The subject of the conditions about a note as a whole, such as its tags. */
export const wholeFile = 'file'

export type SubjectType = ValueType | 'file'

/** A text in the form `[[Name]]` is a link. */
interface Operand {
  readonly kind: 'text' | 'number' | 'date'
  readonly text: string
}

export interface Condition {
  /** A column's id, or `wholeFile`. */
  readonly subject: string
  readonly operator: Operator
  readonly value: Operand
}

const emptiness = ['isEmpty', 'isFilled'] as const
const days = [
  'on',
  'notOn',
  'less',
  'untilDay',
  'afterDay',
  'atLeast',
  'isToday',
  'beforeToday',
  'fromToday',
  ...emptiness,
] as const

/** What is offered for each type, the most useful first. */
export const operatorsOf: Readonly<Record<SubjectType, readonly [Operator, ...Operator[]]>> = {
  file: [
    'hasTag',
    'lacksTag',
    'inNotebook',
    'notInNotebook',
    'linksTo',
    'notLinksTo',
    'linksHere',
    'hasProperty',
    'lacksProperty',
    'isNote',
    'isAttachment',
  ],
  text: [
    'is',
    'isNot',
    'contains',
    'notContains',
    'startsWith',
    'endsWith',
    'hasThis',
    ...emptiness,
  ],
  list: ['has', 'lacks', 'hasThis', ...emptiness],
  number: ['is', 'isNot', 'less', 'atMost', 'greater', 'atLeast', ...emptiness],
  date: days,
  datetime: days,
  checkbox: ['isChecked', 'isUnchecked'],
}

export function takesValue(operator: Operator): boolean {
  return patterns[operator].includes('#')
}

export function emptyCondition(subject: string, type: SubjectType): Condition {
  const kind = type === 'number' ? type : type === 'date' || type === 'datetime' ? 'date' : 'text'
  return { subject, operator: operatorsOf[type][0], value: { kind, text: '' } }
}

const name = String.raw`[\p{L}_][\p{L}\p{N}_]*`
const string = String.raw`(?:"(?:[^"\\]|\\["'\\])*"|'(?:[^'\\]|\\["'\\])*')`
const number = String.raw`-?\d+(?:\.\d+)?`
const day = String.raw`\d{4}-\d\d-\d\d`
const subject = String.raw`(?:note|formula)\[${string}\]|(?:(?:note|file|formula)\.)?${name}`
const value = String.raw`${string}|${number}|link\(${string}\)|date\(["']${day}["']\)`

const whole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`, 'u')
const isName = whole(name)
const isNumber = whole(number)
const isDay = whole(day)
const reserved = /^(?:note|file|formula|this|true|false|null|value|values|index|acc)$/
const link = /^\[\[([^[\]]+)\]\]$/
/** These take a text as it is, also one that looks like a link. */
const literal: readonly Operator[] = [
  'hasTag',
  'lacksTag',
  'inNotebook',
  'notInNotebook',
  'hasProperty',
  'lacksProperty',
  'startsWith',
  'endsWith',
]

const readers = (Object.keys(patterns) as Operator[]).map((operator) => {
  const parts: Readonly<Record<string, string>> = {
    $: `(?<subject>${subject})`,
    '#': `(?<value>${value})`,
    ' ': ' *',
  }
  const pattern = patterns[operator].replace(/[$# .()]/g, (sign) => parts[sign] ?? `\\${sign}`)
  return { operator, pattern: whole(pattern) }
})

const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`
const unquote = (text: string): string => text.slice(1, -1).replace(/\\(.)/g, '$1')

/** How an expression names a column. */
function referenceTo(id: string): string {
  const scope = id.slice(0, id.indexOf('.'))
  const key = id.slice(id.indexOf('.') + 1)
  if (!isName.test(key)) return `${scope}[${quote(key)}]`
  return scope === 'note' && !reserved.test(key) ? key : id
}

function subjectOf(text: string): string | null {
  const [, scope, key] = /^(note|formula)\[(.*)\]$/s.exec(text) ?? []
  if (key !== undefined) return `${scope}.${unquote(key)}`
  return text.includes('.') ? text : reserved.test(text) ? null : `note.${text}`
}

function valueText({ operator, value: { kind, text } }: Condition): string | null {
  if (kind === 'number') return isNumber.test(text) ? text : null
  if (kind === 'date') return isDay.test(text) ? `date(${quote(text)})` : null
  if (text === '') return null
  const isLinkOnly = operator === 'linksTo' || operator === 'notLinksTo'
  const target = literal.includes(operator) ? undefined : link.exec(text)?.[1]
  if (target !== undefined || isLinkOnly) return `link(${quote(target?.split('|')[0] ?? text)})`
  return quote(text)
}

function operandOf(text: string): Operand {
  if (isNumber.test(text)) return { kind: 'number', text }
  if (text.startsWith('date(')) return { kind: 'date', text: unquote(text.slice(5, -1)) }
  if (text.startsWith('link(')) return { kind: 'text', text: `[[${unquote(text.slice(5, -1))}]]` }
  return { kind: 'text', text: unquote(text) }
}

/** Null while the value is missing, or not one of its kind. */
export function writeCondition(condition: Condition): string | null {
  const operand = takesValue(condition.operator) ? valueText(condition) : ''
  if (operand === null) return null
  return patterns[condition.operator].replace(/[$#]/g, (sign) =>
    sign === '#' ? operand : referenceTo(condition.subject),
  )
}

/** Null unless writing the row gives an expression with the same meaning. */
export function readCondition(expression: string): Condition | null {
  for (const { operator, pattern } of readers) {
    const match = pattern.exec(expression.trim())
    if (match === null) continue
    const { subject: named, value: written } = match.groups ?? {}
    const subject = named === undefined ? wholeFile : subjectOf(named)
    if (subject === null) continue
    if (written === undefined) return { subject, operator, value: { kind: 'text', text: '' } }
    const condition = { subject, operator, value: operandOf(written) }
    const canonical = written.replace(new RegExp(string, 'u'), (text) => quote(unquote(text)))
    if (valueText(condition) === canonical) return condition
  }
  return null
}
