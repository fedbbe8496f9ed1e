import { type KeyboardEvent, type ReactNode, useState } from 'react'
import { formatLocalTime, localTimeOf } from '../../../src-shared/daily/local-time.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily-calls.ts'
import { Button, classes } from '../../ui/button.tsx'
import { count, inFigures, plainly } from '../../ui/number-format.ts'
import { Segments } from '../../ui/segments.tsx'
import { useStore } from '../../ui/store.ts'
import { createStoredChoice } from '../../ui/stored-choice.ts'
import { useNow } from '../../ui/time.ts'
import { useNotes } from '../notes.ts'
import { OpenButton, shownTitle } from '../workspace/open-button.tsx'
import { whereFor } from '../workspace/open-options.ts'
import { groupTasks, periodOf, taskId } from './task-groups.ts'
import { type Tasks, useTasks } from './use-tasks.ts'
import './tasks.css'

/** How many tasks are listed at first, and added by "Show more". */
const pageSize = 300
const grouping = createStoredChoice('quire.tasks-by', ['note', 'due'])

interface TasksPageProps {
  readonly before: ReactNode
  /** Why nothing can be ticked; null if it can. */
  readonly closed: string | null
}

/** The open tasks of all notes. Up and Down go from task to task, Space ticks, Enter opens the note. */
export function TasksPage({ before, closed }: TasksPageProps) {
  const by = useStore(grouping)
  const [limit, setLimit] = useState(pageSize)
  const tasks = useTasks({ by, limit })
  const today = localTimeOf(new Date(useNow())).date
  const { rows, total, more } = tasks
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2>Tasks</h2>
          <span role="status">{rows === null ? '' : count(total, 'open task')}</span>
        </div>
        <Segments
          label="Group tasks"
          options={{ note: 'By note', due: 'By due date' }}
          value={by}
          onChange={grouping.set}
        />
      </header>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys move between the checkboxes inside. */}
      <div className="page-scroll tasks" tabIndex={-1} data-page-focus onKeyDown={moveByKey}>
        {rows?.length === 0 ? <NoTasks /> : null}
        {groupTasks(rows ?? [], by, today).map(({ key, tasks: own }) => (
          <section key={key}>
            <h3>
              {by === 'due' ? (
                key
              ) : (
                <OpenButton id={key} className="task-note">
                  {shownTitle(own[0]?.noteTitle ?? '')}
                </OpenButton>
              )}
            </h3>
            <ul>
              {own.map((task) => (
                <TaskRow
                  key={taskId(task)}
                  {...{ task, tasks, today, closed }}
                  namesNote={by === 'due'}
                />
              ))}
            </ul>
          </section>
        ))}
        {more > 0 ? (
          <Button look="quiet" onClick={() => setLimit(limit + pageSize)}>
            Show more ({inFigures(more)})
          </Button>
        ) : null}
      </div>
    </>
  )
}

interface TaskRowProps extends Pick<TasksPageProps, 'closed'> {
  readonly task: ListedTask
  readonly tasks: Tasks
  readonly today: string
  readonly namesNote: boolean
}

function TaskRow({ task, tasks, today, closed, namesNote }: TaskRowProps) {
  const notes = useNotes()
  const { noteId, text, due } = task
  const isDone = tasks.isDone(task)
  const at = { offset: task.offset }
  const isLate = !isDone && periodOf(due, today) === 'Overdue'
  return (
    <li className={classes('task', isDone && 'is-done')}>
      <label className="task-box">
        <input
          type="checkbox"
          aria-label={plainly(text)}
          checked={isDone}
          onChange={() =>
            closed === null ? void tasks.tick(task, !isDone) : notes.notices.say(closed)
          }
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            notes.openAt(noteId, { at, where: whereFor(event) })
          }}
        />
      </label>
      <OpenButton id={noteId} at={at} className="task-text">
        <span>{plainly(text)}</span>
        {namesNote ? <small>{shownTitle(task.noteTitle)}</small> : null}
      </OpenButton>
      {due === null ? null : (
        <time className={classes('task-due', isLate && 'is-late')} dateTime={due} title={due}>
          {isLate && !namesNote ? 'Overdue, ' : ''}
          {shownDate(due, today)}
        </time>
      )}
    </li>
  )
}

function shownDate(date: string, today: string): string {
  const period = periodOf(date, today)
  if (period === 'Today' || period === 'Tomorrow') return period
  const isThisYear = date.slice(0, 4) === today.slice(0, 4)
  return formatLocalTime({ date, time: '00:00' }, isThisYear ? 'ddd D MMM' : 'D MMM YYYY')
}

function moveByKey(event: KeyboardEvent<HTMLElement>): void {
  const boxes = [...event.currentTarget.querySelectorAll('input')]
  const row = (event.target as Element).closest('.tasks li, .tasks section')
  const at = boxes.findIndex((box) => row?.contains(box))
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: boxes.length - 1 }[event.key]
  if (to === undefined) return
  event.preventDefault()
  boxes[to]?.focus()
}

function NoTasks() {
  return (
    <div className="page-nothing">
      <p>No open tasks.</p>
      <p>
        Write <code>- [ ] Call Mira due: 2026-05-01</code> in any note, and it is listed here.
      </p>
    </div>
  )
}
