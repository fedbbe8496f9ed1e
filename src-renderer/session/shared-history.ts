/**
 * One undo history for all the sessions that a window has of one note. Each editor state has its own history, and the one with the
 * highest turn number is current. Just before it edits or undoes, an editor adopts that history and increments the number.
 */
import { historyField, invertedEffects } from '@codemirror/commands'
import {
  Compartment,
  EditorState,
  type Extension,
  Facet,
  type StateEffect,
  StateField,
  Transaction,
} from '@codemirror/state'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { difference } from './difference.ts'
import { noteOf } from './note-of.ts'

/** The part of a session that the shared undo history needs. */
export interface HistoryOwner {
  readonly state: EditorState
  change(make: (state: EditorState) => Transaction): void
}

type OwnersOf = (id: NoteId) => readonly HistoryOwner[]

const owners = Facet.define<OwnersOf>()
const takenOver = new Compartment()

/** 0: the history has never had a step. */
const turn = StateField.define<number>({
  create: () => 0,
  update: (before, transaction) => (before === 0 && isRecorded(transaction) ? 1 : before),
})

export function sharedHistory(ownersOf: OwnersOf): Extension {
  return [
    owners.of(ownersOf),
    turn,
    takenOver.of([]),
    EditorState.transactionExtender.of((transaction) => {
      const { startState } = transaction
      const owner = isRecorded(transaction) ? historyOwner(startState) : null
      return owner === null ? null : { effects: takeOver(startState, owner.state) }
    }),
  ]
}

function isRecorded(transaction: Transaction): boolean {
  if (transaction.annotation(Transaction.addToHistory) === false) return false
  const inverters = transaction.startState.facet(invertedEffects)
  return transaction.docChanged || inverters.some((invert) => invert(transaction).length > 0)
}

function turnOf(state: EditorState): number {
  return state.field(turn, false) ?? 0
}

/** The other session that has the note's history; null: this state has it, or there is none. */
export function historyOwner(state: EditorState): HistoryOwner | null {
  const id = noteOf(state)
  const all = id === null ? [] : state.facet(owners).flatMap((ownersOf) => ownersOf(id))
  const last = Math.max(...all.map((owner) => turnOf(owner.state)))
  return all.find((owner) => turnOf(owner.state) === last && last > turnOf(state)) ?? null
}

/** Adopts the undo history of `from`, mapped to this text. The texts differ while steps are in transit between the sessions. */
export function takeOver(state: EditorState, from: EditorState): StateEffect<unknown> {
  const fitted = from.doc.eq(state.doc)
    ? from
    : from.update({
        changes: difference(from.doc, state.doc),
        annotations: [Transaction.addToHistory.of(false), Transaction.remote.of(true)],
        filter: false,
      }).state
  const history = fitted.field(historyField)
  const next = Math.max(turnOf(from), turnOf(state)) + 1
  return takenOver.reconfigure([historyField.init(() => history), turn.init(() => next)])
}
