import { ChevronRight, Plus } from 'lucide-react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewColumn, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { classes, IconButton } from '../../../ui/button.tsx'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { formatNumber } from '../../../ui/number-format.ts'
import { cellText, isEmpty } from '../cells/cell-text.ts'
import { CellValue } from '../cells/cell-value.tsx'
import type { Grid } from './use-grid.ts'
import type { ViewActions } from './view-actions.ts'

export function groupName(value: Cell): string {
  return isEmpty(value) ? t('No value') : cellText(value)
}

export function GroupValue({ value }: { readonly value: Cell }) {
  if (isEmpty(value)) return <span className="cell-text is-absent">{groupName(value)}</span>
  return <CellValue cell={typeof value === 'boolean' ? cellText(value) : value} from={null} />
}

export function groupItems(
  grid: Grid,
  result: ViewResult,
  actions: ViewActions | null,
): MenuItem[] {
  const { line } = grid
  if (line?.kind !== 'group') return []
  const label = line.isCollapsed ? t('Expand') : t('Collapse')
  const fold = { label, run: () => grid.toggleGroup(line.group) }
  if (actions === null) return [fold]
  return [fold, { label: t('New note'), run: () => actions.newNote(result.groups[line.group]) }]
}

interface GroupCellProps {
  readonly grid: Grid
  readonly at: number
  readonly result: ViewResult
  readonly actions: ViewActions | null
}

/** The one cell in the line of a group's heading. */
export function GroupCell({ grid, at, result, actions }: GroupCellProps) {
  const line = grid.lines[at]
  const group = line?.kind === 'group' ? result.groups[line.group] : undefined
  if (line?.kind !== 'group' || group === undefined) return null
  const { title } = result.groupBy as ViewColumn
  return (
    // biome-ignore lint/a11y: the grid has the focus and the keys
    <div
      id={grid.cellId({ line: at, column: 0 })}
      role="gridcell"
      aria-colspan={result.layout === 'table' ? result.columns.length : undefined}
      aria-expanded={!line.isCollapsed}
      className={classes('rows-group', grid.cursor.line === at && 'is-cursor')}
      onClick={() => grid.toggleGroup(line.group)}
    >
      <ChevronRight className="rows-group-arrow" size={14} aria-hidden />
      {title === '' ? null : <span className="rows-group-title">{title}</span>}
      <GroupValue value={group.value} />
      <span className="rows-count">{formatNumber(group.count)}</span>
      {actions === null ? null : (
        <IconButton
          label={t('New note in “{group}”', { group: groupName(group.value) })}
          tabIndex={-1}
          onClick={(event) => {
            event.stopPropagation()
            actions.newNote(group)
          }}
        >
          <Plus size={14} aria-hidden />
        </IconButton>
      )}
    </div>
  )
}
