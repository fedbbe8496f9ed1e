/** The tasks of a Dataview query in a list. A tick changes the task's own note. */

import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ChangedTask } from '../../../../src-shared/ipc/daily.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { isOpen, statusOf } from '../../../../src-shared/tasks/line.ts'
import { localTimeOf } from '../../../../src-shared/time/local-time.ts'
import { type ErrorMessage, errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { checkNotice } from '../../../notes/task-notices.ts'
import { undoAction, useNotices } from '../../../ui/announce.ts'
import { classes } from '../../../ui/button.tsx'
import { cellText, rowKey } from '../cells/cell-text.ts'
import { CellValue, noteIn, TaskValue } from '../cells/cell-value.tsx'
import type { View } from '../use-view.ts'

interface Tick {
  /** What the box holds after it. */
  readonly state: string
  /** Null: it has failed, or is under way. */
  readonly change: ChangedTask | null
  /** A refresh that began after its write has arrived. */
  readonly isSettled: boolean
}

export interface TaskTicks {
  /** What the row's box holds. */
  stateOf(row: ViewRow): string
  toggle(row: ViewRow): void
}

/** A tick is drawn over its row until the rows have it. A row that is only held in place never gets it. */
export function useTaskTicks({ refresh, isHeld }: View): TaskTicks {
  const bridge = useBridge()
  const notices = useNotices()
  const [ticks, setTicks] = useState<ReadonlyMap<string, Tick>>(new Map())
  if (!isHeld && [...ticks.values()].some(({ isSettled }) => isSettled))
    setTicks(new Map([...ticks].filter(([, { isSettled }]) => !isSettled)))

  const stateOf = (row: ViewRow): string => ticks.get(rowKey(row))?.state ?? row.task?.status ?? ' '
  const toggle = async (row: ViewRow): Promise<void> => {
    const id = noteIn(row)
    const key = row.task?.key
    if (id === null || key === undefined) return
    const before = stateOf(row)
    const done = isOpen(statusOf(before))
    const after = done ? 'x' : ' '
    // A repeating task gets another key, which a held row lacks. So a second tick undoes the first.
    let change = ticks.get(rowKey(row))?.change ?? null
    const write = async (state: string, otherwise: string): Promise<ErrorMessage> => {
      const tick = { state, change: null, isSettled: false }
      setTicks((old) => new Map(old).set(rowKey(row), tick))
      const today = localTimeOf(new Date()).date
      const call =
        change === null
          ? bridge.call('tasks/tick', { id, key, done, today })
          : bridge.call('tasks/undo', { id, undo: change.undo })
      const error = await errorMessageOf(
        call.then((result) => {
          change = result.ok ? result.value : null
          return result
        }),
      )
      const settled = { state: error === null ? state : otherwise, change, isSettled: true }
      void refresh().then(() =>
        setTicks((old) =>
          old.get(rowKey(row)) === tick ? new Map(old).set(rowKey(row), settled) : old,
        ),
      )
      return error
    }
    if (!notices.report(await write(after, before), [id])) return
    const undo = undoAction(() => write(before, after))
    notices.notify(checkNotice(done, change), undo, [id])
  }
  return { stateOf, toggle: (row) => void toggle(row) }
}

export function TaskItem({ row, ticks }: { readonly row: ViewRow; readonly ticks: TaskTicks }) {
  const [text = null, note = null] = row.cells
  const status = ticks.stateOf(row)
  const isOther = !/[ x]/i.test(status)
  return (
    <>
      {/* biome-ignore lint/a11y: the grid has the focus and the keys */}
      <span
        role="checkbox"
        className="list-task-box"
        aria-checked={!isOpen(statusOf(status))}
        aria-label={cellText(text) || t('Task')}
        onClick={(event) => {
          event.stopPropagation()
          ticks.toggle(row)
        }}
      >
        <span className={classes('cell-checkbox', status !== ' ' && !isOther && 'is-checked')}>
          {isOther ? status : null}
        </span>
      </span>
      <div className={classes('list-values list-task', /[x-]/i.test(status) && 'is-done')}>
        <TaskValue cell={text} from={noteIn(row)} isOpen={isOpen(statusOf(status))} />
        <CellValue cell={note} from={noteIn(row)} />
      </div>
    </>
  )
}
