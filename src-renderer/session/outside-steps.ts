/** Gives an action that the device made, and that only it can take back, a place among the steps of a note's undo history. */
import { invertedEffects, isolateHistory, redo, undo } from '@codemirror/commands'
import {
  type EditorState,
  type Extension,
  type StateCommand,
  StateEffect,
  type Transaction,
} from '@codemirror/state'
import { takeOver } from './shared-history.ts'

/** Starts to take the action back. False: that was done before, so the step below is next. */
export type OutsideStep = () => boolean

const made = StateEffect.define<OutsideStep>()
/** It has no inverse, because there is no redo. */
const reached = StateEffect.define<OutsideStep>()

export const outsideSteps: Extension = invertedEffects.of(({ effects }) =>
  effects.filter((effect) => effect.is(made)).map(({ value }) => reached.of(value)),
)

export function recordOutsideStep(state: EditorState, step: OutsideStep): Transaction {
  return state.update({ effects: made.of(step), annotations: isolateHistory.of('full') })
}

export function outsideStepOf(undoing: Transaction | undefined): OutsideStep | undefined {
  return undoing?.effects.find((effect) => effect.is(reached))?.value
}

/**
 * Call it after `step` was taken back. The history has forgotten the edits in the text that the action removed, so that of
 * `before` returns, unless there are newer steps. What could be redone still can.
 */
export function rewindHistory(
  state: EditorState,
  step: OutsideStep,
  before: EditorState,
): Transaction {
  if (outsideStepOf(trial(undo, state)) !== step) return state.update()
  let rewound = state.update({ effects: takeOver(state, before) }).state
  let redone = 0
  for (let next = trial(redo, state); next !== undefined; next = trial(redo, next.state)) {
    const { changes, effects } = next
    const annotations = isolateHistory.of('full')
    rewound = rewound.update({ changes, effects, annotations, filter: false }).state
    redone += 1
  }
  for (; redone > 0; redone -= 1) rewound = trial(undo, rewound)?.state ?? rewound
  return state.update({ effects: takeOver(state, rewound) })
}

/** What the command would dispatch. */
function trial(command: StateCommand, state: EditorState): Transaction | undefined {
  const transactions: Transaction[] = []
  command({ state, dispatch: (transaction) => transactions.push(transaction) })
  return transactions[0]
}
