import { electionTicks } from './raft-settings.ts'

/** Upper limit of the election timeout, however slow the network is. */
export const electionTicksMax = 100
/** Round trips: the pre-vote, the vote, the winner's first message, and one as a margin. */
const tripsWaited = 4
const doublingsMax = 4

export interface PaceInput {
  readonly leaderId: string | null
  /** Total number of elections that this member has started. */
  readonly campaigns: number
  /** Round-trip time to each other connected voter, in ms; null: not measured yet. */
  readonly trips: readonly { readonly id: string; readonly ms: number | null }[]
  /** Voters, this member included. */
  readonly voters: number
}

/**
 * Adapts the election timeout to the measured round-trip times; a fast network keeps the default. Each member decides alone,
 * because safety does not depend on it: too short a timeout costs a failed election, too long a one a moment without a leader.
 */
export class ElectionPace {
  readonly #tickMs: number
  /** Campaigns that cause no backoff: those before the last known leader, or without a reachable majority. */
  #campaignsWon = 0

  constructor(tickMs: number) {
    this.#tickMs = tickMs
  }

  /** The election timeout from now on, in ticks. */
  ticks(info: PaceInput): number {
    const { leaderId, campaigns, trips, voters } = info
    const sorted = trips.map(({ ms }) => ms ?? 0).sort((a, b) => a - b)
    // This many votes from others win an election, so slower voters do not matter.
    const votesNeeded = Math.floor(voters / 2)
    const majorityMs = votesNeeded === 0 ? 0 : sorted[votesNeeded - 1]
    // No backoff while a majority is unreachable, so that the election is quick when the voters return.
    if (leaderId !== null || majorityMs === undefined) this.#campaignsWon = campaigns
    const leaderMs = trips.find(({ id }) => id === leaderId)?.ms ?? 0
    const ms = Math.max(
      electionTicks * this.#tickMs,
      tripsWaited * Math.max(majorityMs ?? 0, leaderMs),
    )
    const lost = Math.max(0, campaigns - this.#campaignsWon - 1)
    const doubled = (ms / this.#tickMs) * 2 ** Math.min(lost, doublingsMax)
    return Math.max(electionTicks, Math.min(electionTicksMax, Math.ceil(doubled)))
  }
}
