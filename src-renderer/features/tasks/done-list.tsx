import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type DoneTask, doneDaysMax, type TaskFilter } from '../../../src-shared/ipc/daily.ts'
import { attempt, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { checkNotice } from '../../notes/task-notices.ts'
import { undoAction, useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { ShowMore } from '../../ui/button.tsx'
import { formatDay } from '../../ui/time.ts'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { TaskWords } from './task-words.tsx'

interface DoneListProps {
  readonly filter: TaskFilter
  readonly today: string
  readonly pageSize: number
}

/** What was checked lately, by day. */
export function DoneList({ filter, today, pageSize }: DoneListProps) {
  const follows = { event: 'links', gapMs: linksGapMs } as const
  const { data } = useCall('tasks/done', filter, { follows, version: today })
  const [limit, setLimit] = useState(pageSize)
  if (data === null) return null
  if (data.length === 0)
    return (
      <p className="page-empty">
        {t('No tasks here were checked in the last {count, number} days.', { count: doneDaysMax })}
      </p>
    )
  return (
    <>
      {[...Map.groupBy(data.slice(0, limit), ({ doneOn }) => doneOn)].map(([day, tasks]) => (
        <section key={day}>
          <h3>{day === today ? t('Today') : formatDay(day, 'fullDay')}</h3>
          <ul>
            {tasks.map((task) => (
              <DoneRow key={`${task.noteId} ${task.key}`} task={task} />
            ))}
          </ul>
        </section>
      ))}
      <ShowMore count={data.length - limit} onClick={() => setLimit(limit + pageSize)} />
    </>
  )
}

function DoneRow({ task }: { readonly task: DoneTask }) {
  const bridge = useBridge()
  const notices = useNotices()
  const readOnlyReason = useReadOnlyReason()
  const { noteId: id, key, offset } = task
  const uncheck = async (): Promise<void> => {
    const written = await attempt(bridge.call('tasks/tick', { id, key, done: false }))
    if (!written.ok) return notices.notify(written.error, null, [id])
    if (written.value === null) return
    const { undo } = written.value
    const takeBack = () => errorMessageOf(bridge.call('tasks/undo', { id, undo }))
    notices.notify(checkNotice(false, written.value), undoAction(takeBack), [id])
  }
  return (
    <li className="task">
      <label className="task-box">
        <input
          type="checkbox"
          aria-label={escapeBidi(task.words)}
          checked
          onChange={() => notices.report(readOnlyReason) && void uncheck()}
        />
      </label>
      <OpenButton id={id} at={{ offset }} className="task-text">
        <TaskWords task={task} />
        <small>{displayTitle(task.noteTitle)}</small>
      </OpenButton>
    </li>
  )
}
