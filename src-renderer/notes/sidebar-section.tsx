import { ChevronRight, ChevronsDownUp, Plus } from 'lucide-react'
import { Children, type ReactNode } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { classes, IconButton } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { createStoredList } from '../ui/stored.ts'
import { type DropTarget, moveByKey, useDrop } from './sidebar-row.tsx'

interface SidebarSectionProps {
  /** Stored, so it never changes. */
  readonly id: 'pins' | 'searches' | 'notebooks' | 'tags'
  readonly label: string
  /** Takes what is dropped on the heading. */
  readonly target?: DropTarget
  readonly add?: { readonly label: string; run(): void }
  /** Present while some row is expanded. */
  readonly onCollapseAll?: (() => void) | undefined
  /** Shown if there are no rows. */
  readonly emptyText?: string | null
  /** The rows. */
  readonly children: ReactNode
}

const collapsedSections = createStoredList(
  'quire.collapsed-sections',
  (value) => typeof value === 'string',
)

/** Rows under a heading that collapses them. The heading stays in sight while they scroll by. */
export function SidebarSection(props: SidebarSectionProps) {
  const { id, label, add, emptyText = null, children } = props
  const collapsed = useStore(collapsedSections)
  const { isOver, ...dropping } = useDrop(props.target)
  const isOpen = !collapsed.includes(id)
  const setOpen = (to: boolean): void =>
    collapsedSections.set([...collapsed.filter((each) => each !== id), ...(to ? [] : [id])])
  const toggle = (): void => setOpen(!isOpen)
  const rows = Children.count(children)
  return (
    <div className="nav-section">
      <div className={classes('nav-heading', isOver && 'is-over')} {...dropping}>
        <h2>
          <button
            type="button"
            className="nav-fold"
            data-depth={-1}
            aria-expanded={isOpen}
            onClick={toggle}
            onKeyDown={(event) => moveByKey(event, { isOpen, toggle })}
          >
            {label}
            <ChevronRight size={13} aria-hidden />
          </button>
        </h2>
        {isOpen && props.onCollapseAll ? (
          <IconButton label={t('Collapse all')} onClick={props.onCollapseAll}>
            <ChevronsDownUp size={14} aria-hidden />
          </IconButton>
        ) : null}
        {add === undefined ? null : (
          <IconButton
            label={add.label}
            onClick={() => {
              setOpen(true)
              add.run()
            }}
          >
            <Plus size={14} aria-hidden />
          </IconButton>
        )}
      </div>
      {isOpen && rows > 0 ? <ul className="nav-rows">{children}</ul> : null}
      {isOpen && rows === 0 ? <p className="nav-empty">{emptyText}</p> : null}
    </div>
  )
}
