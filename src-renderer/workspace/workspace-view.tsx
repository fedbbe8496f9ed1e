import { ArrowLeft, ArrowRight } from 'lucide-react'
import { type ReactNode, Suspense, useEffect, useMemo, useRef, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { useCommands } from '../commands/commands.ts'
import { classes, IconButton } from '../ui/button.tsx'
import type { Provider } from '../ui/service.ts'
import { Splitter } from '../ui/splitter.tsx'
import { tryToStore } from '../ui/storage.ts'
import { createStore, useStore } from '../ui/store.ts'
import { type PageProps, useFeatures } from './feature.tsx'
import { TabBar, tabId } from './tab-bar.tsx'
import { activeTab, allTabs, type Pane, type Tab } from './tabs.ts'
import { providePane, useWorkspace, type Workspace } from './workspace.ts'
import './workspace.css'

/** The main area: one or two panes, each with its tabs. */
export function WorkspaceView({ before }: Pick<PageProps, 'before'>) {
  const state = useStore(useWorkspace())
  const hasTabs = allTabs(state).length > 1
  const isSplit = state.panes.length > 1
  return (
    <div className="workspace">
      <div className="workspace-panes">
        {state.panes.flatMap((pane, at) => [
          at === 0 ? null : <PaneSplitter key="splitter" />,
          <PaneView
            key={pane.key}
            pane={pane}
            hasTabs={hasTabs}
            before={at === 0 ? before : null}
            name={!isSplit ? null : at === 0 ? t('First pane') : t('Second pane')}
            isActive={pane.key === state.active}
          />,
        ])}
      </div>
    </div>
  )
}

interface PaneViewProps extends Pick<PageProps, 'before'> {
  readonly pane: Pane
  /** Null: it is the only pane. */
  readonly name: string | null
  readonly isActive: boolean
  readonly hasTabs: boolean
}

function PaneView({ pane, name, isActive, hasTabs, ...props }: PaneViewProps) {
  const workspace = useWorkspace()
  const provide = useMemo(
    () => providerOfPane(workspace, pane.key, isActive),
    [workspace, pane.key, isActive],
  )
  const tab = activeTab(pane)
  const activate = (): void => {
    // Not `tab`: the focus may follow a change of tab that has not been rendered yet.
    const now = workspace.get().panes.find(({ key }) => key === pane.key)
    if (now !== undefined) workspace.select(now.active)
  }
  const before: ReactNode = (
    <>
      {props.before}
      {tab.page.kind === 'empty' ? null : <HistoryButtons tab={tab} />}
    </>
  )
  return provide(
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
    </section>,
  )
}

function PageView(props: PageProps) {
  const [View] = useFeatures().flatMap(({ pages }) => pages?.[props.page.kind] ?? [])
  return (
    <Suspense
      fallback={
        <header className="pane-bar page-bar" aria-busy>
          {props.before}
        </header>
      }
    >
      {View === undefined ? null : <View {...props} />}
    </Suspense>
  )
}

/** Inside a pane, components see its own session and editor. Only the active pane sees a request. */
function providerOfPane(
  { editors, request }: Workspace,
  pane: number,
  isActive: boolean,
): Provider {
  const silent = { ...createStore<CommandId | null>(null), set: request.set }
  return providePane({ ...editors.of(pane), request: isActive ? request : silent })
}

const shareKey = 'quire.split'
/** The first pane's part of the width. */
const shares = { min: 0.3, usual: 0.5, max: 0.7 } as const

function PaneSplitter() {
  const box = useRef<HTMLDivElement>(null)
  const [total, setTotal] = useState(0)
  const [share, setShare] = useState(() => clampShare(Number(localStorage.getItem(shareKey))))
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
        onResize={(width) => setShare(clampShare(Math.max(1, width) / total))}
        onReset={() => setShare(shares.usual)}
      />
    </div>
  )
}

function clampShare(share: number): number {
  return Math.min(shares.max, Math.max(shares.min, share || shares.usual))
}

function HistoryButtons({ tab }: { readonly tab: Tab }) {
  const { keysOf } = useCommands()
  const workspace = useWorkspace()
  return (
    <div className="history-buttons">
      <IconButton
        label={t('Go back')}
        keys={keysOf('go.back')}
        blocked={workspace.canGo(tab, -1) ? null : t('There is nothing to go back to.')}
        onClick={() => workspace.go(-1)}
      >
        <ArrowLeft size={16} aria-hidden />
      </IconButton>
      <IconButton
        label={t('Go forward')}
        keys={keysOf('go.forward')}
        blocked={workspace.canGo(tab, 1) ? null : t('There is nothing to go forward to.')}
        onClick={() => workspace.go(1)}
      >
        <ArrowRight size={16} aria-hidden />
      </IconButton>
    </div>
  )
}
