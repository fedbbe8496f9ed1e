import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { classes } from '../ui/button.tsx'
import { Splitter } from '../ui/splitter.tsx'
import { useStore } from '../ui/store.ts'
import { useLayout, visiblePanes, widths } from '../workspace/layout-store.ts'
import './layout.css'

interface PanesProps {
  readonly sidebar: ReactNode
  readonly list: ReactNode
  readonly main: ReactNode
  /** Overlays. */
  readonly children: ReactNode
}

/** The three panes. Hidden panes stay mounted, so that they keep their state. */
export function Panes({ sidebar, list, main, children }: PanesProps) {
  const layout = useLayout()
  const state = useStore(layout)
  const frame = useRef<HTMLElement>(null)
  const visible = visiblePanes(state)
  const { mode, sidebarWidth, listWidth } = state
  const isOver = mode === 'middle' && visible.includes('sidebar')
  useEffect(() => {
    frame.current?.style.setProperty('--sidebar-width', `${sidebarWidth}px`)
    frame.current?.style.setProperty('--list-width', `${listWidth}px`)
  }, [sidebarWidth, listWidth])
  useEffect(() => {
    if (!isOver) return
    frame.current?.querySelector<HTMLElement>('[data-pane="sidebar"] [aria-current]')?.focus()
    const close = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') layout.closeOver()
    }
    window.addEventListener('keydown', close)
    return () => window.removeEventListener('keydown', close)
  }, [isOver, layout])
  const splitter = (pane: 'sidebar' | 'list', label: string, width: number) => (
    <Splitter
      {...{ label, width }}
      {...widths[pane]}
      onResize={(to) => layout.resize(pane, to)}
      onReset={() => layout.resize(pane, widths[pane].usual)}
    />
  )
  return (
    <main ref={frame} className={classes('panes', mode)}>
      <h1 className="visually-hidden">Quire</h1>
      <section
        className={classes('pane', 'sidebar', isOver && 'is-over')}
        data-pane="sidebar"
        hidden={!visible.includes('sidebar')}
        aria-label={t('Sidebar')}
      >
        {sidebar}
      </section>
      {mode === 'wide' && visible.includes('sidebar')
        ? splitter('sidebar', t('Sidebar width'), sidebarWidth)
        : null}
      <section
        className="pane list"
        data-pane="list"
        hidden={!visible.includes('list')}
        inert={isOver}
        aria-label={t('List of notes')}
      >
        {list}
      </section>
      {mode !== 'narrow' && visible.includes('list')
        ? splitter('list', t('List width'), listWidth)
        : null}
      <section
        className="pane main"
        aria-label={t('Main content')}
        data-pane="main"
        hidden={!visible.includes('main')}
        inert={isOver}
      >
        {main}
      </section>
      {isOver ? (
        // biome-ignore lint/a11y/noStaticElementInteractions: a click beside the sidebar closes it; Escape does so by keyboard.
        <div className="over-scrim" role="presentation" onMouseDown={() => layout.closeOver()} />
      ) : null}
      {children}
    </main>
  )
}
