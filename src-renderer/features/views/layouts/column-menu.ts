import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ValueType, ViewColumn, ViewResult } from '../../../../src-shared/ipc/views.ts'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { clampWidth } from './column-widths.ts'
import { showSections } from './row-menu.ts'
import type { ViewActions } from './view-actions.ts'

/** In CSS pixels. */
const widthStep = 40

const summaryLabels: ReadonlyMap<string, string> = new Map([
  ['Sum', t('Sum')],
  ['Average', t('Average')],
  ['Median', t('Median')],
  ['Min', t('Minimum')],
  ['Max', t('Maximum')],
  ['Range', t('Range')],
  ['Stddev', t('Standard deviation')],
  ['Earliest', t('Earliest')],
  ['Latest', t('Latest')],
  ['Checked', t('Checked')],
  ['Unchecked', t('Unchecked')],
  ['Filled', t('Filled')],
  ['Empty', t('Empty')],
  ['Unique', t('Unique')],
])

const ofDates = ['Earliest', 'Latest', 'Range']
const summariesOf: Readonly<Record<ValueType, readonly string[]>> = {
  number: ['Sum', 'Average', 'Median', 'Min', 'Max', 'Range', 'Stddev'],
  date: ofDates,
  datetime: ofDates,
  checkbox: ['Checked', 'Unchecked'],
  text: [],
  list: [],
}

/** A view spec's own summary keeps its name. */
export function summaryLabel(name: string): string {
  return summaryLabels.get(name) ?? name
}

export interface ColumnMenu {
  readonly near: Element
  readonly result: ViewResult
  /** The column's position. */
  readonly at: number
  readonly actions: ViewActions
}

export function showSummaryMenu({ near, result, at, actions }: ColumnMenu): void {
  const { id, type } = result.columns[at] as ViewColumn
  const current = result.summaries[at]?.name ?? null
  const item = (name: string | null): MenuItem => ({
    label: name === null ? t('None') : summaryLabel(name),
    isChecked: name === current,
    run: () => actions.summarize(id, name),
  })
  const general = ['Filled', 'Empty', 'Unique']
  const offered = [null, ...summariesOf[type], ...general]
  const other = [...new Set([...result.summaryNames, current])].filter(
    (name) => !offered.includes(name),
  )
  showSections(
    near,
    [[null], summariesOf[type], general, other].map((names) => names.map(item)),
  )
}

export function showColumnMenu(menu: ColumnMenu): void {
  const { near, result, at, actions } = menu
  const { id } = result.columns[at] as ViewColumn
  const sorted = result.sort.find((each) => each.id === id)
  const isGrouped = result.groupBy?.id === id
  const { width } = near.getBoundingClientRect()
  const sortItem = (label: string, isDescending: boolean): MenuItem => {
    const isOn = sorted?.isDescending === isDescending
    const direction = isDescending ? 'DESC' : 'ASC'
    return { label, isOn, run: () => actions.sortBy(id, isOn ? null : direction) }
  }
  const moveItem = (label: string, to: number): MenuItem => ({
    label,
    isDisabled: result.columns[to] === undefined,
    run: () => actions.moveColumn(id, to),
  })
  const widthItem = (label: string, step: number): MenuItem => ({
    label,
    run: () => actions.resizeColumn(id, clampWidth(width + step)),
  })
  showSections(near, [
    [sortItem(t('Sort ascending'), false), sortItem(t('Sort descending'), true)],
    [
      {
        label: t('Group by this column'),
        isOn: isGrouped,
        run: () => actions.groupBy(isGrouped ? null : id),
      },
      { label: t('Summarize…'), run: () => showSummaryMenu(menu) },
    ],
    [
      moveItem(t('Move left'), at - 1),
      moveItem(t('Move right'), at + 1),
      widthItem(t('Make wider'), widthStep),
      widthItem(t('Make narrower'), -widthStep),
    ],
    [
      {
        label: t('Hide column'),
        isDisabled: result.columns.length === 1,
        run: () => actions.hideColumn(id),
      },
    ],
  ])
}
