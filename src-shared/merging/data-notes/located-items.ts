/** Where the nodes and edges of a canvas stand in its text. */

import { type Item, readCanvas } from '../../canvas/canvas.ts'
import { storedItemsOf } from '../../canvas/stored-values.ts'
import type { Span } from '../../markdown/span.ts'

export type ItemList = 'nodes' | 'edges'

export interface LocatedItem extends Span {
  readonly list: ItemList
  readonly item: Item
}

/** The keys whose values a person writes. */
export const wordKeys = ['text', 'label', 'url', 'file', 'subpath'] as const

/** Whether the key's value merges like a note's text. */
export function isProse(key: string): boolean {
  return key === 'text' || key === 'label'
}

/** A node and an edge may have the same id. */
export function itemKeyOf(list: ItemList, { id }: Item): string {
  return `${list} ${id}`
}

/** By `itemKeyOf`, nodes first. Empty if the text is no canvas. */
export function locateItems(text: string): ReadonlyMap<string, LocatedItem> {
  const located = new Map<string, LocatedItem>()
  const canvas = readCanvas(text)
  if (canvas === null) return located
  for (const list of ['nodes', 'edges'] as const) {
    for (const [at, { from, to }] of storedItemsOf(text, list).entries()) {
      const item = canvas[list][at] as Item
      located.set(itemKeyOf(list, item), { list, item, from, to })
    }
  }
  return located
}

/** The span of an item's conflict, which then does not grow when a neighbor is added. Empty for a missing item. */
export function withinBraces(item: Span | undefined): Span {
  return item === undefined ? { from: 0, to: 0 } : { from: item.from + 1, to: item.to - 1 }
}
