import { ChevronRight, type LucideIcon } from 'lucide-react'
import { type DragEvent, type KeyboardEvent, memo, useEffect, useRef, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { classes } from '../ui/button.tsx'
import { matches } from '../ui/keys.ts'
import { formatNumber } from '../ui/number-format.ts'

export interface DropTarget {
  /** While dragging, only the types of the data can be read. */
  accepts(data: DataTransfer): boolean
  drop(data: DataTransfer): void
}

export interface SidebarRowProps {
  readonly label: string
  /** Shown instead of the label: the last segment of a path. */
  readonly name?: string
  readonly depth?: number
  readonly icon: LucideIcon
  readonly number?: number
  readonly isCurrent?: boolean
  /** Present if the row has rows nested in it. */
  readonly branch?: { readonly isOpen: boolean; toggle(): void } | undefined
  readonly onShow: () => void
  readonly onMenu?: (x: number, y: number) => void
  readonly onRename?: (() => void) | undefined
  readonly onDrag?: ((data: DataTransfer) => void) | undefined
  readonly target?: DropTarget
}

/** Deeper rows are not indented further. */
const indentMax = 5

/** A row of the sidebar. Up and Down go from row to row; Left and Right collapse and expand; F2 renames. */
export function SidebarRow(props: SidebarRowProps) {
  const { label, name, depth = 0, icon, number = 0, branch, onShow, onMenu, onDrag } = props
  const { isOver, ...dropping } = useDrop(props.target)
  const item = useRef<HTMLLIElement>(null)
  useEffect(() => {
    const row = item.current
    if (!props.isCurrent || row === null) return
    row.scrollIntoView({ block: 'nearest' })
    // A renamed row is a new element. It takes the focus from the neighbor that `keepFocus` has chosen by then.
    queueMicrotask(() => {
      if (row.closest('.nav-rows')?.contains(document.activeElement))
        row.querySelector('button')?.focus()
    })
  }, [props.isCurrent])
  return (
    <li ref={item}>
      <button
        type="button"
        className={classes('nav-item', `depth-${Math.min(depth, indentMax)}`, isOver && 'is-over')}
        title={label}
        data-depth={depth}
        aria-current={props.isCurrent ? 'page' : undefined}
        aria-expanded={branch?.isOpen}
        draggable={onDrag !== undefined}
        onDragStart={({ dataTransfer }) => onDrag?.(dataTransfer)}
        onClick={({ target }) =>
          (target as Element).closest('.nav-item-toggle') === null ? onShow() : branch?.toggle()
        }
        onKeyDown={(event) => {
          if (props.onRename === undefined || !matches('F2', event.nativeEvent))
            return moveByKey(event, branch)
          event.preventDefault()
          props.onRename()
        }}
        onContextMenu={(event) => {
          event.preventDefault()
          const { left, bottom } = event.currentTarget.getBoundingClientRect()
          // A menu opened by keyboard has no pointer position.
          event.clientX === 0 ? onMenu?.(left, bottom) : onMenu?.(event.clientX, event.clientY)
        }}
        {...dropping}
      >
        <RowLabel icon={icon} label={name ?? label} number={number} isOpen={branch?.isOpen} />
      </button>
    </li>
  )
}

export function useDrop(target: DropTarget | undefined) {
  const [isOver, setOver] = useState(false)
  const over = (event: DragEvent): void => {
    if (target?.accepts(event.dataTransfer) !== true) return
    event.preventDefault()
    event.dataTransfer.dropEffect = 'move'
    setOver(true)
  }
  return {
    isOver,
    onDragEnter: over,
    onDragOver: over,
    onDragLeave: (): void => setOver(false),
    onDrop: (event: DragEvent): void => {
      setOver(false)
      if (target?.accepts(event.dataTransfer) !== true) return
      event.preventDefault()
      target.drop(event.dataTransfer)
    },
  }
}

export function moveByKey(
  event: KeyboardEvent<HTMLElement>,
  branch: SidebarRowProps['branch'],
): void {
  const { key, currentTarget: row } = event
  if (event.altKey || event.ctrlKey || event.metaKey || !/^(?:Arrow|Home|End)/.test(key)) return
  event.preventDefault()
  if (key === (branch?.isOpen ? 'ArrowLeft' : 'ArrowRight') && branch) {
    branch.toggle()
    return
  }
  const rows = [
    ...(row.closest('nav')?.querySelectorAll<HTMLElement>('.nav-item, .nav-fold') ?? []),
  ]
  const at = rows.indexOf(row)
  const isParent = (other: HTMLElement) => Number(other.dataset.depth) < Number(row.dataset.depth)
  const next = {
    ArrowDown: rows[at + 1],
    ArrowUp: rows[at - 1],
    ArrowRight: branch && rows[at + 1],
    ArrowLeft: rows.slice(0, at).findLast(isParent),
    Home: rows[0],
    End: rows.at(-1),
  }[key]
  next?.focus()
}

interface RowLabelProps {
  readonly icon: LucideIcon
  readonly label: string
  readonly number: number
  readonly isOpen: boolean | undefined
}

/** Memoized, because the notes change with every keystroke but the counts rarely do. */
const RowLabel = memo(function RowLabel(props: RowLabelProps) {
  const { icon: Icon, label, number, isOpen } = props
  return (
    <>
      {isOpen === undefined ? null : (
        <span className="nav-item-toggle" title={isOpen ? t('Collapse') : t('Expand')} aria-hidden>
          <ChevronRight size={13} />
        </span>
      )}
      <Icon size={15} aria-hidden />
      <span className="nav-item-name truncated">{label}</span>
      <span className="nav-item-count">{number === 0 ? '' : formatNumber(number)}</span>
    </>
  )
})
