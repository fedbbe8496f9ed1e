import type { Services } from '../workspace/services.ts'
import { activePage } from '../workspace/tabs.ts'

/** A hidden window gets no focus events, and under Wayland no frames, so a timer checks. */
const checkMs = 10

/** Resolves when a tentative note that the window starts with has the cursor. */
export async function takesKeys(services: Services): Promise<void> {
  while (isPreparing(services)) await new Promise((resolve) => setTimeout(resolve, checkMs))
}

function isPreparing({ workspace, store }: Services): boolean {
  const { kind } = activePage(workspace.get())
  const { phase, first } = store.get()
  // A tentative note opens if the list turns out to be empty.
  if (kind === 'empty') return phase === 'loading' && first.length === 0
  return (
    kind === 'tentative' && document.activeElement !== workspace.editors.editor.get()?.contentDOM
  )
}
