/** What keys, clicks and the clipboard do in a table. */

import { type KeyboardEvent, type MouseEvent, useEffect, useRef } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { copyText } from '../../../bridge/clipboard.ts'
import { useNotices } from '../../../ui/announce.ts'
import { isTypedWithAltGr } from '../../../ui/keys.ts'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { whereFor } from '../../../workspace/open-options.ts'
import { type Block, blockIn, clipboardText, isSingle } from '../cells/cell-block.ts'
import { copiedText } from '../cells/cell-draft.ts'
import { useCellPorts } from '../cells/cell-ports.ts'
import { rowKey } from '../cells/cell-text.ts'
import { cellKey, type Write } from '../cells/cell-writes.ts'
import { type CellEditing, unsavedIn } from '../cells/use-cell-editing.tsx'
import { showColumnMenu, showSummaryMenu } from './column-menu.ts'
import { groupItems } from './group-line.tsx'
import type { LayoutProps } from './layout-props.ts'
import { isMenuKey, linkItems, openingItems, showSections } from './row-menu.ts'
import { pasteTargets } from './table-paste.ts'
import type { Grid } from './use-grid.ts'
import { useNoteItems } from './use-note-items.tsx'

function isTyping(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, nativeEvent } = event
  const isCharacter = [...key].length === 1 || key === 'Dead' || key === 'Process'
  return isCharacter && (!(ctrlKey || metaKey) || isTypedWithAltGr(nativeEvent))
}

export function useTableInput(
  grid: Grid,
  { view, result, actions, writes }: LayoutProps,
  editing: CellEditing,
) {
  const ports = useCellPorts()
  const notices = useNotices()
  const noteItems = useNoteItems(view)
  const { cursor, line, row } = grid
  const column = result.columns[cursor.column]
  const stored = row?.cells[cursor.column] ?? null
  const waiting = row && column && unsavedIn(editing.unsaved, row, column)
  const shown = waiting === undefined ? stored : waiting.shown
  const editable = row && column ? editing.editable(row, column, stored) : null

  const textToCopy = (): string => clipboardText(copiedText(shown))
  const paste = (block: Block): void => {
    if (editable === null && isSingle(block)) return notices.notify(t('This cell can’t be edited.'))
    const targets = pasteTargets(block, grid, result.columns, editing.editable)
    if (!targets.ok) return notices.notify(targets.error)
    grid.markEdited()
    const edits: Write[] = []
    const { length: count } = targets.value.filter(
      ([cell, text]) => !cell.replace(text, (each) => edits.push(each)),
    )
    void writes.write(...edits).then(() => {
      if (count === 0 || edits.length + count === 1) return
      notices.notify(
        t(
          '{count, plural, one {# cell wasn’t saved, and is} other {# cells weren’t saved, and are}} marked in red.',
          { count },
        ),
      )
    })
  }
  const clear = (): void => {
    grid.markEdited()
    editable?.replace('')
  }
  const edit = (isReplacing = false): void => {
    const within = grid.element.current
    if (editable === null || within === null) return
    grid.markEdited()
    if (editable.isCheckbox) return editable.toggle()
    grid.reveal()
    // A change of the view spec may still move the cell.
    const anchor = (): Element | null => {
      const { grid, result } = latest.current
      const isShown = result.columns[grid.cursor.column]?.id === column?.id
      return isShown ? within.querySelector('.table-cell.is-cursor') : null
    }
    const onLeave = (step: number | null): void => {
      if (step === null) return
      within.focus({ preventScroll: true })
      const { grid, result } = latest.current
      const next = grid.cursor.line * result.columns.length + grid.cursor.column + step
      const position = {
        line: Math.floor(next / result.columns.length),
        column: next % result.columns.length,
      }
      grid.moveTo(grid.lines[position.line]?.kind === 'rows' ? position : grid.cursor)
    }
    editable.edit(
      { within, anchor, onLeave, paste: (block) => latest.current.paste(block) },
      isReplacing,
    )
  }
  const showMenu = (point?: MouseEvent): void => {
    const near = grid.cellAt(cursor)
    if (near === null || line === undefined) return
    if (line.kind === 'group') return showSections(near, [groupItems(grid, result, actions)], point)
    if (line.kind !== 'rows') {
      const show = line.kind === 'head' ? showColumnMenu : showSummaryMenu
      if (actions !== null) show({ near, result, at: cursor.column, actions })
      return
    }
    if (row === undefined) return
    const copy = () => void copyText(textToCopy()).catch(() => undefined)
    const cellItems: MenuItem[] = [
      { label: t('Edit'), isDisabled: editable === null, run: () => edit() },
      { label: t('Copy'), run: copy },
      { label: t('Clear'), isDisabled: editable === null, run: clear },
    ]
    const sections = [cellItems, openingItems(ports, row), linkItems(near, row), noteItems(row)]
    showSections(near, sections, point)
  }
  /** Returns whether the key was used. */
  const runKey = (event: KeyboardEvent): boolean => {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event
    if (grid.handleKey(event)) return true
    if (isMenuKey(event) || (row === undefined && (key === 'Enter' || key === ' '))) showMenu()
    else if (row === undefined) return false
    else if (key === 'Enter') {
      const link = grid.cellAt(cursor)?.querySelector<HTMLElement>('[data-action]')
      if (ctrlKey || metaKey || shiftKey) ports.open(row.target, whereFor(event))
      else if (editable !== null && !altKey) edit()
      else if (link) link.click()
      else ports.open(row.target, 'here')
    } else if (key === 'F2' || key === ' ') edit()
    else if (key === 'Escape') return writes.discard(cellKey(rowKey(row), column?.property ?? ''))
    else if ((key === 'Delete' || key === 'Backspace') && !event.repeat) clear()
    else return false
    return true
  }

  const transfer = (event: ClipboardEvent): void => {
    if (row === undefined) return
    if (event.type === 'paste') {
      const block = blockIn(event.clipboardData, editable?.takesLines ?? true)
      if (block !== null) paste(block)
      return
    }
    event.clipboardData?.setData('text/plain', textToCopy())
    if (event.type === 'cut') paste([['']])
  }
  const latest = useRef({ grid, result, transfer, paste })
  latest.current = { grid, result, transfer, paste }
  useEffect(() => {
    // The browser sends these events to where the selection is, which may be the text around the view.
    const listener = (event: ClipboardEvent): void => {
      if (document.activeElement !== latest.current.grid.element.current) return
      event.preventDefault()
      event.stopPropagation()
      latest.current.transfer(event)
    }
    const listening = new AbortController()
    for (const type of ['copy', 'cut', 'paste'] as const)
      addEventListener(type, listener, { capture: true, signal: listening.signal })
    return () => listening.abort()
  }, [])

  const isOnCursor = (event: MouseEvent): boolean => {
    const position = grid.positionOf(event)
    return position?.line === cursor.line && position.column === cursor.column
  }
  return {
    onKeyDown: (event: KeyboardEvent): void => {
      if (runKey(event)) event.preventDefault()
      else if (isTyping(event) && editable?.isCheckbox === false) edit(true)
      else return
      event.stopPropagation()
    },
    onClick: (event: MouseEvent): void => {
      if (!isOnCursor(event) || line?.kind === 'group') return
      if (line?.kind !== 'rows') showMenu()
      // A click beside a checkbox only puts the cursor there.
      else if (!editable?.isCheckbox || (event.target as Element).closest('.cell-checkbox')) edit()
    },
    onContextMenu: (event: MouseEvent): void => {
      event.preventDefault()
      if (isOnCursor(event)) showMenu(event)
    },
  }
}
