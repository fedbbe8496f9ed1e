import { AlarmClock, CalendarPlus } from 'lucide-react'
import type { MouseEvent, PointerEvent } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import { addDays, localMinuteOf, minutesAfter } from '../../../src-shared/time/local-time.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { formatDue, formatMinute } from '../../markdown/due-labels.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button, classes, IconButton } from '../../ui/button.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { openPicker } from './dates/open-picker.tsx'
import { TaskDetails } from './task-details.tsx'
import type { Row } from './task-rows.ts'
import { TaskWords } from './task-words.tsx'
import type { Tasks } from './use-tasks.ts'

interface TaskRowProps {
  readonly task: Row
  readonly tasks: Tasks
  readonly today: string
  readonly namesNote: boolean
  readonly onPointerDown?: (event: PointerEvent<HTMLElement>) => void
}

export function TaskRow(props: TaskRowProps) {
  const { task, tasks, today, namesNote, onPointerDown } = props
  const readOnlyReason = useReadOnlyReason()
  const notices = useNotices()
  const router = useRouter()
  const { noteId, words, remindAt } = task
  const isDone = tasks.isDone(task)
  const at = { offset: task.offset }
  return (
    <li
      className={classes('task', isDone && 'is-done')}
      data-entry={task.id}
      onPointerDown={onPointerDown}
    >
      <label className="task-box">
        <input
          type="checkbox"
          aria-label={escapeBidi(words)}
          checked={isDone}
          onChange={() => notices.report(readOnlyReason) && void tasks.tick(task, !isDone)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            router.openAt(noteId, { at, where: whereFor(event) })
          }}
        />
      </label>
      <OpenButton id={noteId} at={at} className="task-text">
        <TaskWords task={task} />
        <small>
          {namesNote ? <span>{displayTitle(task.noteTitle)}</span> : null}
          <TaskDetails task={task} today={today} />
        </small>
      </OpenButton>
      {remindAt === null || isDone ? null : (
        <MenuButton
          label={t('Remind me later')}
          heading={t('Reminder: {time}', { time: formatMinute(remindAt, today) })}
          blocked={readOnlyReason}
          items={() =>
            laterTimes(remindAt, new Date()).map(({ label, until }) => ({
              label,
              run: () => void tasks.postpone(task, until, formatMinute(until, today)),
            }))
          }
        >
          <AlarmClock size={15} aria-hidden />
        </MenuButton>
      )}
      <DueButton {...props} />
    </li>
  )
}

/** Shows when the task is due, and opens the picker. */
function DueButton({ task, tasks, today, namesNote }: TaskRowProps) {
  const services = { dialogs: useDialogs(), notices: useNotices() }
  const blocked = useReadOnlyReason()
  const schedule = agendaScheduleOf(task)
  const { day: due, time: dueTime, rule } = schedule
  const pick = ({ currentTarget }: MouseEvent): void =>
    openPicker(services, {
      at: currentTarget.getBoundingClientRect(),
      schedule,
      isPlanned: task.due === null && due !== null,
      // A new time ends a snooze, which would take the task off the day that the picker shows.
      save: (change) =>
        void tasks.reschedule(
          task,
          rule && change.time !== undefined ? { day: due, ...change } : change,
        ),
    })
  const label = t('Set due date or reminder…')
  if (due === null)
    return tasks.isDone(task) ? null : (
      <IconButton label={label} blocked={blocked} aria-haspopup="dialog" onClick={pick}>
        <CalendarPlus size={15} aria-hidden />
      </IconButton>
    )
  const date = formatDue(due, dueTime, today)
  if (tasks.isDone(task))
    return (
      <time className="task-due" dateTime={due}>
        {date}
      </time>
    )
  const isLate = due < today
  return (
    <Button
      variant="quiet"
      className={classes('task-due', isLate && 'is-late')}
      title={blocked ?? label}
      blocked={blocked}
      aria-haspopup="dialog"
      onClick={pick}
    >
      <time dateTime={due}>{isLate && !namesNote ? t('Overdue, {date}', { date }) : date}</time>
    </Button>
  )
}

/** The times to which a reminder can be postponed. They count from now, or from the reminder if it is still to come. */
function laterTimes(remindAt: string, now: Date) {
  const from = remindAt > localMinuteOf(now) ? new Date(remindAt) : now
  const nextDay = addDays(localMinuteOf(from).slice(0, 10), 1)
  return [
    { label: t('10 minutes later'), until: minutesAfter(from, 10) },
    { label: t('An hour later'), until: minutesAfter(from, 60) },
    { label: t('The next day'), until: nextDay + remindAt.slice(10) },
  ]
}
