/** Undo and redo for the editor. They extend CodeMirror's history, so that undoing a large edit keeps what others have typed since. */
import { history, invertedEffects, isolateHistory, redo, undo } from '@codemirror/commands'
import {
  Annotation,
  type ChangeSet,
  type ChangeSpec,
  type EditorState,
  type Extension,
  Prec,
  type StateCommand,
  StateEffect,
  type Text,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import { merge } from '../../src-shared/merging/merge.ts'
import { withConcurrentEdits } from '../../src-shared/merging/undoing.ts'
import { difference, textOf } from './difference.ts'
import { dataKindOfState } from './note-of.ts'
import { outsideStepOf, outsideSteps } from './outside-steps.ts'
import { historyOwner, takeOver } from './shared-history.ts'

/**
 * An edit that spans more than the cursor position and is undone as one step: restoring a version, moving a line, ticking a task.
 * Other devices may edit inside it before the undo, and inverting it position by position would then split their words. So a group
 * stores the text before and after it, and undo is a three-way merge by words and lines.
 */
interface UndoGroup {
  readonly before: Text
  readonly after: Text
}

const undoGroup = StateEffect.define<UndoGroup>()

/** The undo history, extended to invert undo groups. */
export function undoGroupHistory(): Extension {
  return [
    history(),
    outsideSteps,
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

/** Records a transaction as an undo group, in an undo step of its own. */
function groupSpec(before: Text, after: Text): TransactionSpec {
  return { effects: undoGroup.of({ before, after }), annotations: isolateHistory.of('full') }
}

/** Whether the transaction makes, undoes or redoes an undo group. */
export function isUndoGroup({ effects }: Transaction): boolean {
  return effects.some((effect) => effect.is(undoGroup))
}

/** Makes the changes one undo group. */
export function asUndoGroup(
  state: EditorState,
  spec: ChangeSpec,
  scrollIntoView = true,
): Transaction {
  const changes = state.changes(spec)
  return state.update({
    changes,
    scrollIntoView,
    ...groupSpec(state.doc, changes.apply(state.doc)),
  })
}

/** Marks a transaction that brings back a part of an older version. The device records that, for its merges [D7]. */
export const restoration = Annotation.define<true>()

export function asRestoration(state: EditorState, changes: ChangeSet): Transaction {
  const spec = { changes, scrollIntoView: true, annotations: restoration.of(true) }
  return recordUndoGroup(state, { before: state.doc, after: changes.apply(state.doc) }, spec)
}

/** Records a change that the main process has already made at this window's request, so that it can be undone. `spec` applies it. */
export function recordUndoGroup(
  state: EditorState,
  { before, after }: UndoGroup,
  spec: TransactionSpec = {},
): Transaction {
  return state.update(spec, groupSpec(before, after))
}

/** Wraps a command so that its changes form one undo group. */
export function asOneUndoStep(command: StateCommand): StateCommand {
  return ({ state, dispatch }) => {
    const regroup = ({ changes, effects, newSelection: selection, newDoc }: Transaction): void => {
      const group = changes.empty ? {} : groupSpec(state.doc, newDoc)
      dispatch(
        state.update(
          { changes, selection, scrollIntoView: true, ...group },
          { effects, sequential: true },
        ),
      )
    }
    return command({ state, dispatch: regroup })
  }
}

interface Target {
  readonly state: EditorState
  dispatch(transactions: readonly Transaction[]): void
}

export const undoWithGroups = historyCommand(undo)
export const redoWithGroups = historyCommand(redo)

function historyCommand(step: StateCommand): (target: Target) => boolean {
  return (editor) => {
    if (editor.state.readOnly) return false
    const target = withHistory(editor)
    return step({
      state: target.state,
      dispatch: (transaction) => {
        const takeBack = outsideStepOf(transaction)
        if (takeBack?.()) return
        target.dispatch(preserveRemoteEdits(transaction))
        if (takeBack !== undefined) undoWithGroups(editor)
      },
    })
  }
}

/**
 * Where to undo: in this editor, after it has adopted the note's shared history. If its text still differs from that of the session
 * that owns the history, that session undoes instead.
 */
function withHistory(editor: Target): Target {
  const owner = historyOwner(editor.state)
  if (owner === null) return editor
  if (owner.state.doc.eq(editor.state.doc)) {
    editor.dispatch([editor.state.update({ effects: takeOver(editor.state, owner.state) })])
    return editor
  }
  return {
    state: owner.state,
    dispatch: (transactions) => {
      for (const transaction of transactions) owner.change(() => transaction)
    },
  }
}

/** The undo or redo transaction, followed by a correction if others have edited the text since the group was made. */
function preserveRemoteEdits(transaction: Transaction): readonly Transaction[] {
  const known = transaction.effects.find((effect) => effect.is(undoGroup))
  if (known === undefined) return [transaction]
  const { before, after } = known.value as UndoGroup
  const now = transaction.startState.doc
  const target = now.eq(before)
    ? after
    : mergeUndo(before, now, after, dataKindOfState(transaction.startState))
  if (transaction.newDoc.eq(target)) return [transaction]
  const rest = transaction.state.update({
    changes: difference(transaction.newDoc, target),
    annotations: Transaction.addToHistory.of(false),
  })
  return [transaction, rest]
}

/** `now` with the changes from `base` to `target`. */
export function mergeUndo(base: Text, now: Text, target: Text, kind: DataKind | null): Text {
  const current = now.toString()
  const undone = { before: target.toString(), after: base.toString() }
  const { before, after } = withConcurrentEdits(undone, current, kind)
  return textOf(merge(after, current, before, kind).text)
}
