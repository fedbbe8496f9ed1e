import type { Span } from '../markdown/span.ts'

export interface MergedText {
  readonly text: string
  /** The conflicts, in order: both sides changed one sentence, item, row or line, and the result equals neither version. */
  readonly conflicts: readonly MergeConflict[]
}

/** The range of one conflict in the three inputs and in the result. */
export interface MergeConflict {
  readonly base: Span
  readonly committed: Span
  readonly ours: Span
  readonly merged: Span
}
