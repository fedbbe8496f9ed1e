import { whenOpened } from '../session/when-opened.ts'
import type { Workspace } from '../workspace/workspace.ts'

/** A hidden window gets no frames, and a long note opens slowly. In ms. */
export const firstScreenMsMax = 500

/** Resolves after the frame that shows the note with which the window starts, or after the next frame if there is none. */
export function firstScreenDrawn({ editors }: Pick<Workspace, 'editors'>): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, firstScreenMsMax)
    void whenOpened(editors.session.get()).then(() =>
      requestAnimationFrame(() => setTimeout(resolve)),
    )
  })
}
