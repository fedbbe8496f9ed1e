import type { StepError } from '../../../src-main/consensus/raft/raw-node.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'

/** An error that a command prints as its result. It is part of the expected output, not a test failure. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError'
}

const texts: Readonly<Record<string, string>> = {
  'local-message': 'raft: cannot step raft local message',
  'peer-not-found': 'raft: cannot step as peer not found',
  'proposal-dropped': 'raft proposal dropped',
  compacted: 'requested index is unavailable due to compaction',
  unavailable: 'requested entry at index is unavailable',
  'out-of-date': 'requested index is older than the existing snapshot',
  'temporarily-unavailable': 'snapshot is temporarily unavailable',
}

export function describeStepError(error: StepError | string): string {
  if (typeof error === 'string') return texts[error] ?? error
  return error.kind === 'malformed' ? error.claim : (texts[error.kind] ?? error.kind)
}

/** Returns the outcome's value, or ends the command with its error. */
export function orError<T>(outcome: Outcome<T, StepError | string>): T {
  if (!outcome.ok) throw new ScriptError(describeStepError(outcome.error))
  return outcome.value
}
