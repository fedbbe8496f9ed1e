import type { ReactNode } from 'react'
import { createStore, useStore } from '../../../ui/store.ts'

/** The editor of the cell that is being edited. The window draws it, so that it stays when its view is drawn anew. */
export const openEditor = createStore<ReactNode>(null)

export function OpenCellEditor(): ReactNode {
  return useStore(openEditor)
}
