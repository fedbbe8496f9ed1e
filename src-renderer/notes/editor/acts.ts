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
interface Act {
  readonly before: Text
  readonly after: Text
}

const act = StateEffect.define<Act>()

/** The undo history, extended to invert acts. */
export function actHistory(): Extension {
  return [
    history(),
    invertedEffects.of((transaction) =>
      transaction.effects
        .filter((effect) => effect.is(act))
        .map(({ value: { before, after } }) => act.of({ before: after, after: before })),
    ),
    Prec.high(
      EditorView.domEventHandlers({
        beforeinput: (event, view) => {
          const command = { historyUndo: undoAct, historyRedo: redoAct }[event.inputType]
          if (command === undefined) return false
          event.preventDefault()
          return command(view)
        },
      }),
    ),
  ]
}

/** Makes the changes one act, with its own undo step. */
export function actOf(state: EditorState, changes: ChangeSpec, scrollIntoView = true): Transaction {
  const set = state.changes(changes)
  return state.update({
    changes: set,
    effects: act.of({ before: state.doc, after: set.apply(state.doc) }),
    annotations: isolateHistory.of('full'),
    scrollIntoView,
  })
}

/** Records an already applied change, which the main process made at this window's request, as an act that can be undone. */
export function actDone(state: EditorState, { before, after }: Act): Transaction {
  return state.update({
    effects: act.of({ before, after }),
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
            effects: act.of({ before: state.doc, after: newDoc }),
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

export const undoAct = stepping(undo)
export const redoAct = stepping(redo)

function stepping(step: StateCommand): (target: Target) => boolean {
  return (target) =>
    step({
      state: target.state,
      dispatch: (transaction) => target.dispatch(withOthersKept(transaction)),
    })
}

/** The undo or redo transaction, followed by a correction if others have edited the text since the act. */
function withOthersKept(transaction: Transaction): readonly Transaction[] {
  const known = transaction.effects.find((effect) => effect.is(act))
  if (known === undefined) return [transaction]
  const { before, after } = known.value as Act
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
