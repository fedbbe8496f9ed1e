import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { classes } from '../ui/button.tsx'
import { Splitter } from '../ui/splitter.tsx'
import { useStore } from '../ui/store.ts'
import { type Pane, useLayout, visiblePanes, widths } from '../workspace/layout-store.ts'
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
  const frame = useRef<HTMLDivElement>(null)
  const visible = visiblePanes(state)
  const { mode, sidebarWidth, listWidth } = state
  const isOver = mode !== 'wide' && visible.includes('sidebar') && visible.length > 1
  useEffect(() => {
    frame.current?.style.setProperty('--sidebar-width', `${sidebarWidth}px`)
    frame.current?.style.setProperty('--list-width', `${listWidth}px`)
  }, [sidebarWidth, listWidth])
  useEffect(() => {
    if (!isOver) return
    const row = (selector: string) =>
      frame.current?.querySelector<HTMLElement>(`[data-pane="sidebar"] ${selector}`)
    // The current row may be in a collapsed section.
    const first = row('[aria-current]') ?? row('nav button')
    first?.focus()
    const close = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') layout.closeOver()
    }
    window.addEventListener('keydown', close)
    return () => window.removeEventListener('keydown', close)
  }, [isOver, layout])
  const splitter = (name: 'sidebar' | 'list', label: string, width: number) => (
    <Splitter
      label={label}
      width={width}
      {...widths[name]}
      onResize={(to) => layout.resize(name, to)}
      onReset={() => layout.resize(name, widths[name].usual)}
    />
  )
  const pane = (name: Pane, label: string, content: ReactNode) => (
    <section
      className={classes('pane', name, name === 'sidebar' && isOver && 'is-over')}
      data-pane={name}
      hidden={!visible.includes(name)}
      inert={name !== 'sidebar' && isOver}
      aria-label={label}
    >
      {content}
    </section>
  )
  return (
    <main className="around-panes">
      {/* If the panes' nearest common parent is a landmark, Orca leaves the editor whenever the list's selection changes. */}
      <div ref={frame} id="panes" className={classes('panes', mode)}>
        <h1 className="visually-hidden">Quire</h1>
        {pane('sidebar', t('Sidebar'), sidebar)}
        {mode === 'wide' && visible.includes('sidebar')
          ? splitter('sidebar', t('Sidebar width'), sidebarWidth)
          : null}
        {pane('list', t('List of notes'), list)}
        {mode !== 'narrow' && visible.includes('list')
          ? splitter('list', t('List width'), listWidth)
          : null}
        {pane('main', t('Main content'), main)}
        {isOver ? (
          // biome-ignore lint/a11y/noStaticElementInteractions: a click beside the sidebar closes it; Escape does so by keyboard.
          <div className="over-scrim" role="presentation" onMouseDown={() => layout.closeOver()} />
        ) : null}
        {children}
      </div>
    </main>
  )
}
