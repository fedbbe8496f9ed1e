/** A view on paper and in an HTML file: all of its rows, as plain elements. `features/share/page-views.css` has their look. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { subjectOf } from '../../../src-shared/ipc/link-origin.ts'
import type {
  Cell,
  Summary,
  ViewGroup,
  ViewRequest,
  ViewResult,
  ViewRow,
} from '../../../src-shared/ipc/views.ts'
import { isOpen, statusOf } from '../../../src-shared/tasks/line.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import type { PrintPicture } from '../../editor/media/file-embedder.ts'
import { drawChips } from '../../editor/preview/task-chips.ts'
import { element } from '../../markdown/element.ts'
import { cellHtml } from './cells/cell-html.ts'
import { cellMarkdown, datedText } from './cells/cell-markdown.ts'
import { cellText, isEmpty, isList } from './cells/cell-text.ts'
import { withUsualTitles } from './column-titles.ts'
import { summaryLabel } from './layouts/column-menu.ts'
import { groupName } from './layouts/group-line.tsx'
import { inOrder, laneFor } from './layouts/lane-order.ts'
import { lanesOf } from './layouts/lanes.ts'
import { loadPrintedRows } from './printed-rows.ts'

interface Printing {
  readonly view: ViewResult
  /** The node for a cell, which may fill in later. */
  draw(cell: Cell): Node | string
}

export async function printView(
  bridge: Pick<WindowBridge, 'call'>,
  {
    note,
    ...given
  }: Pick<ViewRequest, 'source' | 'language' | 'view'> & { readonly note: NoteId | null },
  picture: PrintPicture,
): Promise<HTMLElement> {
  const request = { ...given, this: note === null ? undefined : subjectOf(note) }
  const view = withUsualTitles(await loadPrintedRows(bridge, request))
  if (given.language === 'inline') return printValue(view, given.source, picture)
  if (view.failure !== null)
    return element('div', 'page-view is-failure', remark(errorText(view.failure)))
  const { rows } = view
  const pending: Promise<unknown>[] = []
  const printing: Printing = { view, draw: (cell) => drawCell(cell, picture, pending) }
  const sections = view.groupBy === null ? [{ ...view, title: null, rows }] : groupsOf(view, rows)
  const content =
    view.layout === 'table'
      ? [table(printing, sections)]
      : sections.map(({ title, rows }) =>
          element(
            'section',
            '',
            title === null ? [] : element('h4', '', title),
            items(printing, rows),
          ),
        )
  await Promise.allSettled(pending)
  const count = t('{count, plural, one {# result} other {# results}}', {
    count: (view.counts ?? view).total,
  })
  const more = view.total - rows.length
  return element(
    'div',
    'page-view',
    element(
      'div',
      'page-view-name',
      given.language === 'dataview' || given.language === 'tasks'
        ? []
        : [element('b', '', view.views[view.index]?.name ?? ''), ' '],
      view.counts === null ? [] : count,
    ),
    rows.length === 0 ? [] : element('div', `page-view-rows is-${view.layout}`, content),
    more > 0 ? remark(t('{count, number} more', { count: more })) : [],
  )
}

/** An inline query that fails stays code. */
async function printValue(
  view: ViewResult,
  source: string,
  picture: PrintPicture,
): Promise<HTMLElement> {
  const cell = view.rows[0]?.cells[0]
  if (cell === undefined) return element('code', '', `=${source}`)
  const pending: Promise<unknown>[] = []
  const value = cell !== '' && isEmpty(cell) ? '–' : drawCell(cell, picture, pending)
  await Promise.allSettled(pending)
  return element('span', '', value)
}

function remark(text: string): HTMLElement {
  return element('div', 'page-view-name', text)
}

interface Section {
  readonly title: string | null
  readonly rows: readonly ViewRow[]
  readonly summaries: readonly Summary[]
}

/** A board's columns stand in the order that it keeps. */
function boardGroups(view: ViewResult): readonly ViewGroup[] {
  const kept = view.options.groupOrder.map((texts) => laneFor(texts, view.groupBy?.type ?? 'text'))
  return inOrder(lanesOf(view, []), kept).flatMap(({ group }) => view.groups[group ?? -1] ?? [])
}

function groupsOf(view: ViewResult, rows: readonly ViewRow[]): readonly Section[] {
  return (view.layout === 'board' ? boardGroups(view) : view.groups)
    .filter(({ offset }) => offset < rows.length)
    .map(({ value, offset, count, summaries }) => ({
      title: `${groupName(value)} (${count})`,
      rows: rows.slice(offset, offset + count),
      summaries,
    }))
}

