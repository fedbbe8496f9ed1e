import { useEffect, useRef, useState } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { CallName, Calls } from '../../src-shared/ipc/calls.ts'
import { unlessLost, whenConnected } from '../bridge/bridge.ts'
import { useBridge } from '../bridge/bridge-service.ts'

interface LiveQuery<T> {
  /** Null until the first response. The previous response stays while a changed request is under way. */
  readonly data: T | null
  /** Resolves when a response that was requested after this call has arrived. */
  refresh(): Promise<void>
}

interface LiveOptions {
  /** Edits of this note cannot change the response. */
  readonly ignoring?: NoteId
  /** The least time between two refreshes after changes, in ms. */
  readonly gapMs?: number
}

/** The response to a call, renewed when the links or texts of notes change. `request` null: nothing is requested. */
export function useLiveQuery<N extends CallName>(
  name: N,
  request: Calls[N]['params'] | null,
  { ignoring, gapMs = 300 }: LiveOptions = {},
): LiveQuery<Calls[N]['result']> {
  const bridge = useBridge()
  const [data, setData] = useState<Calls[N]['result'] | null>(null)
  const refresh = useRef(() => Promise.resolve())
  const serialised = JSON.stringify(request)
  useEffect(() => {
    if (serialised === 'null') return
    let isStopped = false
    let timer: ReturnType<typeof setTimeout> | undefined
    let running = Promise.resolve()
    let queued: Promise<void> | null = null
    const fetchOnce = async (): Promise<void> => {
      queued = null
      const response = isStopped ? null : await bridge.call(name, JSON.parse(serialised))
      if (!isStopped) setData(response)
    }
    // One call at a time, and at most one behind it.
    const load = (): Promise<void> => {
      queued ??= running.then(fetchOnce, fetchOnce).catch(unlessLost)
      running = queued
      return queued
    }
    const loadSoon = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined
        void load()
      }, gapMs)
    }
    refresh.current = load
    const stopFollowing = bridge.subscribe('links', ({ names, notes }) => {
      if (names || notes.some((id) => id !== ignoring)) loadSoon()
    })
    const stopLoading = whenConnected(bridge, load)
    return () => {
      isStopped = true
      clearTimeout(timer)
      stopFollowing()
      stopLoading()
    }
  }, [bridge, name, serialised, ignoring, gapMs])
  return { data, refresh: () => refresh.current() }
}
