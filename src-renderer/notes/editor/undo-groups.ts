import { history, invertedEffects, isolateHistory, redo, undo } from '@codemirror/commands'
import {
  type ChangeSpec,
  type EditorState,
  type Extension,
  Prec,
  type StateCommand,
  StateEffect,
  type Text,
  Transaction,
} from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { merge } from '../../../src-shared/notes/editing/merging/merge.ts'
import { difference, textOf } from '../session/difference.ts'

/**
 * An edit that spans more than the cursor position and is undone as one step: restoring a version, moving a line, ticking a task.
 * Other devices may edit inside it before the undo, and inverting it position by position would then split their words. So an act
 * stores the text before and after it, and undo is a three-way merge by words and lines.
 */
interface UndoGroup {
  readonly before: Text
  readonly after: Text
}

const undoGroup = StateEffect.define<UndoGroup>()

/** The undo history, extended to invert acts. */
export function undoGroupHistory(): Extension {
  return [
    history(),
    invertedEffects.of((transaction) =>
      transaction.effects
        .filter((effect) => effect.is(undoGroup))
        .map(({ value: { before, after } }) => undoGroup.of({ before: after, after: before })),
    ),
    Prec.high(
      EditorView.domEventHandlers({
        beforeinput: (event, view) => {
          const command = { historyUndo: undoWithGroups, historyRedo: redoWithGroups }[
            event.inputType
          ]
          if (command === undefined) return false
          event.preventDefault()
          return command(view)
        },
      }),
    ),
  ]
}

/** Makes the changes one act, with its own undo step. */
export function asUndoGroup(
  state: EditorState,
  changes: ChangeSpec,
  scrollIntoView = true,
): Transaction {
  const set = state.changes(changes)
  return state.update({
    changes: set,
    effects: undoGroup.of({ before: state.doc, after: set.apply(state.doc) }),
    annotations: isolateHistory.of('full'),
    scrollIntoView,
  })
}

/** Records an already applied change, which the main process made at this window's request, as an act that can be undone. */
export function recordUndoGroup(state: EditorState, { before, after }: UndoGroup): Transaction {
  return state.update({
    effects: undoGroup.of({ before, after }),
    annotations: isolateHistory.of('full'),
  })
}

/** Wraps a command so that its changes form one act. */
export function inOneGo(command: StateCommand): StateCommand {
  return ({ state, dispatch }) =>
    command({
      state,
      dispatch: ({ changes, newSelection, newDoc }) =>
        dispatch(
          state.update({
            changes,
            selection: newSelection,
            effects: undoGroup.of({ before: state.doc, after: newDoc }),
            annotations: isolateHistory.of('full'),
            scrollIntoView: true,
          }),
        ),
    })
}

interface Target {
  readonly state: EditorState
  dispatch(transactions: readonly Transaction[]): void
}

export const undoWithGroups = stepping(undo)
export const redoWithGroups = stepping(redo)

function stepping(step: StateCommand): (target: Target) => boolean {
  return (target) =>
    step({
      state: target.state,
      dispatch: (transaction) => target.dispatch(preservingRemoteEdits(transaction)),
    })
}

/** The undo or redo transaction, followed by a correction if others have edited the text since the act. */
function preservingRemoteEdits(transaction: Transaction): readonly Transaction[] {
  const known = transaction.effects.find((effect) => effect.is(undoGroup))
  if (known === undefined) return [transaction]
  const { before, after } = known.value as UndoGroup
  const now = transaction.startState.doc
  const target = now.eq(before) ? after : merged(before, now, after)
  if (transaction.newDoc.eq(target)) return [transaction]
  const rest = transaction.state.update({
    changes: difference(transaction.newDoc, target),
    annotations: Transaction.addToHistory.of(false),
  })
  return [transaction, rest]
}

function merged(base: Text, now: Text, target: Text): Text {
  return textOf(merge(base.toString(), now.toString(), target.toString()).text)
}
