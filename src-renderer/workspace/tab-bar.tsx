import { Plus, X } from 'lucide-react'
import type { DragEvent, KeyboardEvent } from 'react'
import { fileNameOf } from '../../src-shared/basics/paths.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { useCommands } from '../commands/commands.ts'
import { draggedNotes, isNotes } from '../notes/drag-out.ts'
import { type NotesStoreState, useNoteStore } from '../notes/notes-store.ts'
import { escapeBidi } from '../ui/bidi.ts'
import { IconButton } from '../ui/button.tsx'
import { useSelected } from '../ui/store.ts'
import { useScrollIntoView } from '../ui/use-scroll-into-view.ts'
import { middleButton } from './open-options.ts'
import { useRouter } from './router.ts'
import { activeTab, type Page, type Pane, type Tab } from './tabs.ts'
import { useWorkspace } from './workspace.ts'

const tabType = 'application/x-quire-tab'
/** How many of the notes that are dropped on the bar get a tab. */
const droppedMax = 20

export function tabId({ key }: Tab): string {
  return `tab-${key}`
}

/** Arrow keys select a tab, with Shift they move it; Delete closes it. Tabs and notes can be dropped on the bar. */
export function TabBar({ pane }: { readonly pane: Pane }) {
  const { keysOf, run } = useCommands()
  const router = useRouter()
  const workspace = useWorkspace()
  const { tabs } = pane
  const keys = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const at = tabs.indexOf(activeTab(pane))
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key]
    const next = to === undefined ? undefined : tabs.at(to % tabs.length)
    if (next !== undefined && event.shiftKey)
      workspace.move(pane.active, pane.key, tabs.indexOf(next))
    else if (next !== undefined) {
      workspace.select(next.key)
      document.getElementById(tabId(next))?.focus()
    } else if (event.key === 'Delete') workspace.close(pane.active)
    else if (event.key === 'Enter') workspace.focus()
    else return
    event.preventDefault()
  }
  const over = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes(tabType) && !isNotes(event.dataTransfer)) return
    event.preventDefault()
    event.dataTransfer.dropEffect = 'move'
  }
  const drop = (event: DragEvent): void => {
    const dragged = event.dataTransfer.getData(tabType)
    const onto = (event.target as Element).closest('[role="tab"]')?.id
    const index = tabs.findIndex((tab) => tabId(tab) === onto)
    if (dragged !== '') workspace.move(Number(dragged), pane.key, index < 0 ? tabs.length : index)
    for (const id of draggedNotes(event.dataTransfer).slice(0, droppedMax)) {
      router.openAt(id, { where: 'tab' })
    }
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only a drop target; the tabs have the keys.
    <div className="tab-bar" onDragEnter={over} onDragOver={over} onDrop={drop}>
      <div className="tab-list" role="tablist" aria-label={t('Tabs')} onKeyDown={keys}>
        {tabs.map((tab) => (
          <TabButton key={tab.key} tab={tab} isSelected={tab.key === pane.active} />
        ))}
      </div>
      <IconButton label={t('New tab')} keys={keysOf('tab.new')} onClick={() => run('tab.new')}>
        <Plus size={15} aria-hidden />
      </IconButton>
    </div>
  )
}

function TabButton({ tab, isSelected }: { readonly tab: Tab; readonly isSelected: boolean }) {
  const { keysOf } = useCommands()
  const workspace = useWorkspace()
  const store = useNoteStore()
  const title = useSelected(store, (state) => escapeBidi(pageTitle(tab.page, state)))
  const box = useScrollIntoView<HTMLDivElement>(isSelected)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tab list has the keys.
    <div
      ref={isSelected ? box : null}
      id={tabId(tab)}
      className="tab"
      role="tab"
      aria-selected={isSelected}
      aria-keyshortcuts="Delete"
      tabIndex={isSelected ? 0 : -1}
      title={title}
      draggable
      onDragStart={({ dataTransfer }) => dataTransfer.setData(tabType, String(tab.key))}
      onClick={({ target }) => {
        if ((target as Element).closest('.tab-close') === null) workspace.select(tab.key)
        else workspace.close(tab.key)
        workspace.focus()
      }}
      onAuxClick={({ button }) => button === middleButton && workspace.close(tab.key)}
    >
      <span className="tab-title truncated" dir="auto">
        {title}
      </span>
      {/* A tab may contain no other control, so this is for the mouse only. */}
      <span
        className="tab-close"
        aria-hidden
        title={`${t('Close tab')}  ${keysOf('tab.close') ?? ''}`}
      >
        <X size={13} />
      </span>
    </div>
  )
}

export function pageTitle(page: Page, { byId, first, phase }: NotesStoreState): string {
  switch (page.kind) {
    case 'note': {
      const note = byId.get(page.id) ?? first.find(({ id }) => id === page.id)
      if (note === undefined) return phase === 'loading' ? t('Loading…') : t('Note')
      return note.title === '' ? t('Untitled') : note.title
    }
    case 'graph': {
      const title = byId.get(page.around ?? '')?.title
      return title === undefined ? t('Graph') : t('Graph of {title}', { title })
    }
    case 'tasks':
      return t('Tasks')
    case 'calendar':
      return t('Calendar')
    case 'files':
      return t('Attachments')
    case 'file':
      return fileNameOf(page.path)
    case 'activity':
      return t('Activity')
    case 'tentative':
      return t('New note')
    case 'empty':
      return t('New tab')
  }
}
