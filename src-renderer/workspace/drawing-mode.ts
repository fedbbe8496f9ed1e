/** Whether a pane shows its note as a drawing or as Markdown. */

import type { Text } from '@codemirror/state'
import { useCallback, useSyncExternalStore } from 'react'
import { isDrawing } from '../../src-shared/drawings/layout.ts'
import { frontMatterLengthMax } from '../../src-shared/markdown/front-matter.ts'
import type { PaintDrawing } from '../editor/preview/drawings.ts'
import type { NoteSession } from '../session/session.ts'
import { createService } from '../ui/service.ts'
import { createStore } from '../ui/store.ts'

/** `text`: the note is no drawing. */
export type DrawingMode = 'text' | 'drawing' | 'markdown'

const asMarkdown = new WeakSet<NoteSession>()
const switches = createStore(0)
const known = new WeakMap<Text, boolean>()

function holdsDrawing(doc: Text): boolean {
  if (doc.line(1).length > 16 || !doc.line(1).text.includes('---')) return false
  const holds = known.get(doc) ?? isDrawing(doc.sliceString(0, 2 * frontMatterLengthMax))
  known.set(doc, holds)
  return holds
}

export function drawingModeOf(session: NoteSession | null): DrawingMode {
  if (
    session === null ||
    session.summary.get()?.dataKind !== undefined ||
    !holdsDrawing(session.state.doc)
  )
    return 'text'
  return asMarkdown.has(session) ? 'markdown' : 'drawing'
}

export function toggleDrawing(session: NoteSession): void {
  if (!asMarkdown.delete(session)) asMarkdown.add(session)
  switches.set(switches.get() + 1)
}

export function useDrawingMode(session: NoteSession | null): DrawingMode {
  const subscribe = useCallback(
    (listener: () => void) => {
      const onEdit = (): void => {
        // Whoever types the property stays in the text.
        if (session?.isAttached && holdsDrawing(session.state.doc)) asMarkdown.add(session)
        listener()
      }
      const stops = [
        session?.edits.subscribe(onEdit),
        session?.status.subscribe(listener),
        switches.subscribe(listener),
      ]
      return () => {
        for (const stop of stops) stop?.()
      }
    },
    [session],
  )
  return useSyncExternalStore(subscribe, () => drawingModeOf(session))
}

/** For a component. Code in an editor has `drawingPainter`. */
export const [usePaintDrawing, providePaintDrawing] = createService<PaintDrawing>()
