/** Finds the lines of repeating tasks in a text. */
import { parseBlocks } from '../../markdown/parse.ts'
import type { Span } from '../../markdown/span.ts'
import { eachTask, type Heading, headingsOf } from '../../markdown/structure.ts'
import { mayRepeat, referenceOf } from '../../tasks/fields.ts'
import { isOpen, taskLineOf } from '../../tasks/line.ts'
import { lineStart } from '../outline.ts'

type SyntaxNode = ReturnType<typeof parseBlocks>['topNode']

/** An open or a done line. The span reaches from its box to its end. */
export interface Occurrence extends Span {
  readonly text: string
  /** What stands before the box. */
  readonly prefix: string
  readonly isOpen: boolean
  readonly words: string
  readonly rule: string
  /** These four are empty if the line has none. */
  readonly day: string
  readonly time: string
  readonly doneDay: string
  readonly snoozedUntil: string
  /** The headings, the paragraph and the items that it stands under. */
  readonly place: string
}

export function occurrencesIn(text: string): readonly Occurrence[] {
  if (!mayRepeat(text)) return []
  const tree = parseBlocks(text)
  const below = headingsOf(text, () => tree).reverse()
  let above: readonly Heading[] = []
  const found: Occurrence[] = []
  for (const { from, to, text: source } of eachTask(text, () => tree)) {
    if (!mayRepeat(source)) continue
    const start = lineStart(text, from)
    const line = text.slice(start, to)
    const task = line.includes('\r') ? null : taskLineOf(line)
    if (!task?.fields.rule || task.status === 'cancelled') continue
    while ((below.at(-1)?.from ?? to) < from) {
      const heading = below.pop() as Heading
      above = [...above.filter(({ level }) => level < heading.level), heading]
    }
    const { rule, due, alarm, done, snooze } = task.fields
    const leads = leadsOf(text, tree.resolveInner(from, 1))
    // Without a date, an alarm is no field.
    const [bareAlarm = '', bareTime = ''] = / ?⏰\uFE0F? ?(\d\d:\d\d)/u.exec(task.words) ?? []
    found.push({
      from,
      to,
      text: text.slice(from, to),
      prefix: text.slice(start, from),
      isOpen: isOpen(task.status),
      words: task.words.replace(bareAlarm, ''),
      rule: rule.text,
      day: referenceOf(task.fields) ?? '',
      time: alarm?.time ?? due?.time ?? bareTime,
      doneDay: done?.date ?? '',
      snoozedUntil: snooze?.text ?? '',
      place: [...above.map((heading) => heading.text), ...leads].join('\n'),
    })
  }
  return found
}

/** The first lines of the blocks that lead into each list around the task. */
function leadsOf(text: string, task: SyntaxNode): readonly string[] {
  const leads: string[] = []
  for (let node = task.parent; node !== null; node = node.parent) {
    const lead = node.name.endsWith('List') ? node.prevSibling : null
    if (lead === null || lead.name === 'QuoteMark') continue
    const line = text.slice(lineStart(text, lead.from), text.indexOf('\n', lead.from))
    leads.push(taskLineOf(line)?.words ?? line.trim())
  }
  return leads
}

/** What the occurrences of one task have in common, as long as nobody edits it. */
export function taskKeyOf({ words, rule, time, place }: Occurrence): string {
  return [words, rule, time, place].join('\n')
}

export function wholeLine({ from, to, prefix }: Occurrence): Span {
  return { from: from - prefix.length, to }
}
