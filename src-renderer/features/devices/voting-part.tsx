import { useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Voting } from '../../../src-shared/ipc/status.ts'
import type { MaxVoters } from '../../../src-shared/members/member.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { Options } from '../../ui/form.tsx'
import { Problem } from './parts.tsx'

const choices: readonly (readonly [MaxVoters, string])[] = [
  [3, t('3 (2 must be online)')],
  [5, t('5 (3 must be online)')],
  ['all', t('All (more than half must be online)')],
]

interface VotingPartProps {
  readonly voting: Voting
  /** With four devices there is no choice: a fourth voter would need three that are online. */
  readonly hasChoice: boolean
  /** Why the setting cannot be changed now; null if it can. */
  readonly blocked: string | null
}

/** Explains which devices vote, and lets the user set the number of voters. */
export function VotingPart({ voting, hasChoice, blocked }: VotingPartProps) {
  const bridge = useBridge()
  const [voterLimit, setVoterLimit] = useState<MaxVoters | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const choose = async (value: string): Promise<void> => {
    const maxVoters = choices.find(([choice]) => String(choice) === value)?.[0] ?? 3
    setVoterLimit(maxVoters)
    setProblem(await errorMessageOf(bridge.call('devices/voters', { most: maxVoters })))
    setVoterLimit(null)
  }
  return (
    <section className="devices-section">
      <h3>{t('Voting devices')}</h3>
      <p>
        {fieldText(voting, 'sentence')}{' '}
        {t(
          'Every device has all your notes. Any two can sync, but an edit is safe only once more than half of the voting devices have it.',
        )}
      </p>
      {hasChoice ? (
        <label className="successor">
          {t('Number of voting devices')}
          <select
            value={String(voterLimit ?? voting.most)}
            disabled={blocked !== null || voterLimit !== null}
            title={blocked ?? undefined}
            onChange={(event) => void choose(event.target.value)}
          >
            <Options of={choices} />
          </select>
        </label>
      ) : null}
      <Problem text={problem} />
    </section>
  )
}
