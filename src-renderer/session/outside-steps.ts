/**
 * Puts an action that the device has made outside the editor into a note's undo history. The editor cannot invert such an action, so
 * its step holds a callback that asks the device to undo it.
 */
import { invertedEffects, isolateHistory, redo, undo } from '@codemirror/commands'
import {
  type EditorState,
  type Extension,
  type StateCommand,
  StateEffect,
  type Transaction,
} from '@codemirror/state'
import { takeOver } from './shared-history.ts'

/** Starts undoing the action. False: it was undone already, so Undo goes on to the step before it. */
export type OutsideStep = () => boolean

const stepAdded = StateEffect.define<OutsideStep>()
/** The effect of undoing the step. It has no inverse, because the action cannot be redone. */
const stepUndone = StateEffect.define<OutsideStep>()

export const outsideSteps: Extension = invertedEffects.of(({ effects }) =>
  effects.filter((effect) => effect.is(stepAdded)).map(({ value }) => stepUndone.of(value)),
)

export function recordOutsideStep(state: EditorState, step: OutsideStep): Transaction {
  return state.update({ effects: stepAdded.of(step), annotations: isolateHistory.of('full') })
}

export function outsideStepOf(undoing: Transaction | undefined): OutsideStep | undefined {
  return undoing?.effects.find((effect) => effect.is(stepUndone))?.value
}

/**
 * Call after the device has undone `step`. CodeMirror dropped the undo steps within the text that the action removed, so this
 * restores the history of `before`, the state before the action, and keeps the newer steps and the redo steps.
 */
export function rewindHistory(
  state: EditorState,
  step: OutsideStep,
  before: EditorState,
): Transaction {
  const newer = earlierStates(state)
  const base = newer.at(-1) ?? state
  if (outsideStepOf(dryRun(undo, base)) !== step) return state.update()
  let rewound = base.update({ effects: takeOver(base, before) }).state
  let redone = 0
  for (let next = dryRun(redo, base); next !== undefined; next = dryRun(redo, next.state)) {
    const { changes, effects } = next
    const annotations = isolateHistory.of('full')
    rewound = rewound.update({ changes, effects, annotations, filter: false }).state
    redone += 1
  }
  for (; redone > newer.length; redone -= 1) rewound = dryRun(undo, rewound)?.state ?? rewound
  return state.update({ effects: takeOver(state, rewound) })
}

/** The states that Undo leads through, as far as the latest outside step. */
export function earlierStates(state: EditorState): readonly EditorState[] {
  const states: EditorState[] = []
  let next = dryRun(undo, state)
  while (next !== undefined && outsideStepOf(next) === undefined) {
    states.push(next.state)
    next = dryRun(undo, next.state)
  }
  return states
}

/** What the command would dispatch. */
export function dryRun(command: StateCommand, state: EditorState): Transaction | undefined {
  const transactions: Transaction[] = []
  command({ state, dispatch: (transaction) => transactions.push(transaction) })
  return transactions[0]
}
