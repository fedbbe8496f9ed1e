/** The lock screen over a page that has notes. */
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import type { LockView } from '../../../src-shared/ipc/desktop.ts'
import { errorMessageOf, type WindowBridge } from '../../bridge/bridge.ts'
import { LockScreen } from './lock-screen.tsx'

const view: LockView = {
  kind: 'asking',
  collection: null,
  folder: null,
  isRunning: true,
  problem: null,
}

/** The window listens for these, and must not take the secret for a shortcut or a note. */
const keptEvents = ['keydown', 'paste', 'copy', 'dragover', 'drop']

/** A modal dialog, because only that lies above the page's own. Returns a function that removes it, and gives `focused` the focus back. */
export function showCover(bridge: WindowBridge, focused: Element | null): () => void {
  const dialog = document.body.appendChild(document.createElement('dialog'))
  const listening = new AbortController()
  const { signal } = listening
  dialog.className = 'lock-cover'
  dialog.setAttribute('aria-label', 'Quire')
  dialog.setAttribute('closedby', 'none')
  for (const name of keptEvents) dialog.addEventListener(name, (event) => event.stopPropagation())
  const raise = (): void => {
    dialog.close()
    dialog.showModal()
  }
  dialog.addEventListener('close', () => dialog.open || raise(), { signal })
  const onToggle = ({ target }: Event): void => {
    if (target instanceof HTMLDialogElement && target !== dialog && target.open) raise()
  }
  addEventListener('toggle', onToggle, { capture: true, signal })
  const root = createRoot(dialog)
  const unlock = (secret: string) => errorMessageOf(bridge.call('lock/unlock', { secret }))
  flushSync(() => root.render(<LockScreen view={view} unlock={unlock} />))
  dialog.showModal()
  return () => {
    listening.abort()
    root.unmount()
    dialog.close()
    dialog.remove()
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  }
}
