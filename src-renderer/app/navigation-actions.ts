import { flushSync } from 'react-dom'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { openToday } from '../features/daily/daily-actions.ts'
import type { Notes } from '../notes/notes.ts'
import type { Layout } from '../workspace/layout-store.ts'
import { activePane, activeTab, allTabs, type Tab } from '../workspace/tabs.ts'

type NavigationCommand = Extract<
  CommandId,
  `${'go' | 'tab' | 'sort' | 'search' | 'template'}.${string}`
>

/** The commands that change what the panes and the list show. */
export function navigationActions(
  notes: Notes,
  layout: Layout,
): Record<NavigationCommand, () => void> {
  const { workspace } = notes
  const inMain = (action: (tab: Tab) => void) => (): void => {
    layout.showNotes('main')
    action(activeTab(activePane(workspace.get())))
    workspace.focus()
  }
  const cycle = (step: number) =>
    inMain((tab) => {
      const tabs = allTabs(workspace.get())
      workspace.select((tabs.at((tabs.indexOf(tab) + step) % tabs.length) ?? tab).key)
    })
  return {
    // From the devices screen, Back returns to the note that it covers.
    'go.back': () =>
      inMain(layout.get().screen === 'notes' ? () => workspace.go(-1) : () => undefined)(),
    'go.forward': inMain(() => workspace.go(1)),
    'go.today': () => {
      layout.showNotes('main')
      void openToday(notes)
    },
    'go.tasks': inMain(() => workspace.open({ kind: 'tasks' })),
    'go.graph': inMain(() => workspace.open({ kind: 'graph', around: null })),
    'go.neighbours': inMain(() =>
      workspace.open({ kind: 'graph', around: notes.browse.get().current }, { where: 'beside' }),
    ),
    'go.backlinks': () => {
      layout.showNotes('main')
      const isOpening = notes.backlinks.get() === 'closed'
      flushSync(() => notes.backlinks.set(isOpening ? 'open' : 'closed'))
      const panel = document.querySelector<HTMLElement>('.is-active .backlinks')
      if (panel === null) workspace.focus()
      else panel.focus()
    },
    'template.insert': () => notes.openDialog.set('template'),
    'template.new': () => {
      layout.showNotes('main')
      notes.openDialog.set('from-template')
    },
    'tab.new': inMain(() => notes.newNote('', 'tab')),
    'tab.close': inMain(({ key }) => workspace.close(key)),
    'tab.close-others': inMain((tab) => {
      for (const { key } of allTabs(workspace.get())) if (key !== tab.key) workspace.close(key)
    }),
    'tab.reopen': inMain(workspace.reopen),
    'tab.next': cycle(1),
    'tab.previous': cycle(-1),
    'tab.split': inMain(({ page }) => {
      if (page.kind === 'draft') notes.newNote('', 'beside')
      else workspace.open(page, { where: 'beside' })
    }),
    'tab.move': inMain(workspace.moveBeside),
    'tab.detach': inMain(() => workspace.detach('tab')),
    'tab.detach-beside': inMain(() => workspace.detach('beside')),
    'sort.edited': () => notes.browse.sortBy('edited'),
    'sort.created': () => notes.browse.sortBy('created'),
    'sort.title': () => notes.browse.sortBy('title'),
    'search.save': () => notes.openDialog.set('save-search'),
    'search.rename': () => notes.openDialog.set('save-search'),
    'search.remove': notes.searches.remove,
  }
}

/** Why a navigation command cannot run now; null if it can, and for all other commands. */
export function navigationDisabledReason(
  command: CommandId,
  notes: Notes,
  layout: Layout,
): string | null {
  const { workspace } = notes
  const tab = activeTab(activePane(workspace.get()))
  switch (command) {
    case 'go.back': {
      const canGo = layout.get().screen !== 'notes' || workspace.canGo(tab, -1)
      return canGo ? null : t('There is nothing to go back to.')
    }
    case 'go.forward':
      return workspace.canGo(tab, 1) ? null : t('There is nothing to go forward to.')
    case 'tab.close':
    case 'tab.close-others':
    case 'tab.next':
    case 'tab.previous':
    case 'tab.move':
      return allTabs(workspace.get()).length > 1 ? null : t('Only one tab is open.')
    case 'tab.reopen':
      return workspace.canReopen() ? null : t('There are no closed tabs.')
    case 'search.save':
      if (notes.browse.get().query.trim() === '') return t('Type a search first.')
      return notes.searches.active() === undefined ? null : t('This search is already saved.')
    case 'search.rename':
    case 'search.remove':
      return notes.searches.active() ? null : t('Select a saved search in the sidebar first.')
    case 'template.insert': {
      const view = layout.get().screen === 'notes' ? notes.editor.get() : null
      if (view === null) return t('Open a note first.')
      return view.state.readOnly ? t('This note is read-only.') : null
    }
    default:
      return null
  }
}
