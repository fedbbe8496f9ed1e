import { Repeat } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import type { Priority } from '../../../src-shared/tasks/fields.ts'
import { formatDue, formatMinute, formatRule } from '../../markdown/due-labels.ts'
import { classes } from '../../ui/button.tsx'

const priorityLabels: Readonly<Record<Priority, string>> = {
  highest: t('Highest priority'),
  high: t('High priority'),
  medium: t('Medium priority'),
  low: t('Low priority'),
  lowest: t('Lowest priority'),
}

interface TaskDetailsProps {
  readonly task: ListedTask
  readonly today: string
}

/** What a task's line says besides its words and when it is due. */
export function TaskDetails({ task, today }: TaskDetailsProps) {
  const { status, priority, start, scheduled, remindAt, rule, ruleUnderstood } = task
  const { day, time } = agendaScheduleOf(task)
  const remindsApart = remindAt !== null && remindAt !== `${day}T${time}`
  return (
    <>
      {status === 'inProgress' && <span className="task-started">{t('In progress')}</span>}
      {priority && <span>{priorityLabels[priority]}</span>}
      {start && <span>{t('Starts: {date}', { date: formatDue(start, null, today) })}</span>}
      {scheduled && (
        <span>{t('Scheduled: {date}', { date: formatDue(scheduled, null, today) })}</span>
      )}
      {remindsApart && (
        <span>{t('Reminder: {time}', { time: formatMinute(remindAt, today) })}</span>
      )}
      {rule && (
        <span className={classes('task-rule', !ruleUnderstood && 'is-unknown')}>
          <Repeat size={12} aria-hidden />
          {ruleUnderstood
            ? formatRule(rule)
            : t('Won’t repeat: “{rule}” isn’t understood', { rule })}
        </span>
      )}
    </>
  )
}
