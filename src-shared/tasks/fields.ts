/** What a task's line says besides its words, and where. */
import { applyEdits } from '../markdown/edits.ts'
import type { Span } from '../markdown/span.ts'
import { isDate } from '../time/local-time.ts'
import { matchAt, space, timeAt } from './clock.ts'

/** The span includes the sign or name, and the brackets. */
export interface Field extends Span {
  readonly value: Span
  /** What `value` holds. */
  readonly text: string
}

export interface TimeField extends Field {
  /** YYYY-MM-DD, with which the value starts. */
  readonly date: string | null
  /** HH:mm. */
  readonly time: string | null
  /** HH:mm, for a range such as `09:30-10:30`. */
  readonly endTime: string | null
}

interface DateField extends TimeField {
  readonly date: string
}

export type Priority = 'highest' | 'high' | 'medium' | 'low' | 'lowest'

export type TaskFields = {
  readonly due: DateField | null
  /** Without a date, it takes that of `referenceOf`. If there is none, it is no alarm. */
  readonly alarm: TimeField | null
  /** Until when this occurrence of a repeating task is postponed. */
  readonly snooze: DateField | null
  readonly scheduled: DateField | null
  readonly start: DateField | null
  readonly created: DateField | null
  readonly done: DateField | null
  readonly cancelled: DateField | null
  readonly priority: (Field & { readonly level: Priority }) | null
  /** Whether or not it is understood. */
  readonly rule: Field | null
  readonly onCompletion: Field | null
  readonly id: Field | null
  readonly dependsOn: Field | null
  readonly blockId: Field | null
}

const gap = `${space}{0,4}`
const day = String.raw`\d{4}-\d\d-\d\d(?!\d)`

/** A field with a sign, as Obsidian's plug-in Tasks writes it, or with a name, as Dataview does. */
function fieldPattern(signs: string, name: string, value: string): RegExp {
  const lead = String.raw`[${signs}]\uFE0F?|(?<bracket>[[(])${gap}${name}::`
  return new RegExp(`(?:${lead})${gap}(?<value>${value})`, 'diu')
}

const patterns = {
  due: new RegExp(
    String.raw`(?:(?<bracket>\[)?\bdue::?|[📅📆🗓]\uFE0F?)${gap}(?<value>${day})`,
    'diu',
  ),
  /** As the Evernote importer and `quire tasks` write it. Without its parentheses, `due` and a date are only words. */
  enclosedDue: new RegExp(String.raw`(?<bracket>\()due:{0,2}${gap}(?<value>${day})`, 'diu'),
  alarm: new RegExp(String.raw`⏰\uFE0F?${gap}(?=\d)(?<value>${day}|)`, 'du'),
  snooze: new RegExp(String.raw`💤\uFE0F?${gap}(?<value>${day})(?= \d\d:\d\d)`, 'du'),
  scheduled: fieldPattern('⏳⌛', 'scheduled', day),
  start: fieldPattern('🛫', 'start', day),
  created: fieldPattern('➕', 'created', day),
  done: fieldPattern('✅', 'completion', day),
  cancelled: fieldPattern('❌', 'cancelled', day),
  prioritySign: /(?<value>[🔺⏫🔼🔽⏬]\uFE0F?)/du,
  priorityName: fieldPattern('', 'priority', String.raw`(?:highest|high|medium|lowest|low)\b`),
  // More than the plug-in allows, so that `every Monday & Friday` is not taken for `every Monday`.
  rule: fieldPattern(
    '🔁',
    'repeat',
    String.raw`(?:(?!\bdue:|https?:)[\p{L}\p{N}\p{Zs}\t,.:;!&/+–-])+(?<=[\p{L}\p{N}])`,
  ),
  onCompletion: fieldPattern('🏁', 'onCompletion', String.raw`(?:keep|delete)\b`),
  id: fieldPattern('🆔', 'id', String.raw`[\w-]+`),
  dependsOn: fieldPattern('⛔', 'dependsOn', String.raw`[\w-]+(?: ?, ?[\w-]+)*`),
  blockId: /(?<=\s)\^(?<value>[a-z\d-]+)(?=\s*$)/di,
}

const prioritySigns: readonly (readonly [Priority, string])[] = [
  ['highest', '🔺'],
  ['high', '⏫'],
  ['medium', '🔼'],
  ['low', '🔽'],
  ['lowest', '⏬'],
]

const closing = new RegExp(String.raw`${gap}[\])]`, 'uy')
const beforeTime = new RegExp(`T|${space}{1,4}(?:at${space})?`, 'iuy')

/** `extra`: how far the value goes beyond the match. */
function fieldOf(found: RegExpExecArray, extra = 0): Field {
  const [from, end] = found.indices?.groups?.value ?? [0, 0]
  const to = end + extra
  const isOpened = found.groups?.bracket !== undefined
  const closed = isOpened ? matchAt(closing, found.input, to) : null
  return {
    from: found.index + (isOpened && closed === null ? 1 : 0),
    to: to + (closed?.[0].length ?? 0),
    value: { from, to },
    text: found.input.slice(from, to),
  }
}

