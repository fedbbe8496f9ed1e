import type { CommandTable } from '../commands/commands.ts'
import { focusSoon } from '../ui/held-keys/focus-soon.ts'
import { type Layout, type Pane, visiblePanes } from './layout-store.ts'
import type { Services } from './services.ts'
import type { Workspace } from './workspace.ts'

export function commands({ layout, workspace }: Services): CommandTable {
  return {
    'view.sidebar': layout.toggleSidebar,
    'view.list': layout.toggleList,
    'view.editor': () => {
      layout.justMain()
      focusPane('main', workspace)
    },
    'pane.next': () => cyclePane(layout, workspace, 1),
    'pane.previous': () => cyclePane(layout, workspace, -1),
  }
}

function cyclePane(layout: Layout, workspace: Workspace, step: number): void {
  const panes = visiblePanes(layout.get())
  const focusedPane = document.activeElement?.closest<HTMLElement>('[data-pane]')?.dataset.pane
  const at = panes.indexOf(focusedPane as Pane)
  const halves = layout.get().screen === 'notes' ? workspace.get().panes : []
  const half = halves[halves.findIndex(({ key }) => key === workspace.get().active) + step]
  if (focusedPane === 'main' && half !== undefined) {
    workspace.select(half.active)
    return workspace.focus()
  }
  const next = panes[(at + step + panes.length) % panes.length]
  if (next === undefined) return
  const entered = halves.at(step > 0 ? 0 : -1)
  if (next === 'main' && entered !== undefined) workspace.select(entered.active)
  const { isListKept } = layout.get()
  layout.reveal(next)
  layout.setListKept(isListKept)
  focusPane(next, workspace)
}

function focusPane(pane: Pane, workspace: Workspace): void {
  if (pane === 'main' && workspace.editors.session.get() !== null) return workspace.focus()
  const target = {
    sidebar: ['[aria-current="page"]', '.member', 'button'],
    list: ['[role="listbox"]', 'input'],
    main: ['.is-active [data-page-focus]', '[tabindex="0"]', 'button'],
  }[pane]
  // Panes under the sidebar overlay can take the focus only after it has closed.
  focusSoon(() => {
    const box = document.querySelector(`[data-pane="${pane}"]`)
    return target.flatMap((each) => box?.querySelector<HTMLElement>(each) ?? [])[0]
  })
}
