import type { KeyboardEvent, SyntheticEvent } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useNotices } from '../../../ui/announce.ts'
import { classes } from '../../../ui/button.tsx'
import { matches } from '../../../ui/keys.ts'
import { provideCellPorts, useNewCellPorts } from '../cells/cell-ports.ts'
import { useCellWrites } from '../cells/use-cell-writes.ts'
import type { View } from '../use-view.ts'
import { Board } from './board.tsx'
import { Calendar } from './calendar.tsx'
import { Cards, List } from './item-grid.tsx'
import { Table } from './table.tsx'
import type { ViewActions } from './view-actions.ts'
import './view-body.css'

export interface ViewBodyProps {
  readonly view: View
  /** In a note, it grows with its rows up to a maximum. Otherwise it fills its parent, a flex column. */
  readonly isEmbedded: boolean
  readonly isInert?: boolean | undefined
  /** Null: the view spec cannot be changed. Cells still edit their notes. */
  readonly actions: ViewActions | null
}

const layouts = { table: Table, cards: Cards, list: List, board: Board, calendar: Calendar }

function isInField({ target }: SyntheticEvent): boolean {
  return (target as Element).matches('input, textarea')
}

/** A view's rows in its layout, or its empty state; nothing while it loads or has failed. */
export function ViewBody({ view, isEmbedded, isInert, actions }: ViewBodyProps) {
  const notices = useNotices()
  const ports = useNewCellPorts()
  const writes = useCellWrites(view)
  const { drawn: result, request } = view
  if (result === null || result.failure !== null) return null

  /** What a layout has no use for must not edit, rename or delete the note around it either. */
  const keepKey = (event: KeyboardEvent): void => {
    if (isInField(event) || event.defaultPrevented) return
    const { key, nativeEvent, repeat } = event
    const isUndo = matches('CmdOrCtrl+Z', nativeEvent)
    if (isUndo && !repeat && !actions?.undo()) void notices.undo()
    const isRedo = ['Y', 'Shift+Z'].some((each) => matches(`CmdOrCtrl+${each}`, nativeEvent))
    if (isRedo && !repeat) void writes.redo()
    const isEditing = ['A', ...(result.layout === 'table' ? [] : ['V', 'X'])].some((each) =>
      matches(`CmdOrCtrl+${each}`, nativeEvent),
    )
    if (isUndo || isRedo || isEditing || /^(?:Backspace|Delete|F2)$/.test(key))
      event.preventDefault()
  }
  const isUngrouped = result.layout === 'board' && result.groupBy === null
  const shown = isUngrouped ? { ...result, layout: 'cards' as const } : result
  const Layout = layouts[shown.layout]
  const isEmpty = result.total === 0
  return provideCellPorts(ports)(
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the layout
    <div
      className={classes('rows', isEmbedded && 'is-embedded', isEmpty && 'is-empty')}
      inert={isInert}
      onKeyDown={keepKey}
    >
      {isUngrouped ? (
        <p className="rows-hint">{t('Group this view to show it as a board.')}</p>
      ) : null}
      {isEmpty && (Layout === Cards || Layout === List) ? null : (
        <Layout key={result.index} view={view} actions={actions} writes={writes} result={shown} />
      )}
      {isEmpty ? (
        <p className="rows-empty">
          {request?.search
            ? t('No notes match your search.')
            : request?.language === 'tasks'
              ? t('No tasks match this query.')
              : t('No notes match this view.')}
        </p>
      ) : null}
    </div>,
  )
}
