import { lazy, type ReactNode, Suspense, useEffect, useMemo, useRef, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { NotePane, type NotePaneProps } from '../features/note/note-pane.tsx'
import { TasksPage } from '../features/tasks/tasks-page.tsx'
import { type NoteDialog, type Notes, NotesContext, useNotes } from '../notes/notes.ts'
import { classes } from '../ui/button.tsx'
import { Splitter } from '../ui/splitter.tsx'
import { tryToStore } from '../ui/storage.ts'
import { createStore, useStore } from '../ui/store.ts'
import { HistoryButtons } from './history-buttons.tsx'
import { TabBar, tabId } from './tab-bar.tsx'
import { activeTab, allTabs, type Page, type Pane } from './tabs.ts'
import './workspace.css'

/** The main area: one or two panes, each with its tabs. */
export function WorkspaceView({ before }: NotePaneProps) {
  const state = useStore(useNotes().workspace)
  const hasTabs = allTabs(state).length > 1
  const isSplit = state.panes.length > 1
  return (
    <div className="workspace">
      <div className="workspace-panes">
        {state.panes.flatMap((pane, at) => [
          at === 0 ? null : <PaneSplitter key="splitter" />,
          <PaneView
            key={pane.key}
            {...{ pane, hasTabs }}
            before={at === 0 ? before : null}
            name={!isSplit ? null : at === 0 ? t('First pane') : t('Second pane')}
            isActive={pane.key === state.active}
          />,
        ])}
      </div>
    </div>
  )
}

interface PaneViewProps extends NotePaneProps {
  readonly pane: Pane
  /** Null: it is the only pane. */
  readonly name: string | null
  readonly isActive: boolean
  readonly hasTabs: boolean
}

function PaneView({ pane, name, isActive, hasTabs, ...props }: PaneViewProps) {
  const all = useNotes()
  const notes = useMemo(() => notesOfPane(all, pane.key, isActive), [all, pane.key, isActive])
  const tab = activeTab(pane)
  const activate = (): void => {
    // Not `tab`: the focus may follow a change of tab that has not been rendered yet.
    const now = all.workspace.get().panes.find(({ key }) => key === pane.key)
    if (now !== undefined) all.workspace.select(now.active)
  }
  const before: ReactNode = (
    <>
      {props.before}
      {tab.page.kind === 'empty' ? null : <HistoryButtons tab={tab} />}
    </>
  )
  return (
    <NotesContext value={notes}>
      <section
        className={classes('workspace-pane', isActive && 'is-active')}
        aria-label={name ?? undefined}
        onPointerDownCapture={activate}
        onFocusCapture={activate}
        onDropCapture={activate}
      >
        {hasTabs ? <TabBar pane={pane} /> : null}
        <div
          className="workspace-page"
          {...(hasTabs ? { role: 'tabpanel', 'aria-labelledby': tabId(tab) } : {})}
        >
          <PageView page={tab.page} before={before} />
        </div>
      </section>
    </NotesContext>
  )
}

const GraphPage = lazy(async () => ({
  default: (await import('../features/graph/graph-page.tsx')).GraphPage,
}))

function PageView({ page, before }: NotePaneProps & { readonly page: Page }) {
  if (page.kind === 'tasks') return <TasksPage before={before} />
  if (page.kind !== 'graph') return <NotePane before={before} />
  return (
    <Suspense fallback={<header className="pane-bar page-bar">{before}</header>}>
      <GraphPage key={page.around} around={page.around} before={before} />
    </Suspense>
  )
}

/** Inside a pane, components see its own session and editor. Only the active pane reacts to a request for a dialog. */
function notesOfPane(notes: Notes, pane: number, isActive: boolean): Notes {
  const { session, editor } = notes.workspace.editors.of(pane)
  const openDialog = isActive
    ? notes.openDialog
    : { ...createStore<NoteDialog>(null), set: notes.openDialog.set }
  return { ...notes, session, editor, openDialog }
}

const shareKey = 'quire.split'
/** The first pane's part of the width. */
const shares = { min: 0.3, usual: 0.5, max: 0.7 } as const

function PaneSplitter() {
  const box = useRef<HTMLDivElement>(null)
  const [total, setTotal] = useState(0)
  const [share, setShare] = useState(() => bounded(Number(localStorage.getItem(shareKey))))
  useEffect(() => {
    const panes = box.current?.parentElement
    if (!panes) return
    const observer = new ResizeObserver(() => setTotal(panes.clientWidth))
    observer.observe(panes)
    return () => observer.disconnect()
  }, [])
  useEffect(() => {
    box.current?.parentElement?.style.setProperty('--first-share', String(share / (1 - share)))
    tryToStore(localStorage, shareKey, String(share))
  }, [share])
  return (
    <div ref={box} className="workspace-splitter">
      <Splitter
        label={t('Width of the first pane')}
        width={Math.round(total * share)}
        min={Math.round(total * shares.min)}
        max={Math.round(total * shares.max)}
        onResize={(width) => setShare(bounded(Math.max(1, width) / total))}
        onReset={() => setShare(shares.usual)}
      />
    </div>
  )
}

function bounded(share: number): number {
  return Math.min(shares.max, Math.max(shares.min, share || shares.usual))
}
