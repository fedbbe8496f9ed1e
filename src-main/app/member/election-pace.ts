import { electionTicks } from './raft-settings.ts'

/** However slow the way, a leader that is gone is missed after so many ticks at least. */
export const electionTicksMax = 100
/** An election asks twice, and its winner is heard again a round trip later; and one more for who is late. */
const tripsWaited = 4
const doublingsMax = 4

export interface PaceFacts {
  readonly leaderId: string | null
  /** Elections that this member has begun, ever. */
  readonly campaigns: number
  /** To each other voter that there is a link to, in ms; null: not measured yet. */
  readonly trips: readonly { readonly id: string; readonly ms: number | null }[]
  /** Voters, this member included. */
  readonly voters: number
}

/**
 * How long a member waits for its leader, and for the votes of the others: as long as round trips take here
 * and now. On a quiet network that is what it always was. Each member decides for itself: too short costs an election that
 * nobody wins, too long a moment without a leader, and neither costs a note.
 */
export class ElectionPace {
  readonly #tickMs: number
  /** Those that are not counted: before a leader was known last, or with too few voters there. */
  #campaignsWon = 0

  constructor(tickMs: number) {
    this.#tickMs = tickMs
  }

  /** The election timeout from now on, in ticks. */
  ticks(facts: PaceFacts): number {
    const { leaderId, campaigns, trips, voters } = facts
    const sorted = trips.map(({ ms }) => ms ?? 0).sort((a, b) => a - b)
    // With this many answers an election is won; whoever is slower does not hold it up.
    const answers = Math.floor(voters / 2)
    const majorityMs = answers === 0 ? 0 : sorted[answers - 1]
    // Who cannot win for want of voters is ready as soon as they are back.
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
