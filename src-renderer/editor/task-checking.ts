/** Checks tasks in the editor. The library for repeating ones loads when the first is drawn. */
import type { ChangeSet, EditorState, Line, StateCommand } from '@codemirror/state'
import { type EditorView, ViewPlugin } from '@codemirror/view'
import { assert } from '../../src-shared/basics/assert.ts'
import type { Span } from '../../src-shared/markdown/span.ts'
import { type Calendar, checkEdits } from '../../src-shared/tasks/checking.ts'
import { mayRepeat } from '../../src-shared/tasks/fields.ts'
import { isOpen, statusOf, taskLineOf } from '../../src-shared/tasks/line.ts'
import { localTimeOf } from '../../src-shared/time/local-time.ts'
import { runWhen } from '../ui/held-keys/held-keys.ts'
import { createStore } from '../ui/store.ts'
import { requestRedraw } from './preview/revealing.ts'

export const recurrence = createStore<typeof import('../../src-shared/tasks/recurrence.ts') | null>(
  null,
)

/** False: it failed. A repeating task then stays open, since a bare tick would end it. */
export async function loadRecurrence(): Promise<boolean> {
  const loaded = await import('../../src-shared/tasks/recurrence.ts').catch(() => null)
  if (loaded !== null && recurrence.get() === null) recurrence.set(loaded)
  return loaded !== null
}

export const redrawOnRecurrence = ViewPlugin.define((view) => ({
  destroy: recurrence.subscribe(() => requestRedraw(view)),
}))

export function awaitsRecurrence(line: Line): boolean {
  return recurrence.get() === null && mayRepeat(line.text)
}

/** Checks the open ones of the tasks, or unchecks all if none is open. */
export function toggleBoxes(state: EditorState, boxes: readonly Span[]): ChangeSet {
  const text = state.doc.toString()
  const isDone = hasOpenBox(state, boxes)
  const calendar = currentCalendar()
  return state.changes(boxes.flatMap((box) => checkEdits(text, box, isDone, calendar)))
}

export function currentCalendar(): Calendar {
  return {
    today: localTimeOf(new Date()).date,
    nextDay: (...question) => {
      const loaded = recurrence.get()
      assert(loaded !== null, 'a repeating task is checked only after the library has loaded')
      return loaded.nextDay(...question)
    },
  }
}

export function hasOpenBox(state: EditorState, boxes: readonly Span[]): boolean {
  return boxes.some(({ from, to }) => isOpen(statusOf(state.sliceDoc(from, to))))
}

/** A selection that ends at the start of a line does not include that line. */
function selectedLines({ doc, selection }: EditorState): Line[] {
  const numbers = new Set<number>()
  for (const { from, to } of selection.ranges) {
    const last = doc.lineAt(Math.max(from, to - 1)).number
    for (let number = doc.lineAt(from).number; number <= last; number++) numbers.add(number)
  }
  return [...numbers].map((number) => doc.line(number))
}

export function selectedBoxes(state: EditorState): Span[] {
  return selectedLines(state).flatMap(({ from, text }) => {
    const box = taskLineOf(text)?.stateSpan
    return box === undefined ? [] : { from: from + box.from, to: from + box.to }
  })
}

/** If the selected lines need the library, the command waits for it, and later keys wait for the command. */
export function withRecurrence(command: StateCommand): (view: EditorView) => boolean {
  return (view) => {
    if (!selectedLines(view.state).some(awaitsRecurrence)) return command(view)
    let isLoaded: boolean | null = null
    void loadRecurrence().then((result) => {
      isLoaded = result
    })
    runWhen(
      () => isLoaded !== null,
      () => isLoaded && command(view),
    )
    return true
  }
}
