/** The task boxes of a card. A card's own task is saved like a key in the card, and a note's like a tick in the agenda. */
import { useMemo } from 'react'
import { textOf } from '../../../src-shared/canvas/canvas.ts'
import { selectionOf, setting } from '../../../src-shared/canvas/edits.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { mayRepeat } from '../../../src-shared/tasks/fields.ts'
import { attempt, errorMessageOf, useBridge, type WindowBridge } from '../../bridge/bridge.ts'
import { currentCalendar, loadRecurrence, recurrence } from '../../editor/task-checking.ts'
import type { EmbeddedPart, EmbeddedTaskPort } from '../../markdown/rendering.ts'
import { checkNotice } from '../../notes/task-notices.ts'
import { type Notices, undoAction, useNotices } from '../../ui/announce.ts'
import type { Board } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { focusPart } from './parts.ts'
import { checkCardTask, embeddedTaskKey } from './rendered-tasks.ts'

export interface CardTasks {
  own(box: HTMLInputElement, at: number): void
  readonly embedded: EmbeddedTaskPort
}

interface Tick {
  readonly at: number
  readonly done: boolean
}

/** Undefined: the canvas is read-only. */
export function useCardTasks(id: string, markdown: string): CardTasks | undefined {
  const { board, canWrite } = useOpenCanvas()
  const bridge = useBridge()
  const notices = useNotices()
  return useMemo((): CardTasks | undefined => {
    if (!canWrite) return undefined
    return {
      own: (box, at) => enableBox(box, id, (done) => tickInCard(board, id, markdown, { at, done })),
      embedded: (box, at, latest) =>
        enableBox(box, id, (done) => tickInNote(bridge, notices, latest(), { at, done })),
    }
  }, [board, canWrite, bridge, notices, id, markdown])
}

function enableBox(
  box: HTMLInputElement,
  card: string,
  write: (done: boolean) => Promise<void>,
): void {
  box.disabled = false
  box.ariaLabel = box.nextSibling?.textContent?.trim() || t('Task')
  box.classList.add('nodrag', 'nopan')
  box.addEventListener('change', () => {
    // The card is drawn anew, which would drop the focus, and with it the keys for Undo.
    focusPart(box, { of: 'nodes', id: card })
    void write(box.checked)
    // Only the text says what is checked, since the write may fail.
    box.checked = box.defaultChecked
  })
}

async function tickInCard(
  board: Board,
  id: string,
  shown: string,
  { at, done }: Tick,
): Promise<void> {
  if (recurrence.get() === null && mayRepeat(shown) && !(await loadRecurrence())) return
  const node = board.canvas().nodes.find((each) => each.id === id)
  // The offset holds only for the text that was drawn.
  if (node === undefined || textOf(node, 'text') !== shown) return
  const text = checkCardTask(shown, at, done, currentCalendar())
  if (text !== null) board.change(setting(selectionOf([id]), { text }))
}

async function tickInNote(
  bridge: WindowBridge,
  notices: Notices,
  part: EmbeddedPart,
  { at, done }: Tick,
): Promise<void> {
  const id = part.note
  const key = embeddedTaskKey(part, at)
  if (key === null) return
  const { today } = currentCalendar()
  const written = await attempt(bridge.call('tasks/tick', { id, key, done, today }))
  if (!written.ok) notices.notify(written.error, null, [id])
  else if (written.value !== null) {
    const { undo } = written.value
    const takeBack = () => errorMessageOf(bridge.call('tasks/undo', { id, undo }))
    notices.notify(checkNotice(done, written.value), undoAction(takeBack), [id])
  }
}
