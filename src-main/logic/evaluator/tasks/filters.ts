/** The single filters of a `tasks` fence. A new one is one row, and a word in docs/task-queries.md. */
import { message } from '../../../../src-shared/i18n/message.ts'
import { Fault, shorten, unreadable } from '../../../../src-shared/views/faults.ts'
import { payForSearch } from '../dataview/functions.ts'
import { withNotebookSpaces } from '../equality.ts'
import { compilePattern, isMatch } from '../patterns.ts'
import type { Scope } from '../scope.ts'
import { type DayRange, readDayRange } from './day-range.ts'
import { notUnderstood, patternLiteral, textLine } from './lines.ts'
import { pathParts } from './path-parts.ts'
import {
  type DateName,
  dateNames,
  daysOf,
  priorities,
  statusNames,
  statusTypes,
  type Task,
} from './task.ts'

export type Filter = (task: Task) => boolean

export interface FilterContext {
  readonly scope: Scope
  /** The ids of the tasks that are not done, and those that they depend on. */
  readonly openIds: ReadonlySet<string>
  readonly awaitedIds: ReadonlySet<string>
  onUnicodeClass(): void
}

/** Null: the text is a filter of another kind. */
type Reader = (text: string, context: FilterContext) => Filter | null
type Claim = (task: Task, context: FilterContext) => boolean

/** `no` for `has`, and `not`, negate them. */
const claims = new Map<string, Claim>([
  ['done', ({ status }) => status.isDone],
  ['is recurring', ({ recurrence }) => recurrence !== ''],
  [
    'is blocked',
    ({ status, dependsOn }, { openIds, scope }) =>
      !status.isDone && scope.budget.read(dependsOn).some((id) => openIds.has(id)),
  ],
  [
    'is blocking',
    ({ status, fields }, { awaitedIds }) => !status.isDone && awaitedIds.has(fields.id?.text ?? ''),
  ],
  ['has tag', ({ tags }) => tags.length > 0],
  ['has tags', ({ tags }) => tags.length > 0],
  ['has id', ({ fields }) => fields.id !== null],
  ['has depends on', ({ dependsOn }) => dependsOn.length > 0],
  ['exclude sub-items', ({ isSubItem }) => !isSubItem],
  ...dateNames.map((name): [string, Claim] => [
    `has ${name} date`,
    (task) => daysOf(task, name).length > 0,
  ]),
])

const claimFilter: Reader = (written, context) => {
  const text = written.toLowerCase()
  const positive = text.replace(/^no /, 'has ').replace(/^not (?=done)|(?<=^is )not /, '')
  const claim = claims.get(positive)
  const isWanted = positive === text
  return claim === undefined ? null : (task) => claim(task, context) === isWanted
}

const statusFilter: Reader = (text) => {
  const [, not, type = ''] = /^status\.type is (not )?(\w+)$/.exec(text.toLowerCase()) ?? []
  return statusTypes.includes(type) ? ({ status }) => (status.type === type) === !not : null
}

const priorityFilter: Reader = (text) => {
  const [, relation, name = ''] =
    /^priority +(?:is +)?(?:(above|below|not) +)?(\w+)$/.exec(text.toLowerCase()) ?? []
  const level = priorities.indexOf(name)
  if (level < 0) return null
  if (relation === 'above') return ({ priority }) => priority < level
  if (relation === 'below') return ({ priority }) => priority > level
  return ({ priority }) => (priority === level) === !relation
}

const dateLine =
  /^(due|scheduled|starts|created|done|cancelled|happens) +(?:((?:on|in) or )?(before|after) +|on +)?(.+)$/i
/** Reading a date in words takes as long as this many steps. */
const dateSteps = 5_000

function dayTest(
  { first, last }: DayRange,
  side: string,
  isInclusive: boolean,
): (day: string) => boolean {
  if (side === 'before') return (day) => (isInclusive ? day <= last : day < first)
  if (side === 'after') return (day) => (isInclusive ? day >= first : day > last)
  return (day) => day >= first && day <= last
}

