/**
 * The cursor does not blink while it moves. CodeMirror would start a new animation at each key, which costs the browser
 * further frames.
 */
import { ViewPlugin, type ViewUpdate } from '@codemirror/view'

/** The blinking starts when the cursor has rested this long, in ms. */
const restMs = 400

export const steadyCursor = ViewPlugin.define(({ scrollDOM: { classList } }) => {
  let timer: ReturnType<typeof setTimeout> | undefined
  return {
    update: ({ selectionSet }: ViewUpdate): void => {
      if (!selectionSet) return
      classList.toggle('is-cursor-moving', true)
      clearTimeout(timer)
      timer = setTimeout(() => classList.remove('is-cursor-moving'), restMs)
    },
    destroy: () => clearTimeout(timer),
  }
})
