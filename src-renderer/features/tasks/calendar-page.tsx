import { NotebookPen, Plus, Repeat } from 'lucide-react'
import { type MouseEvent, type PointerEvent, type ReactNode, useRef, useState } from 'react'
import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { tasksLimitMax } from '../../../src-shared/ipc/daily.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import { laterDaysOf } from '../../../src-shared/tasks/recurrence.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall } from '../../bridge/use-call.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button, classes, IconButton, ShowMore } from '../../ui/button.tsx'
import { dragToDay } from '../../ui/drag-to-day.ts'
import { dayEntriesMax, MonthGrid, MoreInDay } from '../../ui/month-grid.tsx'
import { formatDay, formatTime } from '../../ui/time.ts'
import { useMonth } from '../../ui/use-month.ts'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { type Where, whereFor } from '../../workspace/open-options.ts'
import { TaskRow } from './task-row.tsx'
import type { Row } from './task-rows.ts'
import { TaskWords } from './task-words.tsx'
import { useRowFocus } from './use-row-focus.ts'
import { type Tasks, useTasks } from './use-tasks.ts'

export interface CalendarPageProps {
  readonly before: ReactNode
  /** Opens the note of the day or of its week, and creates it if there is none. */
  openDay(date: string, where: Where, period?: Period): void
}

type DragTask = (task: Row, press: PointerEvent<HTMLElement>) => void

/** `isRepeat`: a later occurrence, which gets its line when the one before it is checked. */
type Entry = Row & { readonly isRepeat?: true }

/** How many tasks of a day are listed at first, and added by "Show more". */
const pageSize = 100

/** A month with its daily notes and its due tasks, and below it the chosen day. */
export function CalendarPage({ before, openDay }: CalendarPageProps) {
  const follows = { event: 'links', gapMs: linksGapMs } as const
  const settings = useCall('daily/settings', null, { follows }).data
  const month = useMonth('daily notes', settings?.weeks?.firstDay)
  const { days, selected, today } = month
  const noted = new Set(useCall('daily/noted', { days }, { follows }).data)
  const last = days.at(-1) ?? today
  const tasks = useTasks({
    by: 'due',
    limit: tasksLimitMax,
    withoutArchived: true,
    days: { first: days[0] ?? today, last },
    withRepeating: true,
  })
  const entries = (tasks.rows ?? []).flatMap((task): Entry[] => {
    const later = tasks.isDone(task) ? [] : laterDaysOf(task, today, last)
    const dueTime = task.due === null ? agendaScheduleOf(task).time : task.dueTime
    const repeat = { ...task, dueTime, remindAt: null, isRepeat: true } as const
    return [task, ...later.filter((day) => days.includes(day)).map((due) => ({ ...repeat, due }))]
  })
  const timeOf = (task: Entry): string => agendaScheduleOf(task).time ?? '24:00'
  entries.sort((a, b) => compareCodeUnits(timeOf(a), timeOf(b)))
  const byDay = Map.groupBy(entries, (task) => agendaScheduleOf(task).day)
  const openOn = (day: string) => byDay.get(day)?.filter((task) => !tasks.isDone(task)) ?? []
  const labelFor = (day: string) => (noted.has(day) ? t('Open daily note') : t('Create daily note'))
  const opening = (day: string) => (event: MouseEvent) => openDay(day, whereFor(event))
  const page = useRef<HTMLDivElement>(null)
  useRowFocus(page)
  const drag: DragTask = (task, press) => {
    // The row's menu lies within it.
    if (tasks.isDone(task) || (press.target as Element).closest('.task-box, .menu')) return
    dragToDay(press, {
      calendar: page.current,
      drop: (day) => day !== agendaScheduleOf(task).day && void tasks.reschedule(task, { day }),
    })
  }
  const describe = (day: string): readonly string[] => {
    const count = openOn(day).length
    return [
      ...(noted.has(day) ? [t('Daily note')] : []),
      ...(count > 0
        ? [t('{count, plural, one {# open task} other {# open tasks}}', { count })]
        : []),
    ]
  }
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2>{t('Calendar')}</h2>
          <span>{t('Daily notes and due tasks')}</span>
        </div>
      </header>
      <div ref={page} className="page-scroll calendar">
        <MonthGrid
          month={month}
          describe={describe}
          onActivate={(day, event) => openDay(day, whereFor(event))}
        >
          {(day) => (
            <>
              <IconButton
                label={labelFor(day)}
                className={noted.has(day) ? '' : 'is-offer'}
                tabIndex={-1}
                onClick={opening(day)}
              >
                {noted.has(day) ? (
                  <NotebookPen size={14} aria-hidden />
                ) : (
                  <Plus size={14} aria-hidden />
                )}
              </IconButton>
              <DayEntries tasks={openOn(day)} isLate={day < today} drag={drag} />
            </>
          )}
        </MonthGrid>
        <section className="month-list">
          <div className="month-list-head">
            <h3>{formatDay(selected, 'fullDay')}</h3>
            <div>
              <Button onClick={(event) => openDay(selected, whereFor(event), 'week')}>
                {t('Weekly note')}
              </Button>
              <Button onClick={opening(selected)}>{labelFor(selected)}</Button>
            </div>
          </div>
          <DayTasks
            key={selected}
            rows={byDay.get(selected) ?? []}
            tasks={tasks}
            today={today}
            drag={drag}
          />
        </section>
      </div>
    </>
  )
}

