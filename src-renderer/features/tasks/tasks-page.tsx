import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { TasksRequest } from '../../../src-shared/ipc/daily.ts'
import { agendaScheduleOf } from '../../../src-shared/tasks/agenda.ts'
import { addDays } from '../../../src-shared/time/local-time.ts'
import { ShowMore } from '../../ui/button.tsx'
import { useFocusIn, useHeldEntries } from '../../ui/held-entries.ts'
import { richText } from '../../ui/rich-text.tsx'
import { Segments } from '../../ui/segments.tsx'
import { useStore } from '../../ui/store.ts'
import { createStoredChoice } from '../../ui/stored.ts'
import { useToday } from '../../ui/time.ts'
import { CutNotes, UnreadNotes } from '../../workspace/cut-notes.tsx'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { DoneList } from './done-list.tsx'
import { FilterBar, taskFilter } from './filter-bar.tsx'
import { TaskRow } from './task-row.tsx'
import type { Row } from './task-rows.ts'
import { useRowFocus } from './use-row-focus.ts'
import { useTasks } from './use-tasks.ts'
import './tasks.css'

/** How many tasks are listed at first, and added by "Show more". */
const pageSize = 300
const grouping = createStoredChoice('quire.tasks-by', ['due', 'note', 'done'])

const periodLabels: Readonly<Record<Period, string>> = {
  overdue: t('Overdue'),
  today: t('Today'),
  week: t('Next 7 days'),
  later: t('Later'),
  none: t('No date'),
}

/** The open or the done tasks of all notes that are not archived. Up and Down go from task to task, Space ticks, Enter opens the note. */
export function TasksPage({ before }: { readonly before: ReactNode }) {
  const shown = useStore(grouping)
  const by = shown === 'note' ? 'note' : 'due'
  const filter = useStore(taskFilter)
  const isFiltered = Object.values(filter).some((part) => part !== '')
  const [limit, setLimit] = useState(pageSize)
  const tasks = useTasks({ by, limit, withoutArchived: true, ...(isFiltered && { filter }) })
  const today = useToday()
  const { rows, total, more } = tasks
  const list = useRef<HTMLDivElement>(null)
  const [focused, setFocused] = useState<string | null>(null)
  const groupRows = (some: readonly Row[]) => groupTasks(some, by, today)
  const { entries, order } = useHeldEntries(
    groupRows(rows ?? []).flatMap((group) => group.tasks),
    {
      list,
      asked: `${by} ${limit} ${tasks.ownChanges}`,
      keyOf: ({ id }) => id,
      headingsAbove: (all, index) => groupRows(all.slice(0, index + 1)).length,
      cursor: useFocusIn(list) ? focused : null,
    },
  )
  const latest = new Map(entries.map((task) => [task.id, task]))
  useRowFocus(list)
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2>{t('Tasks')}</h2>
          <span role="status">
            {rows === null || shown === 'done'
              ? ''
              : t('{count, plural, one {# open task} other {# open tasks}}', { count: total })}
          </span>
        </div>
        <Segments
          label={t('Group tasks')}
          options={{ due: t('Agenda'), note: t('By note'), done: tIn('task', 'Done') }}
          value={shown}
          onChange={grouping.set}
        />
      </header>
      <FilterBar />
      <CutNotes ids={tasks.cutNotes} className="note-strip" />
      <UnreadNotes ids={tasks.unreadNotes} className="note-strip" />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys move between the checkboxes inside. */}
      <div
        ref={list}
        className="page-scroll tasks"
        tabIndex={-1}
        data-page-focus
        onKeyDown={moveByKey}
        onFocus={({ target }) => setFocused(target.closest('li')?.dataset.entry ?? null)}
      >
        {shown === 'done' && <DoneList filter={filter} today={today} pageSize={pageSize} />}
        {shown !== 'done' && rows !== null && entries.length === 0 && !tasks.unreadNotes && (
          <NoTasks isFiltered={isFiltered} />
        )}
        {groupRows(shown === 'done' ? [] : order).map(({ key, tasks: groupedTasks }) => (
          <section key={key}>
            <h3>
              {by === 'due' ? (
                periodLabels[key as Period]
              ) : (
                <OpenButton id={key} className="task-note">
                  {displayTitle(groupedTasks[0]?.noteTitle ?? '')}
                </OpenButton>
              )}
            </h3>
            <ul>
              {groupedTasks.map((task) => (
                <TaskRow
                  key={task.id}
                  task={latest.get(task.id) ?? task}
                  tasks={tasks}
                  today={today}
                  namesNote={by === 'due'}
                />
              ))}
            </ul>
          </section>
        ))}
        <ShowMore count={shown === 'done' ? 0 : more} onClick={() => setLimit(limit + pageSize)} />
      </div>
    </>
  )
}

function moveByKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.defaultPrevented) return
  const boxes = [...event.currentTarget.querySelectorAll('input')]
  const row = (event.target as Element).closest('.tasks li, .tasks section')
  const at = boxes.findIndex((box) => row?.contains(box))
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: boxes.length - 1 }[event.key]
  if (to === undefined) return
  event.preventDefault()
  boxes[to]?.focus()
}

function NoTasks({ isFiltered }: { readonly isFiltered: boolean }) {
  if (isFiltered) return <p className="page-empty">{t('No open tasks match the filter.')}</p>
  return (
    <div className="page-empty">
      <p>{t('No open tasks.')}</p>
      <p>
        {richText('Type {example} in any note to see it here.', {
          example: <code>- [ ] {t('Call Mira')} due: 2026-05-01</code>,
        })}
      </p>
    </div>
  )
}

interface TaskGroup {
  /** A note's id, or the name of a period. */
  readonly key: string
  readonly tasks: readonly Row[]
}

const periods = ['overdue', 'today', 'week', 'later', 'none'] as const

type Period = (typeof periods)[number]

function periodOf(due: string | null, today: string): Period {
  if (due === null) return 'none'
  if (due <= today) return due === today ? 'today' : 'overdue'
  return due <= addDays(today, 7) ? 'week' : 'later'
}

/** Arranges the rows of the Tasks view. */
function groupTasks(
  tasks: readonly Row[],
  by: TasksRequest['by'],
  today: string,
): readonly TaskGroup[] {
  const groups = new Map<string, Row[]>(by === 'due' ? periods.map((key) => [key, []]) : [])
  for (const task of tasks) {
    const key = by === 'note' ? task.noteId : periodOf(agendaScheduleOf(task).day, today)
    const group = groups.get(key) ?? []
    groups.set(key, group)
    group.push(task)
  }
  return [...groups].flatMap(([key, groupedTasks]) =>
    groupedTasks.length === 0 ? [] : { key, tasks: groupedTasks },
  )
}
