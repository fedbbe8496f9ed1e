import { expect, test, vi } from 'vitest'
import type { WindowBridge } from '../../../src-renderer/bridge/bridge.ts'
import { cachedSessionsMax, createSessions } from '../../../src-renderer/session/sessions.ts'
import { createPaneEditors } from '../../../src-renderer/workspace/pane-editors.ts'
import { newTab, type Tab } from '../../../src-renderer/workspace/tabs.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'

const tabOf = (id: string): Tab => newTab({ kind: 'note', id: id as NoteId })
const many = Array.from({ length: cachedSessionsMax + 2 }, (_, at) => `note ${at}`)

function silentSessions() {
  const silent = () => new Promise(() => {})
  const connection = { get: () => 'connecting', subscribe: () => () => {} }
  const bridge = new Proxy(
    { call: silent, connection },
    { get: (known, key) => Reflect.get(known, key) ?? (() => () => {}) },
  )
  return createSessions(bridge as unknown as WindowBridge)
}

function scene(sessions = silentSessions()) {
  const editors = createPaneEditors(sessions, () => {})
  /** Each pane shows its first tab. Returns their sessions, which hold the undo history. */
  return (...all: Tab[][]) => {
    const panes = all.map((tabs, key) => ({ key, tabs, active: tabs[0]!.key }))
    editors.follow({ panes, active: 0 })
    return panes.map(({ key }) => editors.of(key).session.get())
  }
}

test('a tab keeps its session while many notes are read in another, and loses it once closed', () => {
  const show = scene()
  const tab = tabOf('mine')
  const [session] = show([tab])
  for (const id of many) show([tabOf(id), tab])
  expect(show([tab])[0]).toBe(session)
  for (const id of many) show([tabOf(id)])
  expect(show([tabOf('mine')])[0]).not.toBe(session)
})

test('an edit for the session of a closed pane goes to the session that is left, once that is open', async () => {
  const sessions = silentSessions()
  const show = scene(sessions)
  const left = tabOf('mine')
  const [first, second] = show([left], [tabOf('mine')])
  const [toFirst, toSecond] = [first, second].map((each) =>
    vi.spyOn(each!, 'change').mockReturnValue(),
  )
  await sessions.change(second!, (state) => state.update())
  show([left])
  const changed = sessions.change(second!, (state) => state.update())
  expect(toFirst).not.toHaveBeenCalled()
  first!.status.merge({ phase: 'open' })
  await changed
  expect([toFirst!.mock.calls.length, toSecond!.mock.calls.length]).toEqual([1, 1])
})

test('more tabs than the cache holds all keep their sessions', () => {
  const show = scene()
  const tabs = many.map(tabOf)
  const visit = (tab: Tab) => show([tab, ...tabs.filter((each) => each !== tab)])[0]
  const sessions = tabs.map(visit)
  expect(tabs.filter((tab, at) => visit(tab) !== sessions[at])).toEqual([])
})

test('tabs of one note in two panes each keep their own session', () => {
  const show = scene()
  const left = tabOf('mine')
  const right = tabOf('mine')
  const [first] = show([left])
  const [, second] = show([tabOf('a'), left], [right])
  show([tabOf('a'), left], [tabOf('b'), right])
  const again = show([left], [right])
  expect(again[0]).toBe(first)
  expect(again[1]).toBe(second)
})
