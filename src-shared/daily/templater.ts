/** The common commands of Obsidian's Templater. They are looked up in a table: nothing is ever run. */
import { formatMoment, inLocalZone } from '../time/format-moment.ts'
import { dayMs, type LocalTime } from '../time/local-time.ts'
import { parseMoment, parseUsualDate } from '../time/parse-moment.ts'
import { startOfWeek, sundayWeeks, type WeekRule } from '../time/weeks.ts'
import type { Answers, Prompt } from './questions.ts'
import type { Value } from './substitute-values.ts'

export interface TemplateValues extends LocalTime {
  readonly title: string
  readonly notebook?: string | null
  /** Of a note that exists already. */
  readonly created?: LocalTime
  readonly modified?: LocalTime
  readonly weeks?: WeekRule
  /** Of the daily note for a wall-clock time. */
  readonly titleOfDay?: (ms: number) => string
  readonly answers?: Answers | undefined
}

type CommandResult =
  | { readonly kind: 'value'; readonly value: Value }
  /** Part of the template itself, such as `"---"`. */
  | { readonly kind: 'source'; readonly text: string }
  /** Of several, the lowest `order` counts. */
  | { readonly kind: 'cursor'; readonly order: number }
  | { readonly kind: 'prompt'; readonly prompt: Prompt }

export interface Command {
  /** With the white space that its `-` or `_` trims. */
  readonly from: number
  readonly to: number
  readonly code: string
  /** Null: Quire does not know it, and it stays as written. */
  readonly result: CommandResult | null
}

/** A longer command, in UTF-16 units, is a script. */
export const commandLengthMax = 2_000

export function commandsIn(template: string, values: TemplateValues): readonly Command[] {
  const commands: Command[] = []
  for (let done = 0; ;) {
    const open = template.indexOf('<%', done)
    const close = open < 0 ? -1 : template.indexOf('%>', open + 2)
    if (close < 0) return commands
    const marked = template.slice(open + 2, close)
    const code = marked.replace(/^[-_]|[-_]$/g, '').trim()
    const result = code.length > commandLengthMax ? null : resultOf(code, values)
    const [before, after] = result === null ? ['', ''] : [marked.at(0), marked.at(-1)]
    const from = trimmedStart(template, open, before)
    const to = trimmedEnd(template, close + 2, after)
    commands.push({ from: Math.max(done, from), to, code, result })
    done = to
  }
}

/** `-` trims one line break, `_` all white space. */
function trimmedStart(text: string, at: number, sign: string | undefined): number {
  if (sign === '_') return text.slice(0, at).trimEnd().length
  if (sign !== '-' || text[at - 1] !== '\n') return at
  return at - (text[at - 2] === '\r' ? 2 : 1)
}

function trimmedEnd(text: string, at: number, sign: string | undefined): number {
  if (sign === '_') return text.length - text.slice(at).trimStart().length
  return at + (sign === '-' ? (/^\r?\n/.exec(text.slice(at, at + 2))?.[0].length ?? 0) : 0)
}

type Argument = string | number | boolean | readonly Argument[]
type Call = (given: readonly Argument[], values: TemplateValues) => CommandResult | null

const words = (text: string): CommandResult => ({ kind: 'value', value: { text, isWords: true } })

const dayFormat = 'YYYY-MM-DD'
const minuteFormat = 'YYYY-MM-DD HH:mm'

const calls = new Map<string, Call>([
  [
    'tp.date.now',
    ([format = dayFormat, offset = 0, ...reference], values) => {
      const start = referenceTime(reference, values)
      return formatDateResult(start === null ? null : addOffset(start, offset), format, values)
    },
  ],
  [
    'tp.date.weekday',
    ([format = dayFormat, days, ...reference], values) => {
      const start = referenceTime(reference, values)
      if (start === null || typeof days !== 'number') return null
      return formatDateResult(
        startOfWeek(start, values.weeks ?? sundayWeeks) + days * dayMs,
        format,
        values,
      )
    },
  ],
  [
    'tp.date.tomorrow',
    ([format = dayFormat], values) => formatDateResult(msOf(values) + dayMs, format, values),
  ],
  [
    'tp.date.yesterday',
    ([format = dayFormat], values) => formatDateResult(msOf(values) - dayMs, format, values),
  ],
  [
    'tp.file.creation_date',
    ([format = minuteFormat], values) =>
      formatDateResult(msOf(values.created ?? values), format, values),
  ],
  [
    'tp.file.last_modified_date',
    ([format = minuteFormat], values) =>
      formatDateResult(msOf(values.modified ?? values), format, values),
  ],
  [
    'tp.file.folder',
    ([isPath], { notebook }) => words((isPath ? notebook : notebook?.split('/').at(-1)) ?? ''),
  ],
  ['tp.file.cursor', ([order = -1]) => ({ kind: 'cursor', order: Number(order) })],
  [
    'tp.system.prompt',
    ([label = '', initial = '']) => ({
      kind: 'prompt',
      prompt: { label: String(label), initial: String(initial), choices: null },
    }),
  ],
  [
    'tp.system.suggester',
    ([labels, items, _throwsOnCancel, label = '']) => {
      if (!Array.isArray(labels) || !Array.isArray(items) || items.length === 0) return null
      const choices = items.map((item, at) => ({
        label: String(labels[at] ?? item),
        value: String(item),
      }))
      return { kind: 'prompt', prompt: { label: String(label), initial: '', choices } }
    },
  ],
])

