/** The dates and the rule of a task, drawn as the agenda words them, whatever their spelling in the text. */
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { timesOf } from '../../../src-shared/tasks/due.ts'
import { fieldsIn } from '../../../src-shared/tasks/fields.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { formatDue, formatRule } from '../../markdown/due-labels.ts'
import { element } from '../../markdown/element.ts'
import { dayPollMs, formatDay, formatTime } from '../../ui/time.ts'
import { type IconName, icon } from './icons.ts'

interface Kind {
  readonly icon: IconName
  /** For the tooltip and a screen reader. */
  describe(value: string): string
}

const kinds = {
  due: { icon: 'calendar', describe: (date) => t('Due: {date}', { date }) },
  alarm: { icon: 'alarm', describe: (time) => t('Reminder: {time}', { time }) },
  snooze: { icon: 'snooze', describe: (date) => t('Postponed until {date}', { date }) },
  scheduled: { icon: 'hourglass', describe: (date) => t('Scheduled: {date}', { date }) },
  start: { icon: 'play', describe: (date) => t('Starts: {date}', { date }) },
  created: { icon: 'plus', describe: (date) => t('Created: {date}', { date }) },
  done: { icon: 'check', describe: (date) => t('Completed: {date}', { date }) },
  cancelled: { icon: 'cross', describe: (date) => t('Cancelled: {date}', { date }) },
  rule: { icon: 'repeat', describe: (rule) => t('Repeats: {rule}', { rule }) },
} as const satisfies Record<string, Kind>

export type ChipField = keyof typeof kinds

export interface Chip extends Span {
  readonly field: ChipField
  /** As it is written. */
  readonly source: string
  /** The same without its sign or name. */
  readonly value: string
  readonly date: string | null
  readonly time: string | null
  readonly endTime: string | null
  /** The day after which the task is overdue, if this chip says when an open task is due. */
  readonly deadline: string | null
}

/** `text` is the rest of the line behind the box. In the order of the text. */
export function chipsIn(text: string, isOpen: boolean): readonly Chip[] {
  const fields = fieldsIn(text)
  const leading = fields.due === null ? 'alarm' : 'due'
  const chips = (Object.keys(kinds) as ChipField[]).flatMap((field) => {
    const found = fields[field]
    if (found === null) return []
    const moment = field === 'rule' ? null : fields[field]
    return {
      field,
      from: found.from,
      to: found.to,
      source: text.slice(found.from, found.to),
      value: found.text,
      date: moment?.date ?? null,
      time: moment?.time ?? null,
      endTime: moment?.endTime ?? null,
      deadline: isOpen && field === leading ? timesOf(fields).due : null,
    }
  })
  return chips
    .toSorted((a, b) => a.from - b.from)
    .filter(({ from }, index, sorted) => from >= (sorted[index - 1]?.to ?? 0))
}

/** `today` is null for paper and files, which are read on other days. */
export function labelOfChip(chip: Chip, today: string | null): string {
  if (chip.field === 'rule') return formatRule(chip.value)
  const day = chip.date && formatDue(chip.date, null, today)
  const date = withTimes(day, chip)
  return isLate(chip, today) ? t('Overdue, {date}', { date }) : date
}

function withTimes(day: string | null, { time, endTime }: Chip): string {
  const times = [time, endTime].filter((each) => each !== null).map(formatTime)
  return `${day ?? ''} ${times.join('–')}`.trim()
}

function isLate({ deadline }: Chip, today: string | null): boolean {
  return deadline !== null && today !== null && deadline < today
}

const currentDay = (): string => localTimeOf(new Date()).date

function fill(box: HTMLElement, chip: Chip, today: string | null): void {
  const kind = kinds[chip.field]
  const label = labelOfChip(chip, today)
  const exact = withTimes(chip.date && formatDay(chip.date, 'fullDay'), chip)
  box.classList.toggle('is-due', chip.deadline !== null)
  box.classList.toggle('is-late', isLate(chip, today))
  box.title = kind.describe(exact || label)
  box.ariaLabel = kind.describe(label)
  box.replaceChildren(icon(kind.icon), label)
}

/** The chips whose words depend on the day, and the day for which each was filled. */
const filled = new WeakMap<Element, { readonly chip: Chip; readonly today: string }>()
let isWatchingDay = false

function refreshChips(): void {
  const today = currentDay()
  for (const box of document.querySelectorAll<HTMLElement>('.task-chip')) {
    const known = filled.get(box)
    if (known === undefined || known.today === today) continue
    fill(box, known.chip, today)
    filled.set(box, { ...known, today })
  }
}

/** `isDocument`: for paper or a file. Any other chip follows the day for as long as it is shown. */
export function chipElement(chip: Chip, isDocument = false): HTMLElement {
  const box = element('span', 'task-chip')
  box.role = 'img'
  box.dataset.field = chip.field
  const today = isDocument ? null : currentDay()
  fill(box, chip, today)
  if (today === null) return box
  filled.set(box, { chip, today })
  if (!isWatchingDay) setInterval(refreshChips, dayPollMs)
  isWatchingDay = true
  return box
}

/** Replaces the fields in a task that has been rendered from `text`. One in code or in a link stays as it is. */
export function drawChips(task: HTMLElement, text: string, isOpen: boolean, isDocument = false) {
  const chips = chipsIn(text.split('\n', 1)[0] ?? '', isOpen)
  if (chips.length > 0) task.normalize()
  for (const chip of chips) {
    const texts = textsIn(task)
    const index = texts.findIndex(
      (node) => node.data.includes(chip.source) && !node.parentElement?.closest('code, a'),
    )
    const node = texts[index]
    if (node === undefined) continue
    const source = node.splitText(node.data.indexOf(chip.source))
    const rest = source.splitText(chip.source.length)
    // The chip holds the spaces beside it, or the line through a done task would cross them.
    const before = node.length > 0 ? node : texts[index - 1]
    const after = rest.length > 0 ? rest : texts[index + 1]
    before?.replaceData(0, before.length, before.data.trimEnd())
    after?.replaceData(0, after.length, after.data.trimStart())
    source.replaceWith(element('span', 'task-chip-slot', ' ', chipElement(chip, isDocument), ' '))
  }
}

function textsIn(node: Node): readonly Text[] {
  if (node instanceof Text) return node.length > 0 ? [node] : []
  const isChip = node instanceof Element && node.matches('.task-chip-slot')
  return isChip ? [] : [...node.childNodes].flatMap(textsIn)
}
