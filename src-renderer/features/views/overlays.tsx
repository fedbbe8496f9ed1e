/**
 * Editors and dialogs that hold typed text are rendered at window level, so that they survive when their view is redrawn or removed.
 */
import type { ReactNode } from 'react'
import { createStore, useStore } from '../../ui/store.ts'

/** The editor of the cell that is being edited. */
export const openEditor = createStore<ReactNode>(null)
/** The dialog with the YAML of a `.base` file. */
export const openSource = createStore<ReactNode>(null)
/** The dialog that a row's menu has opened. */
export const openRowDialog = createStore<ReactNode>(null)

export function Overlays() {
  return (
    <>
      {useStore(openEditor)}
      {useStore(openSource)}
      {useStore(openRowDialog)}
    </>
  )
}
