import type { KeyboardEvent } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { showMenu } from '../../../ui/show-menu.tsx'
import type { CellPorts } from '../cells/cell-ports.ts'

const linkItemsMax = 12

export function isMenuKey({ key, shiftKey }: KeyboardEvent): boolean {
  return key === 'ContextMenu' || (key === 'F10' && shiftKey)
}

/** The items of each section follow a line. Without a point, the menu opens below the element. */
export function showSections(
  near: Element,
  sections: readonly (readonly MenuItem[])[],
  point?: { readonly clientX: number; readonly clientY: number },
): void {
  const { left, bottom } = near.getBoundingClientRect()
  const items = sections
    .filter((section) => section.length > 0)
    .flatMap((section, at) =>
      section.map((item, index) => ({ ...item, startsGroup: at > 0 && index === 0 })),
    )
  if (items.length > 0)
    showMenu(near, { x: point?.clientX ?? left, y: point?.clientY ?? bottom }, items)
}

export function openingItems({ open, hasTabs }: CellPorts, { target }: ViewRow): MenuItem[] {
  if (target === null) return []
  const here = { label: t('Open'), run: () => open(target, 'here') }
  if (!hasTabs) return [here]
  return [
    here,
    { label: t('Open in a new tab'), run: () => open(target, 'tab') },
    { label: t('Open to the side'), run: () => open(target, 'beside') },
  ]
}

/** What the mouse can click in a cell or a card, other than the link to its own row. */
export function linkItems(box: Element, row: ViewRow): MenuItem[] {
  const own = t('Open “{name}”', { name: row.name })
  const byLabel = new Map(
    [...box.querySelectorAll<HTMLElement>('[data-action]')].map((each) => [
      each.dataset.action ?? '',
      each,
    ]),
  )
  byLabel.delete(own)
  return [...byLabel]
    .slice(0, linkItemsMax)
    .map(([label, element]) => ({ label, run: () => element.click() }))
}
