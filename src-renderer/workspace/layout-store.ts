import { createService } from '../ui/service.ts'
import { fieldsOf, parseJson, tryToStore } from '../ui/storage.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { isTouch } from '../ui/touch.ts'

/** `wide`: three panes side by side. `middle`: the sidebar slides over. `narrow`: one pane at a time. */
type LayoutMode = 'wide' | 'middle' | 'narrow'
export type Pane = 'sidebar' | 'list' | 'main'

export interface LayoutState {
  readonly mode: LayoutMode
  readonly isTouch: boolean
  readonly sidebar: boolean
  readonly list: boolean
  /** In the `middle` layout: the sidebar is open as an overlay. */
  readonly isSidebarOver: boolean
  /** In the `narrow` layout: the visible pane. */
  readonly pane: Pane
  readonly sidebarWidth: number
  readonly listWidth: number
  readonly screen: 'notes' | 'devices'
  /** The page beside the list takes the list's width too, unless `isListKept`. */
  readonly isPageWide: boolean
  readonly isListKept: boolean
}

export interface Layout extends Readable<LayoutState> {
  toggleSidebar(): void
  toggleList(): void
  /** Toggles between the main pane alone and all panes. */
  justMain(): void
  /** Makes a pane visible in the current layout. */
  reveal(pane: Pane): void
  /** In the `narrow` layout: goes to the previous pane. */
  back(): void
  closeOver(): void
  /** Switches to the notes screen, and makes the pane visible. */
  showNotes(pane: Pane): void
  showDevices(): void
  setPageWide(isPageWide: boolean): void
  /** Keeps the list beside a wide page, until the user turns to the main pane. */
  setListKept(isListKept: boolean): void
  resize(pane: 'sidebar' | 'list', width: number): void
}

export const [useLayout, provideLayout] = createService<Layout>()

export const widths = {
  sidebar: { min: 200, usual: 240, max: 360 },
  list: { min: 240, usual: 300, max: 480 },
} as const

const key = 'quire.layout'
const narrowBelow = 620
const middleUpTo = 900

export function createLayout(): Layout {
  const stored = fieldsOf(parseJson(localStorage.getItem(key)))
  const store = createStore<LayoutState>({
    mode: modeOf(innerWidth),
    isTouch: isTouch(),
    sidebar: stored.sidebar !== false,
    list: stored.list !== false,
    isSidebarOver: false,
    pane: 'list',
    sidebarWidth: validWidth('sidebar', stored.sidebarWidth),
    listWidth: validWidth('list', stored.listWidth),
    screen: 'notes',
    isPageWide: false,
    isListKept: false,
  })
  addEventListener('resize', () => store.merge({ mode: modeOf(innerWidth) }))
  const save = (part: Partial<LayoutState>): void => {
    store.merge(part)
    const { sidebar, list, sidebarWidth, listWidth } = store.get()
    tryToStore(localStorage, key, JSON.stringify({ sidebar, list, sidebarWidth, listWidth }))
  }
  const reveal = (pane: Pane): void => {
    const { mode } = store.get()
    // Set in every layout, so that a window that becomes narrow shows the pane last used.
    store.merge({ pane })
    if (pane !== 'sidebar') store.merge({ isListKept: pane === 'list' })
    if (mode === 'narrow') return
    store.merge({ isSidebarOver: pane === 'sidebar' && mode === 'middle' })
    if (pane === 'list') save({ list: true })
    else if (pane === 'sidebar' && mode === 'wide') save({ sidebar: true })
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    reveal,
    toggleSidebar: () => {
      const { mode, sidebar, isSidebarOver, pane } = store.get()
      if (mode === 'narrow') store.merge({ pane: pane === 'sidebar' ? 'list' : 'sidebar' })
      else if (mode === 'middle') store.merge({ isSidebarOver: !isSidebarOver })
      else save({ sidebar: !sidebar })
    },
    toggleList: () => {
      const { mode, list, pane, isPageWide } = store.get()
      if (mode === 'narrow') store.merge({ pane: pane === 'list' ? 'main' : 'list' })
      else if (!isPageWide) save({ list: !list })
      else if (hasList(store.get())) store.merge({ isListKept: false })
      else save({ list: true, isListKept: true })
    },
    justMain: () => {
      const { mode, sidebar } = store.get()
      if (mode === 'narrow') return store.merge({ pane: 'main' })
      const isAlone = !hasList(store.get()) && (!sidebar || mode === 'middle')
      save({ sidebar: isAlone, list: isAlone })
      store.merge({ isSidebarOver: false, isListKept: isAlone && mode === 'middle' })
    },
    back: () =>
      store.merge({
        pane: store.get().pane === 'main' && store.get().screen === 'notes' ? 'list' : 'sidebar',
      }),
    closeOver: () => {
      if (store.get().mode === 'narrow') store.merge({ pane: 'list', screen: 'notes' })
      else store.merge({ isSidebarOver: false })
    },
    showNotes: (pane) => {
      store.merge({ screen: 'notes' })
      reveal(pane)
    },
    showDevices: () => {
      store.merge({ screen: 'devices' })
      reveal('main')
    },
    setPageWide: (isPageWide) => store.merge({ isPageWide }),
    setListKept: (isListKept) => store.merge({ isListKept }),
    resize: (pane, width) => {
      const { min, max } = widths[pane]
      const bounded = Math.round(Math.min(max, Math.max(min, width)))
      save(pane === 'sidebar' ? { sidebarWidth: bounded } : { listWidth: bounded })
    },
  }
}

/** Whether the window is laid out like a phone's app. */
export function isHandheld({ mode, isTouch }: LayoutState): boolean {
  return mode === 'narrow' && isTouch
}

/** Whether the list is out of sight only because a wide page has its place. */
export function isListDisplaced(state: LayoutState): boolean {
  return state.mode !== 'narrow' && state.screen === 'notes' && state.list && !hasList(state)
}

function hasList({ list, isPageWide, isListKept }: LayoutState): boolean {
  return list && (!isPageWide || isListKept)
}

/** The visible panes, in the order in which F6 visits them. */
export function visiblePanes(state: LayoutState): readonly Pane[] {
  const { mode, sidebar, isSidebarOver, pane, screen } = state
  // The sidebar is a drawer over the list.
  if (isHandheld(state) && pane === 'sidebar') return [pane, 'list']
  if (mode === 'narrow') return [pane]
  const visible: Pane[] = ['main']
  if (hasList(state) && screen === 'notes') visible.unshift('list')
  if (mode === 'wide' ? sidebar : isSidebarOver) visible.unshift('sidebar')
  return visible
}

function modeOf(width: number): LayoutMode {
  if (width < narrowBelow) return 'narrow'
  return width <= middleUpTo ? 'middle' : 'wide'
}

function validWidth(pane: 'sidebar' | 'list', width: unknown): number {
  const { min, usual, max } = widths[pane]
  return typeof width === 'number' && width >= min && width <= max ? width : usual
}
