/** The elements that stand for nodes and edges, and their names. */
import type { Item } from '../../../src-shared/canvas/canvas.ts'
import { kindOf, wordsOf } from '../../../src-shared/canvas/cards.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Part } from './board.ts'

const classNames = { nodes: '.react-flow__node', edges: '.react-flow__edge' } as const
const nameLengthMax = 80

/** The node or edge that has this element. */
export function partAt(target: EventTarget | null): Part | null {
  const inside = target instanceof Element ? target : null
  const node = inside?.closest<HTMLElement>(classNames.nodes)?.dataset.id
  if (node !== undefined) return { of: 'nodes', id: node }
  const edge = inside?.closest<HTMLElement>(`${classNames.edges}, .canvas-edge-label`)?.dataset.id
  return edge === undefined ? null : { of: 'edges', id: edge }
}

/** `near` is any element of the surface. */
export function elementOf(near: Element | null, { of, id }: Part): HTMLElement | null {
  const selector = `${classNames[of]}[data-id="${CSS.escape(id)}"]`
  return near?.closest('.canvas-surface')?.querySelector<HTMLElement>(selector) ?? null
}

export function focusPart(near: Element | null, part: Part): void {
  elementOf(near, part)?.focus({ preventScroll: true })
}

export function cardName(node: Item): string {
  const words = wordsOf(node).trim().slice(0, nameLengthMax)
  return words || (kindOf(node) === 'group' ? t('Unnamed group') : t('Empty card'))
}

/** These have keys, menus and clicks of their own. */
export function isInControl({ target }: { readonly target: EventTarget | null }): boolean {
  const controls = '.editor, textarea, input, quire-view, quire-pdf, [role=menu]'
  return target instanceof Element && target.closest(controls) !== null
}
