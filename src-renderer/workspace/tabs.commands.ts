import { t } from '../../src-shared/i18n/translate.ts'
import type { Command, CommandTable } from '../commands/commands.ts'
import { savePosition } from '../editor/cursor-memory.ts'
import { positionIn } from '../editor/editor-view.ts'
import type { Services } from './services.ts'
import { activePane, activeTab, allTabs, type Tab } from './tabs.ts'

export function commands({ workspace, layout, router }: Services): CommandTable {
  const tab = (): Tab => activeTab(activePane(workspace.get()))
  const inMain = (action: (tab: Tab) => void) => (): void => {
    layout.showNotes('main')
    action(tab())
    workspace.focus()
  }
  const amongTabs = (action: (tab: Tab) => void): Command => ({
    run: inMain(action),
    disabledReason: () => (allTabs(workspace.get()).length > 1 ? null : t('Only one tab is open.')),
  })
  const cycle = (step: number): Command =>
    amongTabs((active) => {
      const tabs = allTabs(workspace.get())
      workspace.select((tabs.at((tabs.indexOf(active) + step) % tabs.length) ?? active).key)
    })
  const isCovered = (): boolean => layout.get().screen !== 'notes'
  return {
    // From the devices screen, Back returns to the note that it covers.
    'go.back': {
      run: () => inMain(isCovered() ? () => undefined : () => workspace.go(-1))(),
      disabledReason: () =>
        isCovered() || workspace.canGo(tab(), -1) ? null : t('There is nothing to go back to.'),
    },
    'go.forward': {
      run: inMain(() => workspace.go(1)),
      disabledReason: () =>
        workspace.canGo(tab(), 1) ? null : t('There is nothing to go forward to.'),
    },
    'go.tasks': inMain(() => workspace.open({ kind: 'tasks' })),
    'go.calendar': inMain(() => workspace.open({ kind: 'calendar' })),
    'files.list': inMain(() => workspace.open({ kind: 'files' })),
    'go.activity': inMain(() => workspace.open({ kind: 'activity' })),
    'go.graph': inMain(() => workspace.open({ kind: 'graph', around: null })),
    'go.neighbours': inMain(() =>
      workspace.open({ kind: 'graph', around: router.current()?.id ?? null }, { where: 'beside' }),
    ),
    'tab.close': amongTabs(({ key }) => workspace.close(key)),
    'tab.close-others': amongTabs((active) => {
      for (const { key } of allTabs(workspace.get())) if (key !== active.key) workspace.close(key)
    }),
    'tab.reopen': {
      run: inMain(workspace.reopen),
      disabledReason: () => (workspace.canReopen() ? null : t('There are no closed tabs.')),
    },
    'tab.next': cycle(1),
    'tab.previous': cycle(-1),
    'tab.split': inMain(({ page }) => {
      const view = workspace.editors.editor.get()
      // The other pane opens at the saved place, which is otherwise as old as the last switch of notes.
      if (page.kind === 'note' && view !== null) savePosition(page.id, positionIn(view))
      if (page.kind === 'tentative') router.newNote('', 'beside')
      else workspace.open(page, { where: 'beside' })
    }),
    'tab.move': amongTabs(workspace.moveBeside),
    'tab.detach': inMain(() => workspace.detach('tab')),
    'tab.detach-beside': inMain(() => workspace.detach('beside')),
  }
}
