import { useState } from 'react'
import type { Voting } from '../../src-shared/ipc/contract.ts'
import type { VotersMost } from '../../src-shared/members/member.ts'
import { useDevices } from './devices-store.ts'

const choices: readonly (readonly [VotersMost, string])[] = [
  [3, 'three, of which two must be awake'],
  [5, 'five, of which three must be awake'],
  ['all', 'all, of which more than half must be awake'],
]

interface VotingPartProps {
  readonly voting: Voting
  /** With four devices there is no choice: a fourth voter would need three that are awake. */
  readonly hasChoice: boolean
  /** Why the setting cannot be changed now; null if it can. */
  readonly blocked: string | null
}

/** Explains which devices vote, and lets the user set the number of voters. */
export function VotingPart({ voting, hasChoice, blocked }: VotingPartProps) {
  const devices = useDevices()
  const [wished, setWished] = useState<VotersMost | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const choose = async (value: string): Promise<void> => {
    const most = choices.find(([choice]) => String(choice) === value)?.[0] ?? 3
    setWished(most)
    setProblem(await devices.wishVoters(most))
    setWished(null)
  }
  return (
    <section className="devices-part">
      <h3>Who votes</h3>
      <p>
        {voting.sentence} Every device holds all notes; those that vote agree on what was written,
        and more than half of them must be awake for that.
      </p>
      {hasChoice ? (
        <label className="successor">
          How many vote
          <select
            value={String(wished ?? voting.most)}
            disabled={blocked !== null || wished !== null}
            title={blocked ?? undefined}
            onChange={(event) => void choose(event.target.value)}
          >
            {choices.map(([most, words]) => (
              <option key={most} value={String(most)}>
                {words}
              </option>
            ))}
          </select>
        </label>
      ) : null}
      {problem === null ? null : (
        <p className="problem" role="alert">
          {problem}
        </p>
      )}
    </section>
  )
}