function table({ view, draw }: Printing, sections: readonly Section[]): HTMLElement {
  const cell = (tag: 'th' | 'td', at: number, ...content: (Node | string)[]) => {
    const made = element(tag, '', content)
    // Only such a word may be broken to fit the page.
    if (/\S{24}/.test(made.textContent)) made.className = 'is-long'
    if (view.columns[at]?.type === 'number') made.setAttribute('align', 'right')
    return made
  }
  const unset = (at: number) => (view.columns[at]?.type === 'checkbox' ? false : null)
  const summaryRow = (summaries: readonly Summary[]) => {
    const cells = summaries.map((each, at) =>
      each === null
        ? cell('td', at)
        : cell('td', at, element('small', '', summaryLabel(each.name)), ' ', draw(each.value)),
    )
    return summaries.some((each) => each !== null)
      ? [element('tr', 'page-view-summary', cells)]
      : []
  }
  const heading = (title: string) =>
    element('tr', '', Object.assign(element('th', '', title), { colSpan: view.columns.length }))
  const head = element(
    'tr',
    '',
    view.columns.map(({ title }, at) => cell('th', at, title)),
  )
  const bodies = sections.map(({ title, rows, summaries }) =>
    element(
      'tbody',
      '',
      title === null ? [] : heading(title),
      rows.map(({ cells }) =>
        element(
          'tr',
          '',
          cells.map((each, at) => cell('td', at, draw(each ?? unset(at)))),
        ),
      ),
      summaryRow(summaries),
    ),
  )
  const overall = view.groupBy === null ? [] : summaryRow(view.summaries)
  const totals = overall.length === 0 ? [] : element('tbody', '', heading(t('All groups')), overall)
  return element('table', '', element('thead', '', head), bodies, totals)
}

function items({ view, draw }: Printing, rows: readonly ViewRow[]): HTMLElement {
  const { markers, separator, imageFit, imageAspectRatio } = view.options
  const drawFilledCells = ({ cells }: ViewRow) =>
    view.columns.flatMap((column, at) => {
      const cell = cells[at] ?? null
      return isEmpty(cell) ? [] : { column, value: draw(cell) }
    })
  if (rows[0]?.task !== undefined) {
    const tasks = rows.map(({ task, cells: [text = null, note = null] }) => {
      const status = task?.status ?? ' '
      const box = /[ x]/i.test(status) ? draw(status !== ' ') : `[${status}]`
      const dated = datedText(text)
      const words = element('span', '', dated === null ? draw(text) : cellMarkdown(dated))
      if (dated !== null) drawChips(words, dated, isOpen(statusOf(status)), true)
      return element('li', '', box, ' ', words, ' ', element('small', '', cellText(note)))
    })
    return element('ul', 'is-none', tasks)
  }
  if (view.layout === 'list') {
    const lines = rows.map((row) =>
      element(
        'li',
        '',
        drawFilledCells(row).flatMap(({ value }, at) => (at === 0 ? [value] : [separator, value])),
      ),
    )
    return element(markers === 'number' ? 'ol' : 'ul', `is-${markers}`, lines)
  }
  const cover = ({ image }: ViewRow): HTMLElement[] => {
    if (image === null || (typeof image !== 'string' && image.target === null)) return []
    const box = element(
      'div',
      `page-card-cover is-${imageFit}`,
      typeof image === 'string' ? [] : draw(image),
    )
    box.style.aspectRatio = String(1 / imageAspectRatio)
    if (typeof image === 'string') box.style.backgroundColor = image
    return [box]
  }
  const cards = rows.map((row) => {
    const fields = drawFilledCells(row).map(({ column, value }) =>
      column.id === 'file.name'
        ? element('div', '', element('b', '', value))
        : element('div', '', element('small', '', column.title), ' ', value),
    )
    return element('div', 'page-card', cover(row), fields)
  })
  return element('div', 'page-cards', cards)
}

function drawCell(cell: Cell, picture: PrintPicture, pending: Promise<unknown>[]): Node | string {
  const later = (content: Promise<Node | null>): Node => {
    const place = element('span', '', cellText(cell))
    pending.push(content.then((node) => node && place.replaceChildren(node)))
    return place
  }
  if (typeof cell === 'boolean') return cell ? '☑' : '☐'
  if (typeof cell !== 'object' || cell === null) return cellText(cell)
  if (isList(cell)) {
    const parts = cell
      .filter((item) => !isEmpty(item))
      .map((item) => drawCell(item, picture, pending))
    return element(
      'span',
      '',
      parts.flatMap((part, at) => (at === 0 ? [part] : [', ', part])),
    )
  }
  if (cell.kind === 'tag') return `#${cell.name}`
  if (cell.kind === 'date') return element('time', '', cellText(cell))
  if (cell.kind === 'markdown') return element('span', '', cellMarkdown(cell.text))
  if (cell.kind === 'html') return later(cellHtml(cell.html))
  const isPicture = cell.kind === 'image' && cell.target?.kind === 'file'
  return isPicture ? later(picture(cell.target.path)) : cellText(cell)
}