function resultOf(code: string, values: TemplateValues): CommandResult | null {
  if (code === 'tp.file.title') return words(values.title)
  const [, name, list = ''] = /^(?:await\s+)?(tp\.\w+\.\w+)\s*\((.*)\);?$/s.exec(code) ?? []
  const given = argumentsIn(name === undefined ? code : list.replace(ownLabels, '[],'), values)
  if (given === null) return null
  // Only a question has a use for a list, or for `null`.
  const isQuestion = name?.startsWith('tp.system.') === true
  if (!isQuestion && given.some(Array.isArray)) return null
  if (name !== undefined) return calls.get(name)?.(given, values) ?? null
  const [text] = given
  return given.length === 1 && typeof text === 'string' && /^["'`]/.test(code)
    ? { kind: 'source', text }
    : null
}

/** Stands for `null` and `undefined`. As a text, it is empty. */
const nothingGiven: Argument = []

/** `item => item`, with which a suggester shows its items as they are. */
const ownLabels = /^\s*\(?(\w+)\)?\s*=>\s*\1\s*,/

/** A text with other escapes, or with `${`, is JavaScript's business. */
const argument =
  /\s*(?:(["'`])((?:\\["'`\\nt]|(?!\1|\$\{)[^\\])*)\1|([-+]?\d+)|(true|false)|(null|undefined)|\[((?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^"'[\]])*)\]|tp\.file\.title)\s*(?:,|$)/y

function argumentsIn(list: string, values: TemplateValues): readonly Argument[] | null {
  const given: Argument[] = []
  for (let at = 0; list.slice(at).trim() !== '';) {
    argument.lastIndex = at
    const found = argument.exec(list)
    if (found === null) return null
    at = argument.lastIndex
    const [, , text, number, truth, nothing, items] = found
    if (items !== undefined) {
      const inner = argumentsIn(items, values)
      if (inner === null) return null
      given.push(inner)
    } else if (nothing !== undefined) given.push(nothingGiven)
    else if (text !== undefined)
      given.push(text.replace(/\\(.)/g, (_, sign: string) => unescapeSign(sign)))
    else if (number !== undefined) given.push(Number(number))
    else given.push(truth === undefined ? values.title : truth === 'true')
  }
  return given
}

function unescapeSign(sign: string): string {
  if (sign === 'n') return '\n'
  return sign === 't' ? '\t' : sign
}

function referenceTime([text, format]: readonly Argument[], values: TemplateValues): number | null {
  if (text === undefined) return msOf(values)
  if (!format) return parseUsualDate(String(text))
  return parseMoment(String(text), String(format), msOf(values), values.weeks)
}

export function msOf({ date, time }: LocalTime): number {
  return Date.parse(`${date}T${time}Z`)
}

const amount = String.raw`([-+]?\d+)`
const duration = new RegExp(
  `^([-+]?)P(?:${amount}Y)?(?:${amount}M)?(?:${amount}W)?(?:${amount}D)?(?:T(?:${amount}H)?(?:${amount}M)?(?:${amount}S)?)?$`,
)

/** An offset is a number of days or an ISO duration. A month after January 31 is the last of February. */
export function addOffset(ms: number, offset: Argument): number | null {
  if (typeof offset === 'number') return ms + offset * dayMs
  if (offset === '') return ms
  const [whole, sign, ...amounts] = duration.exec(String(offset)) ?? []
  if (whole === undefined) return null
  const [years = 0, months = 0, weeks = 0, days = 0, hours = 0, minutes = 0, seconds = 0] =
    amounts.map((each) => Number(each ?? 0) * (sign === '-' ? -1 : 1))
  const at = new Date(ms)
  const day = at.getUTCDate()
  at.setUTCMonth(at.getUTCMonth() + years * 12 + months)
  if (at.getUTCDate() !== day) at.setUTCDate(0)
  return at.getTime() + (weeks * 7 + days) * dayMs + ((hours * 60 + minutes) * 60 + seconds) * 1_000
}

function formatDateResult(
  ms: number | null,
  format: Argument,
  { weeks }: TemplateValues,
): CommandResult | null {
  const year = new Date(ms ?? Number.NaN).getUTCFullYear()
  if (ms === null || !(year >= 1 && year <= 9_999)) return null
  const text = formatMoment(inLocalZone(ms), String(format), weeks)
  return { kind: 'value', value: { text, isWords: false } }
}
