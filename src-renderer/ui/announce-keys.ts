import type { Notices } from './announce.ts'
import { matches } from './keys.ts'

const textFields =
  'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable], .cm-editor'

function isInText({ target }: Event): boolean {
  return target instanceof Element && target.closest(textFields) !== null
}

/** A part of the window that has steps of its own, and takes back one of those or one of the stack, whichever is newer. */
function undoesByItself({ target }: Event): boolean {
  return target instanceof Element && !target.matches(textFields) && !!target.closest('[data-undo]')
}

/**
 * Outside a text field, Ctrl/Cmd-Z takes back the latest step of the undo stack. In one it belongs to the text, except while a
 * notice offers an Undo and the step is newer than the typing.
 */
export function listenForUndo(notices: Notices): () => void {
  /** The newest step before the latest typing, and before the latest key of any kind. */
  let beforeTyping = 0
  let beforeKey = 0
  const unsubscribe = notices.subscribe(() => {
    // The shortcut that led to this step did not edit the text.
    if (notices.get()?.action?.undo) beforeKey = beforeTyping
  })
  // A live collection, because a query would search the whole page three times for each key.
  const dialogs = document.getElementsByTagName('dialog')
  const isDialogOpen = (): boolean => [...dialogs].some(({ open }) => open)
  const onTyping = (event: Event): void => {
    if (!isInText(event) || isDialogOpen()) return
    beforeTyping = notices.nextUndo()
    beforeKey = beforeTyping
  }
  const onKey = (event: KeyboardEvent): void => {
    if (isDialogOpen()) return
    if (/^(?:Control|Meta|Shift|Alt)$/.test(event.key)) return
    if (!matches('CmdOrCtrl+Z', event)) {
      if (!event.ctrlKey && !event.metaKey) onTyping(event)
      else if (isInText(event)) beforeKey = notices.nextUndo()
      return
    }
    if (undoesByItself(event)) return
    const isOffered = notices.get()?.action?.undo !== undefined
    if (isInText(event) && !(isOffered && notices.nextUndo() > beforeKey)) return
    event.preventDefault()
    event.stopPropagation()
    // There is no redo, so a held key must not run through the stack.
    if (!event.repeat) void notices.undo()
  }
  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  addEventListener('keydown', onKey, options)
  for (const type of ['beforeinput', 'paste', 'cut']) addEventListener(type, onTyping, options)
  return () => {
    unsubscribe()
    listening.abort()
  }
}
