/** The frame around the cursor's cell, the buttons at the edges of its table, and the table's menu. They float above the text. */

import { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { currentShortcutLabel } from '../../ui/changed-shortcuts.ts'
import { isApple } from '../../ui/keys.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import { isTouch } from '../../ui/touch.ts'
import { editorButton, element } from '../preview/widgets.ts'
import { scopedPlugin } from '../scoped-plugin.ts'
import { cellElement } from './cell-geometry.ts'
import { activeCell } from './find-table.ts'
import { type TableCommand, tableCommand, tableCommands } from './table-commands.ts'
import { addColumn, addRowBelow } from './table-edits.ts'
import { pointAtCell } from './table-pointer.ts'
import { tableShortcut } from './table-shortcuts.ts'

type Point = { readonly x: number; readonly y: number }

function openMenu(view: EditorView, at: Point, ...groups: TableCommand['group'][]): void {
  const listed = tableCommands.filter(({ group }) => groups.length === 0 || groups.includes(group))
  const items = listed.map((command, index) => ({
    label: command.label,
    keys: currentShortcutLabel(tableShortcut(command, isApple())),
    startsGroup: index > 0 && listed[index - 1]?.group !== command.group,
    run: () => {
      view.focus()
      command.run(view)
    },
  }))
  // The frame stays, to show which cell the menu is about.
  const layer = view.scrollDOM.querySelector('.grid-handles')
  layer?.classList.add('has-menu')
  view.contentDOM.addEventListener('focus', () => layer?.classList.remove('has-menu'), {
    once: true,
  })
  showMenu(view.dom, at, items)
}

const appendRow = tableCommand((table) =>
  addRowBelow(table, { row: table.rowCount - 1, column: 0 }),
)
const appendColumn = tableCommand((table) =>
  addColumn('after')(table, { row: 0, column: table.alignments.length - 1 }),
)

type Box = Pick<DOMRect, 'left' | 'top' | 'width' | 'height'>

/** The thickness of a button, in CSS pixels. */
const size = 24

const handles = scopedPlugin((view, signal) => {
  const parts = [
    element('div', 'grid-frame'),
    button('grid-handle is-row', t('Row options'), (at) => openMenu(view, at, 'row', 'table')),
    button('grid-handle is-column', t('Column options'), (at) =>
      openMenu(view, at, 'column', 'alignment', 'sort'),
    ),
    button('grid-add is-row', t('Add row'), () => appendRow(view)),
    button('grid-add is-column', t('Add column'), () => appendColumn(view)),
  ]
  const layer = view.scrollDOM.appendChild(element('div', 'grid-handles', parts))
  layer.hidden = true
  let followsCursor = false
  const reposition = (): void => {
    view.requestMeasure({
      key: layer,
      read: measure,
      write: (boxes) => {
        layer.hidden = boxes === null
        for (const [index, box] of (boxes ?? []).entries()) {
          const { style } = parts[index] as HTMLElement
          style.display = box.width > 0 ? '' : 'none'
          for (const [side, pixels] of Object.entries(box)) style.setProperty(side, `${pixels}px`)
        }
      },
    })
  }

  /** One box for each part. */
  const measure = (): readonly Box[] | null => {
    const active = view.state.readOnly ? null : activeCell(view.state)
    const cellBox = active && cellElement(view, active.table, active.address)
    const grid = cellBox?.closest('.grid')
    const scroller = cellBox?.closest('.grid-scroller')
    if (!cellBox || !grid || !scroller) return null
    const clip = scroller.getBoundingClientRect()
    if (followsCursor) {
      const { left, right } = cellBox.getBoundingClientRect()
      scroller.scrollLeft += left < clip.left ? left - clip.left : Math.max(0, right - clip.right)
      followsCursor = false
    }
    const origin = view.scrollDOM.getBoundingClientRect()
    const x = view.scrollDOM.scrollLeft - origin.left
    const y = view.scrollDOM.scrollTop - origin.top
    const clipBox = (of: Element): Box => {
      const { left, right, top, height } = of.getBoundingClientRect()
      const from = Math.max(left, clip.left)
      return { left: from + x, top: top + y, width: Math.min(right, clip.right) - from, height }
    }
    const cell = clipBox(cellBox)
    const table = clipBox(grid)
    return [
      cell,
      { ...cell, left: table.left - size, width: size },
      { ...cell, top: table.top - size, height: size },
      { ...table, top: clip.bottom + y - size / 4, height: size },
      { ...table, left: table.left + table.width, width: size },
    ]
  }
  view.contentDOM.addEventListener('scroll', reposition, { capture: true, passive: true, signal })
  signal.addEventListener('abort', () => layer.remove())
  return {
    update: ({ transactions, geometryChanged, focusChanged, state }) => {
      if (transactions.length === 0 && !geometryChanged && !focusChanged) return
      if (layer.hidden && activeCell(state) === null) return
      followsCursor ||= transactions.some((each) => each.scrollIntoView)
      reposition()
    },
  }
})

function button(className: string, label: string, run: (at: Point) => void): HTMLElement {
  const handle = editorButton(className, label, () => {
    const { left, top, width, height } = handle.getBoundingClientRect()
    run({ x: left + width / 2 - size / 2, y: top + height / 2 + size / 2 })
  })
  handle.tabIndex = -1
  return handle
}

export const tableHandles = [
  handles,
  EditorView.domEventHandlers({
    // Selected words keep the system's menu, which copies and corrects spelling.
    contextmenu: (event, view) => {
      // So does a long press, which pastes. The handles have the table's menu.
      if (view.state.readOnly || isTouch()) return false
      const isByKey = event.button !== 2 && !event.ctrlKey
      if (!isByKey && (!view.state.selection.main.empty || !pointAtCell(view, event))) return false
      if (activeCell(view.state) === null) return false
      const cursor = isByKey ? view.coordsAtPos(view.state.selection.main.head) : null
      openMenu(view, { x: cursor?.left ?? event.clientX, y: cursor?.bottom ?? event.clientY })
      return true
    },
  }),
]
