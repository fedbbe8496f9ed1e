import { AlarmClock } from 'lucide-react'
import { currentLocale, t } from '../../../src-shared/i18n/translate.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useNotices } from '../../ui/announce.ts'
import { classes } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import { escapeBidi } from '../../ui/number-format.ts'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { laterTimes } from './later-times.ts'
import { type Period, periodOf, taskId } from './task-groups.ts'
import type { Tasks } from './use-tasks.ts'

export const periodLabels: Readonly<Record<Period, string>> = {
  overdue: t('Overdue'),
  today: t('Today'),
  tomorrow: t('Tomorrow'),
  week: t('Next 7 days'),
  later: t('Later'),
  none: t('No date'),
}

const dateLocale = currentLocale() === 'en' ? 'en-GB' : currentLocale()
const dayFormat = new Intl.DateTimeFormat(dateLocale, {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
})
const yearFormat = new Intl.DateTimeFormat(dateLocale, { dateStyle: 'medium' })

interface TaskRowProps {
  readonly task: ListedTask
  readonly tasks: Tasks
  readonly today: string
  readonly namesNote: boolean
}

export function TaskRow({ task, tasks, today, namesNote }: TaskRowProps) {
  const readOnlyReason = useReadOnlyReason()
  const notices = useNotices()
  const router = useRouter()
  const { noteId, text, due, dueTime, remindAt } = task
  const isDone = tasks.isDone(task)
  const at = { offset: task.offset }
  const isLate = !isDone && periodOf(due, today) === 'overdue'
  return (
    <li className={classes('task', isDone && 'is-done')} data-entry={taskId(task)}>
      <label className="task-box">
        <input
          type="checkbox"
          aria-label={escapeBidi(text)}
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
        <span>{escapeBidi(text)}</span>
        {namesNote ? <small>{displayTitle(task.noteTitle)}</small> : null}
      </OpenButton>
      {due === null ? null : (
        <time className={classes('task-due', isLate && 'is-late')} dateTime={due} title={due}>
          {isLate && !namesNote
            ? t('Overdue, {date}', { date: formatDue(due, dueTime, today) })
            : formatDue(due, dueTime, today)}
        </time>
      )}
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
    </li>
  )
}

function formatDue(date: string, time: string | null, today: string): string {
  return time === null ? formatDate(date, today) : `${formatDate(date, today)} ${time}`
}

function formatMinute(minute: string, today: string): string {
  return formatDue(minute.slice(0, 10), minute.slice(11), today)
}

function formatDate(date: string, today: string): string {
  const period = periodOf(date, today)
  if (period === 'today' || period === 'tomorrow') return periodLabels[period]
  const isThisYear = date.slice(0, 4) === today.slice(0, 4)
  return (isThisYear ? dayFormat : yearFormat).format(new Date(`${date}T12:00`))
}
