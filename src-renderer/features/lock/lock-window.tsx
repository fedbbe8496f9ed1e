/** The page of the desktop app's lock window. It has no device. */
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import type { DesktopLockWindow, LockView } from '../../../src-shared/ipc/desktop.ts'
import { LockScreen } from './lock-screen.tsx'

export async function showLockWindow(shell: DesktopLockWindow, page: HTMLElement): Promise<void> {
  const root = createRoot(page)
  const unlock = (secret: string) => shell.unlock(secret).catch(errorText)
  const show = (view: LockView): void =>
    flushSync(() => root.render(<LockScreen view={view} unlock={unlock} />))
  shell.subscribe(show)
  show(await shell.get())
  void shell.ready()
}