function fieldIn(line: string, pattern: RegExp): Field | null {
  const found = pattern.exec(line)
  return found && fieldOf(found)
}

function timeFieldIn(line: string, pattern: RegExp): TimeField | null {
  const found = pattern.exec(line)
  if (found === null) return null
  const date = found.groups?.value || null
  const end = found.index + found[0].length
  const clock = timeAt(line, end + (matchAt(beforeTime, line, end)?.[0].length ?? 0))
  if (date === null ? clock === null : !isDate(date)) return null
  const field = fieldOf(found, (clock?.to ?? end) - end)
  return { ...field, date, time: clock?.time ?? null, endTime: clock?.endTime ?? null }
}

function dateFieldIn(line: string, pattern: RegExp): DateField | null {
  const field = timeFieldIn(line, pattern)
  return field?.date ? { ...field, date: field.date } : null
}

function dueFieldIn(line: string): DateField | null {
  const plain = dateFieldIn(line, patterns.due)
  const enclosed = dateFieldIn(line, patterns.enclosedDue)
  if (enclosed === null || enclosed.to === enclosed.value.to) return plain
  // A date that was added to an imported task replaces the imported one.
  return plain === null || plain.value.from === enclosed.value.from ? enclosed : plain
}

function priorityIn(line: string): TaskFields['priority'] {
  const field = fieldIn(line, patterns.prioritySign) ?? fieldIn(line, patterns.priorityName)
  const written = field?.text.toLowerCase() ?? ''
  const known = prioritySigns.find(([name, sign]) => written === name || written.startsWith(sign))
  return field && known ? { ...field, level: known[0] } : null
}

/** In `🔁 Sync the phone`, the sign is an ornament. */
function ruleIn(line: string): Field | null {
  const rule = fieldIn(line, patterns.rule)
  if (rule === null || /^every\b/i.test(rule.text)) return rule
  return /(?:^|\[.\])\s*$/u.test(line.slice(0, rule.from)) ? null : rule
}

/** In `⛔ do not call`, likewise. */
function idsIn(line: string, pattern: RegExp): Field | null {
  const field = fieldIn(line, pattern)
  const isInSentence = field && matchAt(/\s*(?!due:)[\p{L}\p{N}'’]/iuy, line, field.to)
  return isInSentence ? null : field
}

/** `line` may be the whole line, or what follows the box. Of two fields of one kind, the first counts. */
export function fieldsIn(line: string): TaskFields {
  const prose = line.replace(/`[^`]*`|\[\[[^[\]]*\]\]/g, (quoted) => '`'.repeat(quoted.length))
  const due = dueFieldIn(line)
  const scheduled = dateFieldIn(prose, patterns.scheduled)
  const start = dateFieldIn(prose, patterns.start)
  const alarm = timeFieldIn(line, patterns.alarm)
  return {
    due,
    alarm: (alarm?.date ?? due ?? scheduled ?? start) ? alarm : null,
    snooze: dateFieldIn(prose, patterns.snooze),
    scheduled,
    start,
    created: dateFieldIn(prose, patterns.created),
    done: dateFieldIn(prose, patterns.done),
    cancelled: dateFieldIn(prose, patterns.cancelled),
    priority: priorityIn(prose),
    rule: ruleIn(prose),
    onCompletion: fieldIn(prose, patterns.onCompletion),
    id: idsIn(prose, patterns.id),
    dependsOn: idsIn(prose, patterns.dependsOn),
    blockId: fieldIn(prose, patterns.blockId),
  }
}

/** A quick look, which spares most lines `fieldsIn`. */
export function mayRepeat(line: string): boolean {
  return patterns.rule.test(line)
}

/** The day by which an occurrence is known, and from which the next is counted. Postponing never changes it in a repeating task. */
export function referenceOf({ due, scheduled, start, alarm }: TaskFields): string | null {
  return (due ?? scheduled ?? start ?? alarm)?.date ?? null
}

/** Each field takes the space before it along. */
export function without(line: string, fields: readonly (Span | null)[]): string {
  const removals = fields
    .filter((field) => field !== null)
    .map(({ from, to }) => {
      const isSpaced = /\s/.test(line.charAt(from - 1)) && !/\S/.test(line.charAt(to))
      return { from: isSpaced ? from - 1 : from, to, insert: '' }
    })
  const rest = applyEdits(line, removals)
  return /^\s/.test(line) ? rest : rest.trimStart()
}

/** The Markdown of what follows the box, with its tags, without any field, and with single spaces. */
export function wordsIn(text: string, fields: TaskFields = fieldsIn(text)): string {
  return without(text, Object.values(fields)).replace(/\s+/g, ' ').trim()
}
