import { createService } from '../ui/service.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { isTouch } from '../ui/touch.ts'
import type { Layout } from './layout-store.ts'
import { activePane, activeTab } from './tabs.ts'
import type { Workspace } from './workspace.ts'

/** On a touch screen with one pane: how many pages Back passes before it reaches the list, such as those of followed links. */
export interface Trail extends Readable<number> {
  back(): void
}

export const [useTrail, provideTrail] = createService<Trail>()

export function createTrail(workspace: Workspace, layout: Layout): Trail {
  const length = createStore(0)
  const trail = { get: length.get, subscribe: length.subscribe, back: () => workspace.go(-1) }
  if (!isTouch()) return trail
  const isInMain = (): boolean => {
    const { mode, pane, screen } = layout.get()
    return mode === 'narrow' && pane === 'main' && screen === 'notes'
  }
  let hasBegun = false
  const count = (): void => {
    hasBegun &&= isInMain()
    length.set(hasBegun ? workspace.pagesBefore(activeTab(activePane(workspace.get()))) : 0)
  }
  // It begins at the first page that is touched. The pane may appear before its page has opened, as with today's note.
  const begin = (): void => {
    if (hasBegun || !isInMain()) return
    workspace.forgetHistory()
    hasBegun = true
  }
  addEventListener('pointerdown', begin, true)
  workspace.subscribe(count)
  layout.subscribe(count)
  return trail
}
