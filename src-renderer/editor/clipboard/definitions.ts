/** Footnotes and reference links keep their definitions through cut, copy, paste and drop. */
import {
  ChangeSet,
  EditorState,
  type Extension,
  Prec,
  type StateCommand,
  type Text,
  type Transaction,
} from '@codemirror/state'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import {
  addingEdits,
  adopt,
  definitionsOf,
  definitionsToKeep,
  ownDefinitionsOf,
  separatingEdits,
} from '../../../src-shared/markdown/moved-definitions.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { asOneUndoStep } from '../../session/undo-groups.ts'
import { editsOf } from '../changes.ts'

/** Beside the plain text, which is all that other programs read. */
export const definitionsType = 'application/x-quire-definitions'

/** Spares most cuts and pastes a parse of the whole note. */
function hasBrackets(doc: Text, passages: readonly Span[]): boolean {
  return passages.some(({ from, to }) => doc.sliceString(from, to).includes('['))
}

export function definitionsAt(doc: Text, passages: readonly Span[]): string | null {
  return hasBrackets(doc, passages) ? definitionsOf(doc.toString(), passages) : null
}

/** Without a selection, the editor copies the cursors' lines. */
export function copiedDefinitions({ doc, selection: { ranges } }: EditorState): string | null {
  const selected = ranges.filter(({ empty }) => !empty)
  const lines = ranges.map(({ from }) => doc.lineAt(from))
  return definitionsAt(doc, selected.length > 0 ? selected : lines)
}

function insertedBy(changes: ChangeSet): readonly Span[] {
  const spans: Span[] = []
  changes.iterChangedRanges((_from, _to, from, to) => spans.push({ from, to }))
  return spans
}

function changeSet(edits: readonly Edit[], doc: Text): ChangeSet {
  return ChangeSet.of(edits, doc.length, '\n')
}

/** What must follow the `changes` of a cut from `before`. */
export function afterCut(before: Text, changes: ChangeSet): ChangeSet {
  const passages = editsOf(changes)
  const kept = hasBrackets(before, passages) ? definitionsToKeep(`${before}`, passages) : []
  if (kept.length === 0) return ChangeSet.empty(changes.newLength)
  const doc = changes.apply(before)
  return changeSet(addingEdits(`${doc}`, kept, insertedBy(changes)), doc)
}

/** What must follow the `changes` of a paste, which have led to `doc`. */
export function afterPaste(doc: Text, changes: ChangeSet, definitions: string): ChangeSet {
  let current = doc
  let passages = insertedBy(changes)
  let all = ChangeSet.empty(doc.length)
  const apply = (edits: readonly Edit[]): void => {
    const step = changeSet(edits, current)
    current = step.apply(current)
    passages = passages.map(({ from, to }) => ({ from: step.mapPos(from), to: step.mapPos(to) }))
    all = all.compose(step)
  }
  if (!hasBrackets(doc, passages)) return all
  apply(separatingEdits(`${current}`, passages, definitions))
  const { edits, added } = adopt(`${current}`, passages, definitions)
  apply(edits)
  apply(addingEdits(`${current}`, added, passages))
  return all
}

/** CodeMirror makes a paste's transaction itself, and a filter cannot see the event. */
let arrival: { readonly event: Event; readonly definitions: string | null } | null = null

/** Applies to what is inserted while the event is dispatched. */
export function receive(event: Event, data: Pick<DataTransfer, 'getData'> | null): void {
  const definitions =
    data?.getData(definitionsType) || ownDefinitionsOf(data?.getData('text/plain') ?? '')
  arrival = { event, definitions }
}

/** Whether the paste that is being dispatched has any. They would not reach a later edit. */
export function bringsDefinitions(): boolean {
  return Boolean(arrival?.definitions)
}

/** A table's command names no user event, by which the filter knows a paste. */
export function pastingCells(fill: StateCommand): StateCommand {
  return asOneUndoStep(({ state, dispatch }) =>
    fill({
      state,
      dispatch: ({ changes, selection }) =>
        dispatch(state.update({ changes, selection, userEvent: 'input.paste.block' })),
    }),
  )
}

function following(transaction: Transaction): ChangeSet | null {
  const { startState, changes, docChanged } = transaction
  if (!docChanged) return null
  if (transaction.isUserEvent('delete.cut')) return afterCut(startState.doc, changes)
  if (arrival?.event.eventPhase === Event.NONE) arrival = null
  const definitions = arrival?.definitions ?? null
  // Text that is dragged within its note is a `move`, and needs nothing.
  const isPaste = transaction.isUserEvent('input') && !transaction.isUserEvent('input.type')
  return isPaste && definitions !== null
    ? afterPaste(transaction.newDoc, changes, definitions)
    : null
}

/** Runs after the guards, so it sees the text where it has landed, and they see only the user's edit. */
export const carriedDefinitions: Extension = Prec.highest(
  EditorState.transactionFilter.of((transaction) => {
    const changes = following(transaction)
    return changes === null || changes.empty
      ? transaction
      : [transaction, { changes, sequential: true }]
  }),
)