function DayEntries({
  tasks,
  isLate,
  drag,
}: {
  readonly tasks: readonly Entry[]
  readonly isLate: boolean
  readonly drag: DragTask
}) {
  const shown = tasks.slice(0, tasks.length > dayEntriesMax ? dayEntriesMax - 1 : dayEntriesMax)
  return (
    <>
      {shown.map((task) => (
        <span
          key={`${task.id} ${task.isRepeat}`}
          className={classes(
            'month-entry task-entry',
            task.isRepeat ? 'is-repeat' : isLate && 'is-late',
          )}
          title={escapeBidi(task.words)}
          onPointerDown={(press) => task.isRepeat || drag(task, press)}
        >
          <EntryTime task={task} />
          <TaskWords task={task} />
        </span>
      ))}
      <MoreInDay count={tasks.length - shown.length} />
    </>
  )
}

function EntryTime({ task }: { readonly task: Row }) {
  const { time } = agendaScheduleOf(task)
  return time === null ? null : <time>{formatTime(time)} </time>
}

function RepeatRow({ task }: { readonly task: Row }) {
  return (
    <li className="task">
      <span className="task-box">
        <Repeat size={15} role="img" aria-label={t('Later occurrence')} />
      </span>
      <OpenButton id={task.noteId} at={{ offset: task.offset }} className="task-text">
        <EntryTime task={task} />
        <TaskWords task={task} />
        <small>{displayTitle(task.noteTitle)}</small>
      </OpenButton>
    </li>
  )
}

interface DayTasksProps {
  readonly rows: readonly Entry[]
  readonly tasks: Tasks
  readonly today: string
  readonly drag: DragTask
}

function DayTasks({ rows, tasks, today, drag }: DayTasksProps) {
  const [limit, setLimit] = useState(pageSize)
  if (rows.length === 0)
    return tasks.rows === null ? null : (
      <p className="calendar-empty">{t('No tasks are due on this day.')}</p>
    )
  return (
    <>
      <ul>
        {rows
          .slice(0, limit)
          .map((task) =>
            task.isRepeat ? (
              <RepeatRow key={`${task.id} later`} task={task} />
            ) : (
              <TaskRow
                key={task.id}
                task={task}
                tasks={tasks}
                today={today}
                namesNote
                onPointerDown={(press) => drag(task, press)}
              />
            ),
          )}
      </ul>
      <ShowMore count={rows.length - limit} onClick={() => setLimit(limit + pageSize)} />
    </>
  )
}
