/**
 * Scroll anchoring: keeps the visible text still when heights above it change without user input. CodeMirror compensates when it
 * measures, but only for the last transaction, so it must measure before another one arrives in the same frame.
 */
import type { Transaction } from '@codemirror/state'
import { scopedPlugin } from './scoped-plugin.ts'

function isInBackground({ selection, scrollIntoView }: Transaction): boolean {
  return selection === undefined && !scrollIntoView
}

/** Widgets are filled in microtasks that the update has yet to queue. */
function afterWidgets(run: () => void): void {
  queueMicrotask(() => queueMicrotask(run))
}

export const steadyScroll = scopedPlugin((view, signal) => {
  const measure = (): void => {
    // Redrawing at the start of a composition would end it.
    if (signal.aborted || view.compositionStarted) return
    // Reading the layout makes CodeMirror run its pending measurement.
    if (view.scrollDOM.scrollTop > 0) view.lineBlockAtHeight(0)
  }
  return {
    update: ({ heightChanged, transactions }) => {
      if (heightChanged && transactions.length > 0 && transactions.every(isInBackground))
        afterWidgets(measure)
    },
  }
})
