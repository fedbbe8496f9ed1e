import type { ContextItem } from '../../src-shared/ipc/desktop.ts'

const offers = new WeakMap<Event, readonly ContextItem[]>()

/** Call in a `contextmenu` listener, to add items to the desktop app's menu. The innermost element's offer counts. */
export function offerItems(event: Event, items: readonly ContextItem[]): void {
  if (!offers.has(event)) offers.set(event, items)
}

export function itemsOffered(event: Event): readonly ContextItem[] {
  return offers.get(event) ?? []
}
