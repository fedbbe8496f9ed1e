import { useMemo, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ListedTask, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import { type ErrorMessage, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { sidebarCountsOf } from '../../notes/browse.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { undoAction, useNotices } from '../../ui/announce.ts'
import { useSelected } from '../../ui/store.ts'
import { taskId, withKeptRows } from './task-groups.ts'

export interface Tasks {
  /** Null while loading. A task that was ticked here keeps its row, so that nothing jumps and the tick can be taken back. */
  readonly rows: readonly ListedTask[] | null
  readonly total: number
  /** Open tasks beyond the limit. */
  readonly more: number
  isDone(task: ListedTask): boolean
  tick(task: ListedTask, done: boolean): Promise<void>
  /** `shown`: `until` in words. */
  postpone(task: ListedTask, until: string, shown: string): Promise<void>
}

export function useTasks(request: TasksRequest): Tasks {
  const bridge = useBridge()
  const notices = useNotices()
  // Archiving changes no text, so no event for links tells of it.
  const archived = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId).archive)
  const withCards = { ...request, dataNotes: true }
  const { data } = useCall('tasks/list', withCards, {
    follows: { event: 'links', gapMs: linksGapMs },
    version: archived,
  })
  const { refresh } = useQueries()
  /** The ticks that the list does not reflect yet. */
  const [pending, setPending] = useState<ReadonlyMap<string, { readonly done: boolean }>>(new Map())
  const ticked = useRef(new Set<string>())
  const visible = useRef<readonly ListedTask[]>([])
  const open = useMemo(() => new Set(data?.tasks.map(taskId)), [data])
  const stays = (id: string): boolean => pending.has(id) || ticked.current.has(id)
  visible.current = withKeptRows(data?.tasks ?? [], visible.current, stays)
  const write = async (task: ListedTask, done: boolean): Promise<ErrorMessage> => {
    const id = taskId(task)
    const change = { done }
    setPending((old) => new Map(old).set(id, change))
    const tick = { id: task.noteId, key: task.key, done }
    const error = await errorMessageOf(bridge.call('tasks/tick', tick))
    if (error === null && done) ticked.current.add(id)
    else if (error === null) ticked.current.delete(id)
    void refresh('tasks/list').then(() =>
      setPending((old) => new Map([...old].filter(([, each]) => each !== change))),
    )
    return error
  }
  return {
    rows: data === null ? null : visible.current,
    total: data?.total ?? 0,
    more: data === null ? 0 : data.total - data.tasks.length,
    isDone: (task) => pending.get(taskId(task))?.done ?? !open.has(taskId(task)),
    postpone: async ({ noteId: id, key }, until, shown) => {
      const error = await errorMessageOf(bridge.call('tasks/postpone', { id, key, until }))
      if (!notices.report(error, [id])) return
      notices.notify(t('Reminder: {time}', { time: shown }))
      await refresh('tasks/list')
    },
    tick: async (task, done) => {
      if (!notices.report(await write(task, done), [task.noteId])) return
      const undo = undoAction(() => write(task, !done))
      notices.notify(done ? t('Checked a task.') : t('Unchecked a task.'), undo, [task.noteId])
    },
  }
}
