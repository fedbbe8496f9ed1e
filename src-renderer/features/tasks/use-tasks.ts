import { useRef, useState } from 'react'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type { ChangedTask, TasksRequest } from '../../../src-shared/ipc/daily.ts'
import type { ScheduleChange } from '../../../src-shared/tasks/schedule.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { sidebarCountsOf } from '../../notes/browse.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { checkNotice } from '../../notes/task-notices.ts'
import { undoAction, useNotices } from '../../ui/announce.ts'
import { useSelected } from '../../ui/store.ts'
import { formatDay } from '../../ui/time.ts'
import { nextRows, type Row } from './task-rows.ts'

export interface Tasks {
  /** Null while loading. A task that was ticked here keeps its row, so that nothing jumps and the tick can be taken back. */
  readonly rows: readonly Row[] | null
  readonly total: number
  /** Open tasks beyond the limit. */
  readonly more: number
  readonly cutNotes: readonly string[] | undefined
  /** The long notes that are still being read, and have no rows yet. */
  readonly unreadNotes: readonly string[] | undefined
  /** Changes when `rows` come to show another filter, or a task that was moved or repeated here. A plain tick moves no row. */
  readonly ownChanges: number
  isDone(task: Row): boolean
  tick(task: Row, done: boolean): Promise<void>
  /** `shown`: `until` in words. */
  postpone(task: Row, until: string, shown: string): Promise<void>
  reschedule(task: Row, change: ScheduleChange): Promise<void>
}

/** Makes a call for the task, which has this key by then. */
type Send = (task: { id: string; key: string }) => Promise<Calls['tasks/undo']['result']>

export function useTasks(request: TasksRequest): Tasks {
  const bridge = useBridge()
  const notices = useNotices()
  const { write, ...list } = useRows(request)
  /** `done`: the change checks or unchecks the task. */
  const change = async (
    task: Row,
    notice: (changed: ChangedTask) => string,
    send: Send,
    done?: boolean,
  ): Promise<void> => {
    const written = await write(task, done ?? false, send)
    if (!written.ok) return notices.notify(written.error, null, [task.noteId])
    if (written.value === null) return
    const { undo } = written.value
    const takeBack = async (): Promise<string | null> => {
      const undone = await write(task, done === false, ({ id }) =>
        bridge.call('tasks/undo', { id, undo }),
      )
      return undone.ok ? null : undone.error
    }
    notices.notify(notice(written.value), undoAction(takeBack), [task.noteId])
  }
  return {
    ...list,
    tick: (task, done) => {
      const today = localTimeOf(new Date()).date
      return change(
        task,
        (changed) => checkNotice(done, changed),
        (named) => bridge.call('tasks/tick', { ...named, done, today }),
        done,
      )
    },
    postpone: (task, until, shown) =>
      change(
        task,
        () => t('Reminder: {time}', { time: shown }),
        (named) => bridge.call('tasks/postpone', { ...named, until }),
      ),
    reschedule: (task, parts) => {
      const notice = parts.day
        ? t('Moved a task to {date}.', { date: formatDay(parts.day, 'dayOfYear') })
        : t('Changed a task.')
      return change(
        task,
        () => notice,
        (named) => bridge.call('tasks/reschedule', { ...named, ...parts }),
      )
    },
  }
}

/** A write that the list does not reflect yet. */
interface Pending {
  readonly id: string
  readonly isDone: boolean
}

function useRows(request: TasksRequest) {
  // Archiving changes no text, so no event for links tells of it.
  const archived = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId).archive)
  const { data, isAnswered } = useCall(
    'tasks/list',
    { ...request, dataNotes: true, agenda: true },
    {
      follows: { event: 'links', gapMs: linksGapMs },
      version: archived,
    },
  )
  const { refresh } = useQueries()
  const [pending, setPending] = useState<readonly Pending[]>([])
  const ticked = useRef(new Set<string>())
  const rows = useRef<readonly Row[]>([])
  const shown = useRef({ data: null as typeof data, pending, ownChanges: 0 })
  const [lock] = useState(() => new Lock())
  const rewrites = useRef(0)
  // A row that was checked here, or whose note is still being read, may not pass another filter.
  const filter = useRef(request.filter)
  if (filter.current !== request.filter && isAnswered) {
    filter.current = request.filter
    ticked.current.clear()
    rows.current = rows.current.filter(({ noteId }) => !data?.unreadNotes?.includes(noteId))
    rewrites.current += 1
  }
  const hasWritten = shown.current.pending !== pending
  // During a write, a response may have the task's old key or its new one.
  if (pending.length === 0 && (hasWritten || shown.current.data !== data)) {
    const isTicked = (id: string): boolean => ticked.current.has(id)
    rows.current = nextRows(data?.tasks ?? [], rows.current, isTicked, data?.unreadNotes)
    shown.current = { data, pending, ownChanges: rewrites.current }
  }
  const open = new Set(rows.current.filter(({ isListed }) => isListed).map(({ id }) => id))
  const record = ({ id, isDone }: Pending, { key }: ChangedTask): void => {
    if (!rows.current.some((row) => row.id === id && row.key === key)) rewrites.current += 1
    rows.current = rows.current.map((row) => (row.id === id ? { ...row, key } : row))
    if (isDone) ticked.current.add(id)
    else ticked.current.delete(id)
  }
  /** Writes take turns, because each may change the key for the next. */
  const write = (task: Row, isDone: boolean, send: Send) => {
    const change = { id: task.id, isDone }
    setPending((old) => [...old, change])
    return lock.run(async () => {
      const { key } = rows.current.find(({ id }) => id === task.id) ?? task
      const outcome = await attempt(send({ id: task.noteId, key }))
      if (outcome.ok && outcome.value !== null) record(change, outcome.value)
      void refresh('tasks/list').then(() => setPending((old) => (old.at(-1) === change ? [] : old)))
      return outcome
    })
  }
  const kept = rows.current.filter(({ noteId }) => data?.unreadNotes?.includes(noteId))
  const missing = data?.unreadNotes?.filter((id) => !kept.some(({ noteId }) => noteId === id))
  return {
    rows: data === null ? null : rows.current,
    total: (data?.total ?? 0) + kept.filter(({ isListed }) => isListed).length,
    more: data === null ? 0 : data.total - data.tasks.length,
    cutNotes: data?.cutNotes,
    unreadNotes: missing?.length ? missing : undefined,
    ownChanges: shown.current.ownChanges,
    isDone: ({ id }: Row) =>
      pending.findLast((change) => change.id === id)?.isDone ?? !open.has(id),
    write,
  }
}
