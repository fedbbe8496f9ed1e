import type { CollectionsState } from '../../src-shared/ipc/collections.ts'
import { createStore } from '../ui/store.ts'

/** Null outside the desktop app. */
export const collectionsState = createStore<CollectionsState | null>(null)

/** The name of this window's collection. Null: it is the only one, so nothing shows its name. */
export function collectionName(state: CollectionsState | null): string | null {
  return state !== null && state.all.length > 1 ? state.current.name : null
}
