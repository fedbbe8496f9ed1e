/** Pages that have nothing to do with the list of notes get its width. */
import type { NotesStore } from '../notes/notes-store.ts'
import { isSearching } from '../notes/search-state.ts'
import { isListDisplaced, type Layout } from './layout-store.ts'
import type { Services } from './services.ts'
import { activeTab, emptyPage, isSamePage, type Page } from './tabs.ts'

type Ports = Pick<Services, 'workspace' | 'store' | 'browse' | 'layout'>

/** Only the first pane counts, so that nothing moves when the focus goes to the other one. */
export function followWidePages({ workspace, store, browse, layout }: Ports): void {
  let page: Page = emptyPage
  const followPage = (): void => {
    const [pane] = workspace.get().panes
    const before = page
    page = pane === undefined ? emptyPage : activeTab(pane).page
    // A canvas shows what a search has found in it.
    const isResult = page.kind === 'note' && isSearching(browse.get())
    layout.setPageWide(isWide(page, store) && !isResult)
    const hasBecomeNote = before.kind === 'file' && isWide(before, store) && page.kind === 'note'
    if (!isSamePage(before, page) && !hasBecomeNote) layout.setListKept(false)
  }
  workspace.subscribe(followPage)
  // A note's kind may be known only after it has opened.
  store.subscribe(followPage)
  followPage()

  let shown = browse.get()
  browse.subscribe(() => {
    const { filter, query } = shown
    shown = browse.get()
    if (shown.filter === filter && shown.query === query) return
    followPage()
    layout.setListKept(true)
  })
  dropStrayClicks(layout)
}

function isWide(page: Page, store: NotesStore): boolean {
  switch (page.kind) {
    case 'tasks':
    case 'calendar':
    case 'graph':
    case 'files':
    case 'activity':
      return true
    case 'note': {
      const { byId, first } = store.get()
      return (byId.get(page.id) ?? first.find(({ id }) => id === page.id))?.dataKind === 'canvas'
    }
    case 'file':
      return /\.canvas$/i.test(page.path)
    case 'tentative':
    case 'empty':
      return false
  }
}

/** If the first half of a double click moves the panes, the second would hit something else, and could add a card to a canvas. */
function dropStrayClicks(layout: Layout): void {
  let wasDisplaced = isListDisplaced(layout.get())
  const check = (event: MouseEvent): void => {
    const isDisplaced = isListDisplaced(layout.get())
    if (event.type === 'mousedown' && event.detail <= 1) wasDisplaced = isDisplaced
    if (event.detail <= 1 || isDisplaced === wasDisplaced) return
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, check, true)
}
