import type { Extension } from '@codemirror/state'
import { type EditorView, type PluginValue, ViewPlugin } from '@codemirror/view'

/** A view plugin with a signal for its listeners and its deferred work. The signal aborts when the view is destroyed. */
export function scopedPlugin(
  start: (view: EditorView, signal: AbortSignal) => Pick<PluginValue, 'update'>,
): Extension {
  return ViewPlugin.define((view) => {
    const lifetime = new AbortController()
    return { ...start(view, lifetime.signal), destroy: () => lifetime.abort() }
  })
}
