/** What the system's Back does on a touch screen: it undoes the user's way step by step, and leaves the app from the list of all notes. */
import { followSteps } from '../ui/history-depth.ts'
import { overlays, pagePanels } from '../ui/overlays.ts'
import { visiblePanes } from '../workspace/layout-store.ts'
import type { Services } from '../workspace/services.ts'

export function followSystemBack({ layout, browse, selection, trail }: Services): void {
  const steps = (): readonly (() => void)[] => {
    const state = layout.get()
    const { query, filter } = browse.get()
    const isNarrow = state.mode === 'narrow'
    const isDrawerOpen = state.mode !== 'wide' && visiblePanes(state).includes('sidebar')
    const isCovered = state.screen !== 'notes' || (isNarrow && state.pane === 'main')
    const showsPage = state.screen === 'notes' && visiblePanes(state).includes('main')
    const isSelecting = selection.isSelecting.get() || selection.picked.get().size > 0
    return [
      ...overlays.get().toReversed(),
      ...(isDrawerOpen ? [layout.closeOver] : []),
      ...(showsPage ? pagePanels.get().toReversed() : []),
      ...Array.from({ length: trail.get() }, () => trail.back),
      ...(isCovered ? [() => layout.showNotes('list')] : []),
      ...(isSelecting ? [() => selection.picked.set(new Set())] : []),
      ...(query === '' ? [] : [() => browse.search('')]),
      ...(filter.kind === 'all' ? [] : [() => browse.show({ kind: 'all' })]),
    ]
  }
  const changed = followSteps(steps)
  const { isSelecting, picked } = selection
  for (const store of [overlays, pagePanels, layout, browse, trail, isSelecting, picked])
    store.subscribe(changed)
}
