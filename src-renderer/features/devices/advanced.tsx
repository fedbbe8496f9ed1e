import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { Checkup } from './checkup.tsx'
import { changesDisabledReason } from './devices-store.ts'
import { JoinerCode } from './joiner-code.tsx'
import { PhoneAccess } from './phones/phone-access.tsx'
import { RecoverDialog } from './recover-dialog.tsx'
import { VotingPart } from './voting-part.tsx'

/** Rarely needed: the check of connections, a member's code, the votes, phone access, and the recovery of a group in which no device is lost. */
export function Advanced() {
  const status = useStatus()
  const [isRecovering, setRecovering] = useState(false)
  if (status === null) return null
  const others = status.members.filter(({ removed, isSelf }) => !removed && !isSelf)
  const isDamaged = status.trouble !== null || others.some(({ isCopied }) => isCopied)
  return (
    <>
      <details className="devices-section advanced">
        <summary>
          <ChevronRight size={15} aria-hidden className="advanced-arrow" /> {t('Advanced')}
        </summary>
        {isDamaged && others.length > 0 ? (
          <section className="devices-section">
            <h3>{t('Recover with this copy')}</h3>
            <p>
              {t(
                'If your devices can no longer sync, this one can start a new group with its notes, and you can add the others again.',
              )}{' '}
              <ManualLink section="recover" />
            </p>
            <Button onClick={() => setRecovering(true)}>{t('Recover with this copy…')}</Button>
          </section>
        ) : null}
        <Checkup />
        {status.copy === undefined && others.length > 0 ? <JoinerCode reason="member" /> : null}
        {status.voting.sentence === null ? null : (
          <VotingPart
            voting={status.voting}
            hasChoice={others.length >= 4}
            blocked={changesDisabledReason(status)}
          />
        )}
        <PhoneAccess />
        <RemovedDevices status={status} />
      </details>
      {isRecovering ? <RecoverDialog onClose={() => setRecovering(false)} /> : null}
    </>
  )
}

function RemovedDevices({ status }: { readonly status: Status }) {
  const present = new Set(
    status.members
      .filter(({ removed }) => !removed)
      .map(({ name, givenName }) => givenName ?? name),
  )
  // A device that rejoined or recovered is still listed as removed under its old id. Hide it by name.
  const removed = status.members.filter(({ removed, name }) => removed && !present.has(name))
  if (removed.length === 0) return null
  return (
    <section className="devices-section">
      <h3>{t('Removed')}</h3>
      <ul className="removed-list">
        {removed.map((member) => (
          <li key={member.id}>
            {member.isCopied ? (
              <>
                {t(
                  '{name}, because a computer came with an older copy of its data. Add each computer again with a new code.',
                  { name: member.name },
                )}{' '}
                <ManualLink section="copied" />
              </>
            ) : (
              member.name
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
