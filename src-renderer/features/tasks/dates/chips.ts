/** Marks the dates and the rule of each visible task. A chip is the note's own text, so the cursor and the keys work in it as anywhere. */
import type { Extension } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { timesOf } from '../../../../src-shared/tasks/due.ts'
import { isOpen, type TaskLine, taskLineOf } from '../../../../src-shared/tasks/line.ts'
import { localTimeOf } from '../../../../src-shared/time/local-time.ts'
import { type Construct, construct } from '../../../editor/preview/construct.ts'
import { isLocked } from '../../../editor/preview/mode.ts'
import { requestRedraw } from '../../../editor/preview/revealing.ts'
import { scopedPlugin } from '../../../editor/scoped-plugin.ts'
import { classes } from '../../../ui/button.tsx'
import { dayPollMs, formatDay } from '../../../ui/time.ts'
import { nameOfDay } from '../due-labels.ts'
import './chips.css'

const chipFields = ['due', 'alarm', 'snooze', 'scheduled', 'start', 'rule'] as const

export type ChipField = (typeof chipFields)[number]

/** Opens the picker for the task at this position. */
export type PickDate = (view: EditorView, at: number, field?: ChipField) => void

/** The visible tasks are drawn at each key, and nearly all are as before. */
const chipsByLine = new Map<string, ReturnType<typeof chipsOf>>()
const cachedLinesMax = 500

function cachedChipsOf(line: string, today: string) {
  const key = today + line
  const chips = chipsByLine.get(key) ?? chipsOf(line, today)
  if (chipsByLine.size >= cachedLinesMax) chipsByLine.clear()
  chipsByLine.set(key, chips)
  return chips
}

export function chipsOf(line: string, today: string) {
  const task = taskLineOf(line)
  if (task === null) return []
  return chipFields.flatMap((name) => {
    const field = task.fields[name]
    return field === null ? [] : markOf(task, name, today).range(field.from, field.to)
  })
}

function markOf({ status, fields }: TaskLine, name: ChipField, today: string): Decoration {
  const attributes: Record<string, string> = { 'data-field': name }
  const field = name === 'rule' ? null : fields[name]
  const { due } = timesOf(fields)
  const isDue = isOpen(status) && due !== null && name === (fields.due === null ? 'alarm' : 'due')
  const isLate = isDue && due < today
  if (isDue)
    attributes['data-hint'] = isLate
      ? t('Overdue')
      : (nameOfDay(due, today) ?? formatDay(due, 'weekday'))
  if (field?.date)
    attributes.title = `${formatDay(field.date, 'fullDay')} ${field.time ?? ''}`.trim()
  return Decoration.mark({
    class: classes('task-chip', isDue && 'is-due', isLate && 'is-late'),
    attributes,
  })
}

const currentDay = (): string => localTimeOf(new Date()).date

const drawing: Construct = {
  nodes: ['Task'],
  inline: (task, draw) => {
    if (draw.mode === 'source') return
    const line = draw.state.doc.lineAt(task.from)
    for (const { from, to, value } of cachedChipsOf(line.text, currentDay())) {
      draw.add(value, line.from + from, line.from + to)
      if (draw.isRevealed(line.from + from, line.to)) draw.lines(line.from, line.from, 'is-dating')
    }
  },
}

const redrawingAtMidnight = scopedPlugin((view, signal) => {
  let day = currentDay()
  const timer = setInterval(() => {
    if (day !== currentDay()) requestRedraw(view)
    day = currentDay()
  }, dayPollMs)
  signal.addEventListener('abort', () => clearInterval(timer))
  return {}
})

/** With a modifier key, a click places the cursor or selects. */
function chipUnder(event: MouseEvent, view: EditorView): HTMLElement | null {
  const { button, altKey, shiftKey, ctrlKey, metaKey, target } = event
  if (button !== 0 || altKey || shiftKey || ctrlKey || metaKey || isLocked(view.state)) return null
  return target instanceof Element ? target.closest('.task-chip') : null
}

export function dateChips(pick: PickDate): Extension {
  return [
    construct.of(drawing),
    redrawingAtMidnight,
    EditorView.domEventHandlers({
      // The cursor stays where it is, and a phone raises no keyboard.
      mousedown: (event, view) => chipUnder(event, view) !== null,
      click: (event, view) => {
        const chip = chipUnder(event, view)
        if (chip !== null) pick(view, view.posAtDOM(chip), chip.dataset.field as ChipField)
        return chip !== null
      },
    }),
  ]
}
