import { expect, test } from 'vitest'
import { type LayoutState, visiblePanes } from '../../../src-renderer/workspace/layout-store.ts'

const wide: LayoutState = {
  mode: 'wide',
  isTouch: false,
  sidebar: true,
  list: true,
  isSidebarOver: false,
  pane: 'list',
  sidebarWidth: 240,
  listWidth: 300,
  screen: 'notes',
  isPageWide: false,
  isListKept: false,
}

test('a wide window shows three panes, except those that were hidden', () => {
  expect(visiblePanes(wide)).toEqual(['sidebar', 'list', 'main'])
  expect(visiblePanes({ ...wide, list: false })).toEqual(['sidebar', 'main'])
  expect(visiblePanes({ ...wide, sidebar: false, list: false })).toEqual(['main'])
})

test('at medium width the sidebar opens as an overlay', () => {
  const middle: LayoutState = { ...wide, mode: 'middle' }
  expect(visiblePanes(middle)).toEqual(['list', 'main'])
  expect(visiblePanes({ ...middle, isSidebarOver: true })).toEqual(['sidebar', 'list', 'main'])
})

test('a narrow window shows one pane at a time', () => {
  const narrow: LayoutState = { ...wide, mode: 'narrow', pane: 'sidebar' }
  expect(visiblePanes(narrow)).toEqual(['sidebar'])
  expect(visiblePanes({ ...narrow, isTouch: true })).toEqual(['sidebar', 'list'])
})

test('the devices screen has no list beside it', () => {
  expect(visiblePanes({ ...wide, screen: 'devices' })).toEqual(['sidebar', 'main'])
})

test('a wide page takes the list’s place, unless the list is kept or is the only pane', () => {
  const page: LayoutState = { ...wide, isPageWide: true }
  expect(visiblePanes(page)).toEqual(['sidebar', 'main'])
  expect(visiblePanes({ ...page, isListKept: true })).toEqual(['sidebar', 'list', 'main'])
  expect(visiblePanes({ ...page, isListKept: true, list: false })).toEqual(['sidebar', 'main'])
  expect(visiblePanes({ ...page, mode: 'narrow' })).toEqual(['list'])
})
