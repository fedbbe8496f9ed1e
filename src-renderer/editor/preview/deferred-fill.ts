/**
 * CodeMirror draws the next screenful in one frame, well before it scrolls in. Filling all its blocks in that frame too makes
 * scrolling stutter, so those below the screen are filled in the following frames, one at a time. There a change of height moves
 * nothing that the user sees.
 */
import type { EditorView } from '@codemirror/view'

type Queue = Map<HTMLElement, () => void>

const queues = new WeakMap<EditorView, Queue>()

/** Calls `fill` before the box is seen: in the next frame, unless it is below the screen. */
export function fillInTime(view: EditorView, box: HTMLElement, fill: () => void): void {
  const queue: Queue = queues.get(view) ?? new Map()
  queues.set(view, queue.set(box, fill))
  fillDue(view, queue, 0)
}

function fillDue(view: EditorView, queue: Queue, belowMax: number): void {
  view.requestMeasure({
    key: queue,
    read: () => {
      const bottom = neededBottom(view)
      let below = 0
      return [...queue].filter(
        ([box]) => box.getBoundingClientRect().top <= bottom || ++below <= belowMax,
      )
    },
    write: (due) => {
      for (const [box, fill] of due) {
        queue.delete(box)
        if (box.isConnected) fill()
      }
      if (queue.size > 0) requestAnimationFrame(() => fillDue(view, queue, 1))
    },
  })
}

/** The editor may be about to scroll to the cursor, so what lies above that needs its height too. */
function neededBottom(view: EditorView): number {
  const { bottom } = view.scrollDOM.getBoundingClientRect()
  const { head } = view.state.selection.main
  if (head > view.viewport.to) return bottom
  return Math.max(bottom, view.documentTop + view.lineBlockAt(head).bottom)
}
