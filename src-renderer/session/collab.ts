/**
 * Tracks the editor's steps that the main process has not confirmed, and rebases them over remote ones. It replaces
 * `@codemirror/collab`, with the same interface, because that would apply a replacement twice if both sides have made it.
 */

import {
  Annotation,
  type ChangeSet,
  EditorSelection,
  type EditorState,
  type Extension,
  type SelectionRange,
  StateField,
  type Text,
  Transaction,
} from '@codemirror/state'
import type { StepConflict } from '../../src-shared/ipc/steps.ts'
import { wholeLineInsertions } from '../../src-shared/rebasing/line-order.ts'
import { mayTakeLines, movedLines } from '../../src-shared/rebasing/taken-lines.ts'
import { mergeOnce, sliceable } from './concurrent-steps.ts'
import { dataKindOfState } from './note-of.ts'
import { mapOverRewrites } from './rewritten-links.ts'
import { recordUndoGroup, restoration } from './undo-groups.ts'

interface Step {
  readonly author: string
  readonly changes: ChangeSet
  readonly conflict?: StepConflict
  readonly isRestoration?: true
}

interface Synced {
  readonly author: string
  /** The number of steps received. */
  readonly version: number
  readonly unconfirmed: readonly Step[]
  /** Shared by all states of an editor: the version up to which `confirmSteps` has confirmed its steps. */
  readonly confirmed: { version: number }
}

/** Without the steps that were confirmed since the state was made. */
function current(state: Synced): Synced {
  const { version } = state.confirmed
  if (version <= state.version) return state
  return { ...state, version, unconfirmed: state.unconfirmed.slice(version - state.version) }
}

function initial(author: string): Synced {
  return { author, version: 0, unconfirmed: [], confirmed: { version: 0 } }
}

const received = Annotation.define<Synced>()

const synced = StateField.define<Synced>({
  create: () => initial(''),
  update: (before, transaction) => {
    const after = transaction.annotation(received)
    if (after !== undefined) return after
    if (!transaction.docChanged) return before
    const isRestoration = transaction.annotation(restoration)
    const step = {
      author: before.author,
      changes: transaction.changes,
      ...(isRestoration && { isRestoration }),
    }
    const now = current(before)
    return { ...now, unconfirmed: [...now.unconfirmed, step] }
  },
})

export function collab(author: string): Extension {
  return synced.init(() => initial(author))
}

export function sendableUpdates(state: EditorState): readonly Step[] {
  return current(state.field(synced)).unconfirmed
}

export function getSyncedVersion(state: EditorState): number {
  return current(state.field(synced)).version
}

/**
 * Does what `receiveUpdates` would if the steps only confirm ours, and returns whether they do. It needs no transaction, which would
 * run every extension a second time for each key.
 */
export function confirmSteps(state: EditorState, steps: readonly Step[]): boolean {
  const { author, version, unconfirmed, confirmed } = current(state.field(synced))
  if (steps.length > unconfirmed.length || steps.some((step) => step.author !== author))
    return false
  confirmed.version = version + steps.length
  return true
}

/**
 * A step with our author id confirms the oldest unconfirmed step. Any other step changes the text. `base` is the text without
 * the unconfirmed steps. `isUndoable`: the steps enter the undo history, which keeps the earlier edits of the text that they replace.
 */
export function receiveUpdates(
  state: EditorState,
  steps: readonly Step[],
  base: Text,
  isUndoable = false,
): Transaction {
  let { author, version, unconfirmed, confirmed } = current(state.field(synced))
  let changes = state.changes()
  let next = base
  const kind = dataKindOfState(state)
  for (const step of steps) {
    let text = next
    if (unconfirmed.length > 0) next = step.changes.apply(text)
    if (step.author === author && unconfirmed.length > 0) {
      unconfirmed = unconfirmed.slice(1)
      continue
    }
    let over = step.changes
    const start = text
    unconfirmed = unconfirmed.flatMap((waiting) => {
      const merged = mergeOnce(text, waiting.changes, over, kind)
      const { local, remote } = merged ?? mapOverRewrites(text, waiting.changes, over)
      const conflict =
        merged?.needsReview && waiting.conflict === undefined
          ? { base: start.toString(), ours: changes.apply(state.doc).toString() }
          : waiting.conflict
      text = waiting.changes.apply(text)
      over = remote
      return local.empty ? [] : [{ ...waiting, changes: local, ...(conflict && { conflict }) }]
    })
    changes = changes.compose(over)
  }
  const after = received.of({ author, version: version + steps.length, unconfirmed, confirmed })
  if (changes.empty) return state.update({ annotations: after })
  const annotations = [after, Transaction.addToHistory.of(isUndoable), Transaction.remote.of(true)]
  const selection = withMovedLines(state, changes) ?? belowNewLines(state, changes)
  const spec = { changes, selection, annotations, filter: false }
  if (!isUndoable) return state.update(spec)
  return recordUndoGroup(state, { before: state.doc, after: changes.apply(state.doc) }, spec)
}

/** A cursor, or a selection within a line, goes with its line if that is moved [D16]. Undefined if none is. */
function withMovedLines(
  { doc, selection }: EditorState,
  changes: ChangeSet,
): EditorSelection | undefined {
  const isTouched = ({ head }: SelectionRange) =>
    changes.touchesRange(doc.lineAt(head).from, doc.lineAt(head).to) !== false
  if (!selection.ranges.some(isTouched) || !mayTakeLines(sliceable(doc), changes.toJSON()))
    return undefined
  const moved = movedLines(doc.toString(), changes.toJSON())
  const lines = selection.ranges.map((range) =>
    moved.find(({ from, to }) => from <= range.from && range.to <= to),
  )
  if (lines.every((line) => line === undefined)) return undefined
  const ranges = selection.ranges.map((range, at) => {
    const line = lines[at]
    if (line === undefined) return range.map(changes)
    const shift = line.newFrom - line.from
    return EditorSelection.range(range.anchor + shift, range.head + shift)
  })
  return EditorSelection.create(ranges, selection.mainIndex)
}

/** A cursor stays on its line if lines arrive at that line's start. Undefined if none do: the usual mapping is right. */
function belowNewLines(
  { doc, selection }: EditorState,
  changes: ChangeSet,
): EditorSelection | undefined {
  const positions = wholeLineInsertions(changes.toJSON())
  const isPushed = ({ empty, head }: SelectionRange) =>
    empty && positions.includes(head) && doc.lineAt(head).from === head
  if (!selection.ranges.some(isPushed)) return undefined
  const ranges = selection.ranges.map((range) => range.map(changes, isPushed(range) ? 1 : -1))
  return EditorSelection.create(ranges, selection.mainIndex)
}
