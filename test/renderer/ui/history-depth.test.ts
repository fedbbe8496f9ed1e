import { afterEach, expect, test, vi } from 'vitest'
import { entriesMax, followSteps } from '../../../src-renderer/ui/history-depth.ts'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** A page with so many steps, in a browser that travels a moment after it is asked to. */
function pageWith(count: number) {
  vi.useFakeTimers()
  const events = new EventTarget()
  const page = { steps: count, entries: [null] as unknown[], at: 0 }
  const go = (by: number): void =>
    void setTimeout(() => {
      page.at += by
      events.dispatchEvent(new Event('popstate'))
    }, 10)
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  vi.stubGlobal('history', {
    get state() {
      return page.entries[page.at]
    },
    replaceState: (state: unknown) => page.entries.splice(page.at, 1, state),
    pushState: (state: unknown) => page.entries.splice(++page.at, Number.POSITIVE_INFINITY, state),
    go,
  })
  const changed = followSteps(() => Array.from({ length: page.steps }, () => () => page.steps--))
  vi.runAllTimers()
  return { page, changed, go }
}

test('beyond the limit of entries, Back still takes one step at a time', () => {
  const { page, go } = pageWith(entriesMax + 1)
  expect(page.at).toBe(entriesMax)
  for (let left = entriesMax; left >= 0; left--) {
    go(-1)
    vi.runAllTimers()
    expect(page).toMatchObject({ steps: left, at: left })
  }
})

test('a step that is added while entries are being removed is not undone', () => {
  const { page, changed } = pageWith(2)
  page.steps = 0
  changed()
  vi.advanceTimersByTime(5)
  page.steps = 1
  changed()
  vi.runAllTimers()
  expect(page).toMatchObject({ steps: 1, at: 1 })
  expect(page.entries).toHaveLength(2)
})

test('Forward undoes nothing, and returns to the entry of the current step', () => {
  const { page, go } = pageWith(2)
  for (const by of [-1, 1]) {
    go(by)
    vi.runAllTimers()
  }
  expect(page).toMatchObject({ steps: 1, at: 1 })
})
