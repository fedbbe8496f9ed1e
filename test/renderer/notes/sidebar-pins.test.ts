import { afterAll, expect, test, vi } from 'vitest'

const stored = [{ kind: 'tag', path: 'Work' }, { kind: 'note', path: 'x' }, null, { kind: 'tag' }]
vi.stubGlobal('localStorage', { getItem: () => JSON.stringify(stored), setItem: () => undefined })
const { followPins, pins, togglePin } = await import(
  '../../../src-renderer/features/list/sidebar-pins.ts'
)
afterAll(() => vi.unstubAllGlobals())

const shown = () => pins.get().map(({ kind, path }) => (kind === 'tag' ? `#${path}` : path))
const pin = (path: string) => togglePin({ kind: 'notebook', path })

test('pins follow a merge and a removal, and an undo keeps those that were added since', () => {
  for (const path of ['Work', 'Job', 'Home/Old', 'Home/Old/Bills']) pin(path)
  const unmerge = followPins('notebook', (name) => (name === 'Work' ? 'job' : name))
  expect(shown()).toEqual(['#Work', 'job', 'Home/Old', 'Home/Old/Bills'])
  const restore = followPins('notebook', (name) => name.replace('Home/Old', 'Home'))
  expect(shown()).toEqual(['#Work', 'job', 'Home/Bills'])
  pin('Later')
  restore()
  unmerge()
  expect(shown()).toEqual(['#Work', 'Work', 'Job', 'Home/Old', 'Home/Old/Bills', 'Later'])
})
