/** Opens the picker for a line of the editor, and writes its result into that line. */
import { ChangeSet, type EditorState, type Line, type Transaction } from '@codemirror/state'
import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { fieldsIn } from '../../../../src-shared/tasks/fields.ts'
import { taskLineOf } from '../../../../src-shared/tasks/line.ts'
import {
  isLeading,
  replanLine,
  rescheduleLine,
  type ScheduleChange,
  scheduleOf,
} from '../../../../src-shared/tasks/schedule.ts'
import { editBetween } from '../../../../src-shared/tasks/writing.ts'
import { setLineKind } from '../../../editor/formatting/block-commands.ts'
import { lineMarks } from '../../../editor/line-marks.ts'
import { isLocked } from '../../../editor/preview/mode.ts'
import type { ChipField } from '../../../editor/preview/task-chips.ts'
import { asUndoGroup } from '../../../session/undo-groups.ts'
import { openPicker, type PickerServices } from './open-picker.tsx'
import { followLine, taskOn } from './task-lines.ts'

/** The changes since the picker was opened. Null while it is closed. */
export const changesWhilePicking = ViewPlugin.define(() => ({
  changes: null as ChangeSet | null,
  update({ changes }: ViewUpdate): void {
    this.changes &&= this.changes.compose(changes)
  },
}))

export function pickInEditor(
  services: PickerServices,
  view: EditorView,
  at: number,
  field: ChipField = 'due',
): void {
  const { notices } = services
  const { doc } = view.state
  const line = doc.lineAt(at)
  const text = asTask(view.state, line)
  const tracker = view.plugin(changesWhilePicking)
  if (text === null || tracker === null) return notices.notify(t('Put the cursor in a task first.'))
  tracker.changes = ChangeSet.empty(doc.length)
  const planned = field === 'scheduled' || field === 'start' ? field : null
  const save = (change: ScheduleChange): void => {
    const { state } = view
    const isSameNote = view.dom.isConnected && view.plugin(changesWhilePicking) === tracker
    const changes = isSameNote && !isLocked(state) ? tracker.changes : null
    const found = changes && followLine(line, doc, changes, state.doc)
    const before = found?.text === line.text ? text : found && asTask(state, found)
    if (found === null || before === null)
      return notices.notify(t('This task was changed or removed, so it wasn’t updated.'))
    write(
      view,
      found,
      planned ? replanLine(before, planned, change) : rescheduleLine(before, change),
    )
  }
  const { left, top, bottom } = view.coordsAtPos(at) ?? view.dom.getBoundingClientRect()
  const fields = fieldsIn(text)
  const isDayOnly = planned !== null && !isLeading(fields, planned)
  const schedule = isDayOnly ? { day: null, time: null, rule: null } : scheduleOf(text)
  openPicker(services, {
    at: { x: left, y: top, height: bottom - top },
    schedule: planned ? { ...schedule, day: fields[planned]?.date ?? null } : schedule,
    isPlanned: planned !== null,
    isDayOnly,
    save,
    onEnd: () => {
      tracker.changes = null
    },
  })
}

/** The line's text, with a box if it has none. Null: no task can stand there. */
function asTask(state: EditorState, line: Line): string | null {
  if (taskOn(state, line) !== null) return line.text
  if (lineMarks(state, line).kind !== '') return null
  let listed = state.update({ selection: { anchor: line.to } }).state
  const dispatch = (transaction: Transaction): void => {
    listed = transaction.state
  }
  setLineKind('task', false)({ state: listed, dispatch })
  const made = listed.doc.line(line.number)
  return taskOn(listed, made) === null ? null : made.text
}

/** A cursor at the line's end stays there, so that Enter starts the next task. In a task without words, it waits for them. */
function write(view: EditorView, line: Line, result: string): void {
  if (result === line.text) return
  const isAtEnd = view.state.selection.main.from === line.to
  const task = taskLineOf(result)
  const gap = isAtEnd && task?.words === '' ? task.stateSpan.to + 1 : null
  const text = gap === null ? result : `${result.slice(0, gap)}  ${result.slice(gap).trim()}`
  view.dispatch(asUndoGroup(view.state, editBetween(line.text, text, line.from), false))
  if (isAtEnd)
    view.dispatch({ selection: { anchor: line.from + (gap === null ? text.length : gap + 1) } })
}
