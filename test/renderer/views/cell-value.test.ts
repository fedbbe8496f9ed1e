import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import {
  type CellPorts,
  provideCellPorts,
} from '../../../src-renderer/features/views/cells/cell-ports.ts'
import {
  CellValue,
  chipsMax,
  shownLengthMax,
} from '../../../src-renderer/features/views/cells/cell-value.tsx'
import {
  clampWidth,
  columnWidthMax,
  columnWidthMin,
} from '../../../src-renderer/features/views/layouts/column-widths.ts'
import type { Cell } from '../../../src-shared/ipc/views.ts'

const drawn = (cell: Cell): string =>
  renderToStaticMarkup(
    provideCellPorts({} as CellPorts)(createElement(CellValue, { cell, from: null })),
  )

test('a text stays text, and only a web address or a link becomes a link', () => {
  expect(drawn('<b>bold</b>')).toContain('&lt;b&gt;bold')
  expect(drawn('javascript:alert(1)')).not.toContain('role="link"')
  expect(drawn('https://example.org')).toContain('role="link"')
})

test('a long list or text is drawn in part', () => {
  expect(drawn(Array(chipsMax).fill(1))).not.toContain('more')
  expect(drawn(Array(chipsMax + 1).fill(1))).toContain('1 more')
  const text = 'z'.repeat(shownLengthMax)
  expect(drawn(text)).toContain(text)
  expect(drawn(`${text}z`)).toBe(drawn(text))
})

test('a column’s width stays within its limits', () => {
  expect([columnWidthMin - 1, columnWidthMax + 1].map(clampWidth)).toEqual([
    columnWidthMin,
    columnWidthMax,
  ])
})
