import { isTouch } from '../ui/touch.ts'
import { visiblePanes } from '../workspace/layout-store.ts'
import type { Services } from '../workspace/services.ts'
import { activePage } from '../workspace/tabs.ts'

/** A window that starts with a note has the cursor in it. Not on a touch screen, where the keyboard would cover the note. */
export function resumeWriting({ workspace, layout }: Services): void {
  const isNoteShown =
    activePage(workspace.get()).kind === 'note' && visiblePanes(layout.get()).includes('main')
  if (isNoteShown && !isTouch()) workspace.focus()
}
