import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { ConfState, Entry, HardState, Snapshot } from '../entry.ts'

/** `compacted`: replaced by a snapshot. `unavailable`: not there yet. */
export type LogGap = 'compacted' | 'unavailable'

/** All zero and empty for a new member. */
export interface InitialState {
  readonly hardState: HardState
  readonly confState: ConfState
}

/** Raft's synchronous view of the durable log. Only the driver writes to it. Returned values are never mutated. */
export interface Storage {
  initialState(): InitialState
  /**
   * The entries in [low, high) that fit in `sizeMax` encoded bytes, but at least one. The limit need not be exact. `high` is at
   * most `lastIndex() + 1`.
   */
  entries(low: number, high: number, sizeMax: number): Outcome<readonly Entry[], LogGap>
  /** Valid from `firstIndex() - 1`, which log matching needs, to `lastIndex()`. */
  term(index: number): Outcome<number, LogGap>
  firstIndex(): number
  lastIndex(): number
  /** The newest snapshot; `temporarily-unavailable` while one is being made: raft asks again. */
  snapshot(): Outcome<Snapshot, 'temporarily-unavailable'>
}