const dateFilter: Reader = (text, { scope }) => {
  const [, word, inclusive, side = '', when = ''] = dateLine.exec(text) ?? []
  if (word === undefined || /^date is/i.test(when)) return null
  scope.budget.spend(dateSteps)
  const range = readDayRange(when, scope.now)
  if (range === null) throw unreadable(when, 'date')
  const name = word.toLowerCase().replace('starts', 'start') as DateName
  const test = dayTest(range, side.toLowerCase(), inclusive !== undefined)
  // In the plug-in, a task without a start date passes every `starts`.
  return (task) =>
    name === 'start' ? daysOf(task, name).every(test) : daysOf(task, name).some(test)
}

/** A vault that was imported into a notebook keeps the paths that its queries use. */
function pathsOf({ file: { path, vaultFolder } }: Task): readonly string[] {
  return vaultFolder === null ? [path] : [path, `${vaultFolder}/${pathParts.filename(path)}`]
}

type Texts = (task: Task) => readonly string[]

const texts = new Map<string, Texts>([
  ['description', ({ description }) => [description]],
  ['heading', ({ heading }) => [heading]],
  ['tag', ({ tags }) => tags],
  ['tags', ({ tags }) => tags],
  ['status.name', ({ status }) => [status.name]],
  ['id', ({ fields }) => [fields.id?.text ?? '']],
  ['recurrence', ({ recurrence }) => [recurrence]],
  ...Object.entries(pathParts).map(([name, part]): [string, Texts] => [
    name,
    (task) => pathsOf(task).map(part),
  ]),
])

type Matcher = (text: string) => boolean

function partMatcher(wanted: string, isPath: boolean, scope: Scope): Matcher {
  const plain = (text: string): string =>
    (isPath ? withNotebookSpaces(text) : text.replace(/\s+/g, ' ')).normalize().toLowerCase()
  const part = plain(wanted)
  return (text) => {
    payForSearch(text, part, scope)
    return plain(text).includes(part)
  }
}

function patternMatcher(written: string, { scope, onUnicodeClass }: FilterContext): Matcher {
  const [, source, flags = ''] = patternLiteral.exec(written) ?? []
  if (source === undefined) throw notUnderstood(written)
  const pattern = compilePattern(source, flags, onUnicodeClass)
  scope.budget.spend(pattern.program.programSize())
  return (text) => isMatch(pattern, text, (steps) => scope.budget.spend(steps))
}

const textFilter: Reader = (text, context) => {
  const [, word = '', verb = '', wanted = ''] = textLine.exec(text) ?? []
  const name = word.toLowerCase()
  const textsOf = texts.get(name)
  if (textsOf === undefined) return null
  const matches = /^regex/i.test(verb)
    ? patternMatcher(wanted, context)
    : partMatcher(wanted, name in pathParts, context.scope)
  if (name === 'status.name' && !statusNames.some(matches)) throw customStatus(wanted)
  const isWanted = !/not/i.test(verb)
  return (task) => textsOf(task).some(matches) === isWanted
}

function customStatus(name: string): Fault {
  const params = { name: shorten(name) }
  return new Fault(
    'written',
    message('view.tasks-status', 'Quire has no custom statuses, such as “{name}”.', params),
  )
}

function script(text: string): Fault {
  const params = { text: shorten(text) }
  return new Fault(
    'written',
    message(
      'view.tasks-script',
      '“{text}” needs JavaScript, which Quire doesn’t run from notes.',
      params,
    ),
  )
}

/** It throws a `Fault` for any other text. */
export function readFilter(text: string, context: FilterContext): Filter {
  for (const read of [claimFilter, statusFilter, priorityFilter, dateFilter, textFilter]) {
    const filter = read(text, context)
    if (filter === null) continue
    return (task) => {
      context.scope.budget.spend(1)
      return filter(task)
    }
  }
  throw /^\w+ by function\b/i.test(text) ? script(text) : notUnderstood(text)
}
