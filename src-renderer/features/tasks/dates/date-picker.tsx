import { X } from 'lucide-react'
import { useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { isRuleUnderstood } from '../../../../src-shared/tasks/recurrence.ts'
import type { Schedule, ScheduleChange } from '../../../../src-shared/tasks/schedule.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { formatDue } from '../../../markdown/due-labels.ts'
import { Button, classes, IconButton } from '../../../ui/button.tsx'
import { DialogActions, type DialogProps } from '../../../ui/dialog.tsx'
import { Form } from '../../../ui/form.tsx'
import { MonthGrid } from '../../../ui/month-grid.tsx'
import { Popup, PopupCancel } from '../../../ui/popup.tsx'
import { formatDay } from '../../../ui/time.ts'
import { isTouch } from '../../../ui/touch.ts'
import { isInCalendar, useMonthFrom } from '../../../ui/use-month.ts'
import { RuleField } from './rule-field.tsx'
import type { DateReader } from './words/date-words.ts'
import './date-picker.css'

export interface PickerRequest {
  readonly at: DOMRectInit
  readonly schedule: Schedule
  /** The day is the scheduled or the start date. */
  readonly isPlanned?: boolean
  readonly isDayOnly?: boolean
  /** Gets only the parts that the user has changed. */
  save(change: ScheduleChange): void
  /** Called when it closes, saved or not. */
  onEnd?(): void
}

type DatePickerProps = PickerRequest & DialogProps & { readonly read: DateReader }

/** A task's day, time and repetition. */
export function DatePicker({
  at,
  schedule,
  isPlanned,
  isDayOnly,
  read,
  save,
  onEnd,
  onClose,
}: DatePickerProps) {
  const form = useRef<HTMLFormElement>(null)
  const { month, words, isUnread, day, time, typedRule, others, type, pick } = useSchedule(
    schedule,
    read,
    isDayOnly,
  )
  const focusSave = (): void => form.current?.querySelector<HTMLElement>('[type="submit"]')?.focus()
  const rule = typedRule.trim() || null
  const isRuleRefused = rule !== null && rule !== schedule.rule && !isRuleUnderstood(rule, day)
  const refusedTime = isDayOnly && time !== null ? t('This date can’t have a time.') : null
  const unread = isUnread ? t('This isn’t understood as a date.') : refusedTime
  const problem = unread ?? (isRuleRefused ? t('This rule isn’t understood.') : null)
  const close = (): void => {
    onEnd?.()
    onClose()
  }
  const finish = (chosen: Schedule): void => {
    const changed = Object.entries(chosen).filter(
      ([part, value]) => value !== schedule[part as keyof Schedule],
    )
    if (changed.length > 0) save(Object.fromEntries(changed))
    close()
  }
  return (
    <Popup label={isPlanned ? t('Date') : t('Due date')} at={at} onClose={close}>
      <Form
        ref={form}
        className={classes('date-picker', day === null && 'is-undated')}
        onSubmit={() => problem === null && finish({ day, time, rule })}
      >
        <div className="date-picker-body">
          <input
            data-first={isTouch() ? undefined : ''}
            aria-label={t('Date in words')}
            aria-invalid={unread !== null}
            placeholder={isDayOnly ? t('Date in words') : t('Type a date, such as “tomorrow 3pm”')}
            autoComplete="off"
            value={words}
            onChange={({ target }) => type(target.value)}
            onKeyDown={(event) => {
              if (event.key !== 'ArrowDown') return
              event.preventDefault()
              form.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus()
            }}
          />
          <p role="status">{unread ?? (day === null ? t('No date') : formatDay(day, 'fullDay'))}</p>
          {others.map((other) => (
            <Button
              key={`${other.day} ${other.time}`}
              onClick={() => {
                focusSave()
                pick(other)
              }}
            >
              {t('Or {date}', { date: formatDue(other.day, other.time, month.today) })}
            </Button>
          ))}
          <MonthGrid
            month={month}
            describe={() => []}
            onActivate={() => form.current?.requestSubmit()}
          >
            {() => null}
          </MonthGrid>
          {isDayOnly ? null : (
            <>
              <div className="date-picker-row">
                <label>
                  <span>{t('Time')}</span>
                  <input
                    type="time"
                    value={time ?? ''}
                    onChange={({ target }) => pick({ time: target.value || null })}
                  />
                </label>
                {time === null ? null : (
                  <IconButton
                    label={t('Remove the time')}
                    onClick={() => {
                      focusSave()
                      pick({ time: null })
                    }}
                  >
                    <X size={15} aria-hidden />
                  </IconButton>
                )}
              </div>
              <RuleField
                rule={typedRule}
                day={day}
                today={month.today}
                onChange={(rule) => pick({ rule })}
              />
            </>
          )}
        </div>
        <DialogActions>
          {schedule.day === null ? null : (
            <Button variant="quiet" onClick={() => finish({ day: null, time: null, rule: null })}>
              {t('Remove')}
            </Button>
          )}
          <PopupCancel />
          <Button variant="main" type="submit" blocked={problem}>
            {t('Save')}
          </Button>
        </DialogActions>
      </Form>
    </Popup>
  )
}

/** Typed words stand in for what was picked, until they are deleted or something else is picked. */
function useSchedule(schedule: Schedule, read: DateReader, isDayOnly = false) {
  const [words, setWords] = useState('')
  const [picked, setPicked] = useState({ ...schedule, rule: schedule.rule ?? '' })
  const withWords = (typed: string) =>
    read(typed, new Date())
      .filter(({ day, rule }) => isInCalendar(day) && !(isDayOnly && rule !== null))
      .map((found) => ({
        day: (found.isTimeOnly ? picked.day : null) ?? found.day,
        time: found.time ?? picked.time,
        rule: found.rule ?? picked.rule,
      }))
  const [worded = null, ...others] = withWords(words)
  const current = worded ?? picked
  const pick = (part: Partial<typeof picked>): void => {
    setPicked({ ...(isDayOnly ? picked : current), ...part })
    setWords('')
    if (part.day) month.follow(part.day)
  }
  const weeks = useCall('daily/settings', null).data?.weeks
  const month = useMonthFrom(schedule.day, (day) => pick({ day }), weeks?.firstDay)
  // A task that repeats or reminds without being due gets a date only if one is picked.
  const needsDay = schedule.time === null && (schedule.rule === null || current.time !== null)
  return {
    month,
    words,
    isUnread: worded === null && words.trim() !== '',
    day: current.day ?? (needsDay ? month.today : null),
    time: current.time,
    typedRule: current.rule,
    others,
    pick,
    type: (typed: string): void => {
      setWords(typed)
      const shown = typed.trim() === '' ? picked : withWords(typed)[0]
      if (shown !== undefined) month.follow(shown.day ?? month.today)
    },
  }
}
