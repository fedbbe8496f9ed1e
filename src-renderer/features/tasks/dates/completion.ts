/** Offers the words behind `due:` or 📅 as a date. */
import type { CompletionResult, CompletionSource } from '@codemirror/autocomplete'
import { isolateHistory } from '@codemirror/commands'
import { EditorState, type Extension } from '@codemirror/state'
import { Calendar, Repeat } from 'lucide-react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { fieldsIn } from '../../../../src-shared/tasks/fields.ts'
import { rescheduleLine } from '../../../../src-shared/tasks/schedule.ts'
import { editBetween } from '../../../../src-shared/tasks/writing.ts'
import { addDays, localTimeOf } from '../../../../src-shared/time/local-time.ts'
import { askAgainOnChange, type IconCompletion } from '../../../editor/completion.tsx'
import { acceptingEarly } from '../../../editor/early-accept.ts'
import { isWithin, literalNodes } from '../../../editor/formatting/context.ts'
import { formatDue, formatRule } from '../../../markdown/due-labels.ts'
import { taskOn } from './task-lines.ts'
import type { DateReader, WordedDate } from './words/date-words.ts'

/** How far before the cursor `due:` may start. UTF-16 units. */
export const dueDistanceMax = 60

const afterSign = /(?:\bdue::?|[📅📆🗓]\uFE0F?) {0,4}(.*)$/iu
/** Chinese and Japanese input methods type a full-width colon, which is no sign in stored text. */
const afterWideSign = /\bdue：{1,2} {0,4}(.*)$/iu

/** Puts the day in place of the typed words, and makes the sign before them an ordinary one. */
function withDay(line: string, words: Span, day: string): string {
  const before = line.slice(0, words.from).replace(/：(?=：? *$)/g, ':')
  return before + day + line.slice(words.to)
}

/** Null unless the position is behind the sign of a task that has no date there yet. */
function typedWords(state: EditorState, at: number): string | null {
  const line = state.doc.lineAt(at)
  const typed = state.sliceDoc(Math.max(line.from, at - dueDistanceMax), at)
  const words = (afterSign.exec(typed) ?? afterWideSign.exec(typed))?.[1]
  if (words === undefined || /[\p{L}\d]/u.test(state.sliceDoc(at, at + 1))) return null
  const task = taskOn(state, line)
  if (task === null || isWithin(state, at, literalNodes)) return null
  // The grammar says whether a date would count here.
  const span = { from: at - words.length - line.from, to: at - line.from }
  const wouldCount = fieldsIn(withDay(line.text, span, '2000-01-01')).due?.value.from === span.from
  return wouldCount && task.fields.due?.value.from !== span.from ? words : null
}

function optionFor(
  { day, time, rule }: Omit<WordedDate, 'isTimeOnly'>,
  today: string,
): IconCompletion {
  return {
    label: formatDue(day, time, today),
    detail: rule === null ? day : formatRule(rule),
    icon: rule === null ? Calendar : Repeat,
    apply: (view, _option, from, to) => {
      const line = view.state.doc.lineAt(from)
      const dated = withDay(line.text, { from: from - line.from, to: to - line.from }, day)
      const text = rescheduleLine(dated, { time: time ?? undefined, rule: rule ?? undefined })
      view.dispatch({
        changes: editBetween(line.text, text, line.from),
        selection: { anchor: line.from + (fieldsIn(text).due?.value.to ?? text.length) },
        userEvent: 'input.complete',
        annotations: isolateHistory.of('full'),
      })
    },
  }
}

/** Words that are a date come alone. Until then, the days that they begin are only guesses. */
function optionsFor(words: string, read: DateReader | null): readonly IconCompletion[] {
  const now = new Date()
  const today = localTimeOf(now).date
  const found = read?.(words, now) ?? []
  if (found.length > 0) return found.map((date) => optionFor(date, today))
  const usual = [
    { label: t('Today'), days: 0 },
    { label: t('Tomorrow'), days: 1 },
    { label: t('In a week'), days: 7 },
  ]
  return usual
    .filter(({ label }) => label.toLowerCase().startsWith(words.toLowerCase()))
    .map(({ label, days }) => ({
      ...optionFor({ day: addDays(today, days), time: null, rule: null }, today),
      label,
      isGuess: true,
    }))
}

let reader: DateReader | null = null

async function loadReader(): Promise<void> {
  reader = (await import('./words/date-words.ts')).createDateReader()
}

export const completeDate: CompletionSource = (context) => {
  const { state, pos } = context
  const words = typedWords(state, pos)
  if (words === null) return null
  const result = (): CompletionResult | null => {
    const options = optionsFor(words, reader)
    return options.length === 0 ? null : { from: pos - words.length, options, filter: false }
  }
  if (reader !== null) return result()
  askAgainOnChange(context)
  return loadReader().then(result, result)
}

const data = [{ autocomplete: completeDate }]

export const dateCompletion: Extension = [
  // A source that is always there would cost every key a second update.
  EditorState.languageData.of((state, at) => (typedWords(state, at) === null ? [] : data)),
  acceptingEarly(completeDate),
]
