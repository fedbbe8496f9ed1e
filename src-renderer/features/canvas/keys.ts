import { selectionOf } from '../../../src-shared/canvas/edits.ts'
import type { Point } from '../../../src-shared/canvas/geometry.ts'
import { matches } from '../../ui/keys.ts'
import { gridStep } from './board.ts'
import type { OpenCanvas } from './board-context.ts'
import { selectedPart } from './menu.ts'
import { focusPart } from './parts.ts'
import type { Actions } from './use-actions.tsx'

const steps: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -gridStep, y: 0 },
  ArrowRight: { x: gridStep, y: 0 },
  ArrowUp: { x: 0, y: -gridStep },
  ArrowDown: { x: 0, y: gridStep },
}

type Run = () => void

/** What the key does on the surface, if anything. */
export function actionFor(
  event: KeyboardEvent,
  open: OpenCanvas,
  actions: Actions,
): Run | undefined {
  const { board, canWrite } = open
  const target = event.target as Element
  const { nodes } = board.canvas()
  const { selection } = board.state.get()
  const { attached } = board.dataText
  const part = selectedPart(board)
  const visit = (by: number) => (): void => {
    const at = nodes.findIndex(({ id }) => selection.nodes.has(id))
    const next = nodes.at(at < 0 && by < 0 ? -1 : (at + by) % nodes.length)
    if (next !== undefined) focusPart(target, { of: 'nodes', id: next.id })
  }
  const isOnControl = target.closest('a, button, summary, [role=link]') !== null
  const reading: Record<string, Run | undefined> = {
    Enter: part === null || isOnControl ? undefined : () => actions.enter(part),
    Escape: selection.nodes.size + selection.edges.size === 0 ? undefined : actions.deselect,
    PageDown: visit(1),
    PageUp: visit(-1),
    '+': actions.zoomIn,
    '=': actions.zoomIn,
    '-': actions.zoomOut,
    0: actions.showAll,
  }
  const writing: Record<string, Run> = {
    N: actions.addCard,
    L: actions.pickNote,
    G: actions.addGroup,
    C: actions.pickConnection,
    Delete: actions.remove,
    Backspace: actions.remove,
    'CmdOrCtrl+A': () => board.select(selectionOf(nodes.map(({ id }) => id))),
    ...(attached && { 'CmdOrCtrl+S': () => void attached.flush() }),
    'CmdOrCtrl+Z': actions.undo,
    'CmdOrCtrl+Shift+Z': actions.redo,
    'CmdOrCtrl+Y': actions.redo,
  }
  const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey
  const step = isPlain ? steps[event.key] : undefined
  if (step !== undefined) {
    if (!canWrite || board.selected('nodes').length === 0) return () => actions.pan(step)
    // The steps of one selection are undone together.
    return () => (event.shiftKey ? board.growSelected : board.moveSelected)(step, selection)
  }
  const written = canWrite
    ? Object.entries(writing).find(([keys]) => matches(keys, event))
    : undefined
  return written?.[1] ?? (isPlain ? reading[event.key] : undefined)
}
