import {
  ArrowDownUp,
  CalendarDays,
  ChevronDown,
  Columns3,
  Layers2,
  ListFilter,
  Plus,
  Search,
  SlidersHorizontal,
} from 'lucide-react'
import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { t, tIn } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRequest, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { groupIn, sortIn, viewsIn } from '../../../../src-shared/views/editing/view-changes.ts'
import { fieldsIn, readData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { layoutOf } from '../../../../src-shared/views/view-spec.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Button, classes, IconButton } from '../../../ui/button.tsx'
import { pagePanels, useClosedByBack } from '../../../ui/overlays.ts'
import type { FrameActions } from '../hosts/use-view-actions.ts'
import { countAllFilters, FilterPanel } from './filter-panel.tsx'
import { PanelButton } from './panel.tsx'
import { PropertiesPanel } from './properties-panel.tsx'
import { GroupPanel, SortPanel } from './sort-panel.tsx'
import { DateSettings, ImageSetting } from './view-settings.tsx'
import { iconOf, ViewsPanel } from './views-panel.tsx'
import './toolbar.css'

/** What the host of a view adds to its toolbar. */
export interface ToolbarPorts {
  /** What `this` means. */
  readonly subject: ViewRequest['this']
  /** The view spec is a `.base` file. */
  readonly isFile?: boolean
  /** Stands beside the number of results. */
  readonly status?: string | null
  /** Buttons at the end. */
  readonly children?: ReactNode
  /** True once, for a view that the user has just inserted. */
  readonly takeIsNew?: () => boolean
  readonly onShowSource?: (line?: number, column?: number) => void
}

interface ToolbarProps extends ToolbarPorts {
  readonly source: string
  readonly result: ViewResult | null
  readonly index: number
  /** Null: the view spec cannot be changed. */
  readonly actions: FrameActions | null
  readonly search: string
  readonly onChoose: (index: number) => void
  readonly onSearch: (search: string) => void
}

type PanelName = 'views' | 'sort' | 'group' | 'dates' | 'filter' | 'properties'

const searchLengthMax = 200

/** The panels that a new view leads through. */
const guidance: Readonly<Partial<Record<PanelName, { question: string; next: PanelName | null }>>> =
  {
    group: { question: t('Which property makes the board’s columns?'), next: 'filter' },
    dates: { question: t('Which property has the date?'), next: 'filter' },
    filter: { question: t('Which notes should this view show?'), next: 'properties' },
    properties: { question: t('Which properties should it show?'), next: null },
  }

/** Moving the focus on the press would fold a fence's YAML away, and the button with it from under the pointer. */
export function keepFocus(event: MouseEvent): void {
  const isInText = document.activeElement?.classList.contains('cm-content') === true
  if (isInText && (event.target as Element).closest('input, .base-panel') === null)
    event.preventDefault()
}

export function countText({ total, matching }: ViewResult): string {
  if (total < matching)
    return t('{total, number} of {count, plural, one {# result} other {# results}}', {
      total,
      count: matching,
    })
  return t('{count, plural, one {# result} other {# results}}', { count: total })
}

export function Toolbar(props: ToolbarProps) {
  const { source, result, index, actions, subject, search, onSearch, takeIsNew } = props
  const spec = useMemo(() => readData(source), [source])
  const all = spec === null ? [] : viewsIn(spec).map(fieldsIn)
  const views =
    spec === null
      ? (result?.views ?? [])
      : all.map(({ name, type }, at) => ({
          name: String(name ?? result?.views[at]?.name ?? ''),
          type: String(type ?? 'table'),
        }))
  const view = all[index]
  const editing = spec && view && actions ? { spec, view, result, subject, actions } : null

  const [open, setOpen] = useState<PanelName | null>(null)
  const [isGuided, setGuided] = useState(false)
  const [isSearching, setSearching] = useState(false)
  const [showsTools, setShowsTools] = useState(false)
  const searchButton = useRef<HTMLButtonElement>(null)
  const layout = layoutOf(String(view?.type))
  const firstPanel = layout === 'board' ? 'group' : layout === 'calendar' ? 'dates' : 'filter'
  useEffect(() => {
    if (takeIsNew?.() !== true) return
    setGuided(true)
    setShowsTools(true)
    setOpen(firstPanel)
  }, [takeIsNew, firstPanel])

  const show = (name: PanelName | null): void => {
    setOpen(name)
    if (name === null) setGuided(false)
  }
  const panel = (name: PanelName, content: ReactNode) => {
    const step = isGuided ? guidance[name] : undefined
    return {
      className: `is-${name}`,
      isOpen: open === name,
      onToggle: (isOpen: boolean) => show(isOpen ? name : null),
      children: (
        <>
          {step === undefined ? null : <p className="base-question">{step.question}</p>}
          {content}
          {step === undefined ? null : (
            <div className="base-actions is-closing is-step">
              <Button variant="main" onClick={() => show(step.next)}>
                {step.next === null ? t('Done') : t('Next')}
              </Button>
            </div>
          )}
        </>
      ),
    }
  }
  const endSearch = (): void => {
    setSearching(false)
    onSearch('')
    searchButton.current?.focus()
  }
  useClosedByBack(endSearch, isSearching, pagePanels)
  const viewsPanel = (
    <ViewsPanel
      views={views}
      index={index}
      editing={editing}
      isFile={props.isFile === true}
      onChoose={props.onChoose}
      onClose={() => show(null)}
      onShowSource={props.onShowSource}
    />
  )
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only follows the events of its controls
    <div
      className={classes(
        'base-toolbar',
        editing !== null && 'is-editable',
        showsTools && 'shows-tools',
      )}
      onMouseDown={keepFocus}
    >
      <div className="base-toolbar-start">
        <PanelButton
          label={t('Views')}
          text={escapeBidi(views[index]?.name || t('Views'))}
          icon={iconOf(views[index]?.type)}
          after={<ChevronDown size={13} aria-hidden />}
          {...panel('views', viewsPanel)}
        />
        <span className="base-count truncated" role="status">
          {props.status ?? (result?.failure === null ? countText(result) : null)}
        </span>
        <IconButton
          className="base-tools-switch"
          label={t('View tools')}
          pressed={showsTools}
          onClick={() => setShowsTools(!showsTools)}
        >
          <SlidersHorizontal size={15} aria-hidden />
        </IconButton>
      </div>
      <div className="base-toolbar-end">
        <IconButton
          ref={searchButton}
          label={t('Search this view')}
          pressed={isSearching}
          onClick={() => (isSearching ? endSearch() : setSearching(true))}
        >
          <Search size={15} aria-hidden />
        </IconButton>
        {editing === null ? null : (
          <>
            <PanelButton
              label={t('Sort')}
              icon={ArrowDownUp}
              count={sortIn(editing.view).length}
              {...panel('sort', <SortPanel {...editing} />)}
            />
            {layout === 'calendar' ? (
              <PanelButton
                label={t('Date')}
                icon={CalendarDays}
                {...panel('dates', <DateSettings {...editing} />)}
              />
            ) : (
              <PanelButton
                label={tIn('verb', 'Group')}
                icon={Layers2}
                count={groupIn(editing.view) === null ? 0 : 1}
                {...panel('group', <GroupPanel {...editing} />)}
              />
            )}
            <PanelButton
              label={t('Filter')}
              icon={ListFilter}
              count={countAllFilters(editing)}
              {...panel('filter', <FilterPanel {...editing} isSetUp={isGuided} />)}
            />
            <PanelButton
              label={t('Properties')}
              icon={Columns3}
              {...panel(
                'properties',
                <>
                  {isGuided && editing.view.type === 'cards' ? <ImageSetting {...editing} /> : null}
                  <PropertiesPanel {...editing} request={{ source, view: index, this: subject }} />
                </>,
              )}
            />
            <button
              type="button"
              className="base-button is-new"
              title={t('New note in this view')}
              onClick={() => editing.actions.newNote()}
            >
              <Plus size={15} aria-hidden />
              <span className="base-button-text">{t('New')}</span>
            </button>
          </>
        )}
        {props.children}
      </div>
      {isSearching ? (
        <input
          className="base-field base-search"
          type="search"
          // biome-ignore lint/a11y/noAutofocus: the user has just opened it
          autoFocus
          aria-label={t('Search this view')}
          placeholder={t('Search this view')}
          maxLength={searchLengthMax}
          value={search}
          onChange={({ target }) => onSearch(target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Escape') return
            event.stopPropagation()
            endSearch()
          }}
        />
      ) : null}
    </div>
  )
}
