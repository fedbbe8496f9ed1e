import { useState } from 'react'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { isJoining, listedMembers, useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'
import { focusWhenShown } from '../../ui/keep-focus.ts'
import type { PageProps } from '../../workspace/feature.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { AddDevice } from './add-device.tsx'
import { Advanced } from './advanced.tsx'
import { Checkup } from './checkup.tsx'
import {
  addingDisabledReason,
  changesDisabledReason,
  isDeadlocked,
  useNearby,
} from './devices-store.ts'
import { introText } from './intro-text.ts'
import { JoinerCode } from './joiner-code.tsx'
import { MemberCard } from './member-card.tsx'
import { PhonesPart } from './phones/phones-part.tsx'
import { QueuedAdditions } from './queued-additions.tsx'
import { RemovedPart } from './removed-part.tsx'
import { VotingPart } from './voting-part.tsx'
import { WaitingChangesPart } from './waiting-changes.tsx'

/** Lists the members, and lets the user add a device or join another group. */
export function DevicesScreen({ before }: Pick<PageProps, 'before'>) {
  const status = useStatus()
  const commands = useCommands()
  useNearby() // from the start, so that the list is there when it is needed
  const members = status?.members.filter((member) => !member.removed) ?? []
  const blocked = changesDisabledReason(status)
  const isOut =
    status?.device.role === 'removed' || status?.copy === 'older' || status?.copy === 'forked'
  const isNew = members.length === 1 && status?.notes.total === 0
  // The order stays while the screen is open, so that the progress and the result appear where the code was.
  const [leadsWithJoin, setLeadsWithJoin] = useState<boolean | null>(null)
  if (leadsWithJoin === null && status !== null) setLeadsWithJoin(isNew)
  // A member offers its code under Advanced, because joining takes it out of its group.
  const join = <JoinerCode reason={members.length > 1 ? null : isNew ? 'new' : 'alone'} />
  return (
    <>
      <header className="pane-bar devices-bar">
        {before}
        <h2 className="list-title">{t('Devices')}</h2>
        <Button variant="quiet" onClick={() => commands.run('go.activity')}>
          {t('Activity')}
        </Button>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <section className="devices" tabIndex={0} aria-label={t('Devices')} ref={focusWhenShown}>
        <div className="devices-content">
          <QueuedAdditions />
          {isOut ? (
            <RemovedPart status={status} />
          ) : (
            <>
              {leadsWithJoin ? join : null}
              {leadsWithJoin && members.length === 1 ? null : (
                <p className="devices-lead">
                  {status === null ? t('Checking your devices…') : introText(members)}
                </p>
              )}
              {blocked === null || status === null || isJoining(status) ? null : (
                <p className="devices-blocked" role="status">
                  {describeBlocked(status, blocked)}{' '}
                  <ManualLink
                    section={
                      isDeadlocked(status)
                        ? 'copied'
                        : (remedyOf(status.troubleI18n) ?? 'notSyncing')
                    }
                  />
                </p>
              )}
              <ul className="member-cards">
                {listedMembers(status).map((member) => (
                  <MemberCard key={member.id} member={member} />
                ))}
              </ul>
              <WaitingChangesPart />
              {status !== null && status.voting.sentence !== null ? (
                <VotingPart
                  voting={status.voting}
                  hasChoice={members.length > 4}
                  blocked={blocked}
                />
              ) : null}
              <AddDevice blocked={addingDisabledReason(status)} isNew={isNew} />
              {leadsWithJoin ? null : join}
              <PhonesPart />
              <RemovedDevices status={status} />
              <Checkup />
              <Advanced />
            </>
          )}
        </div>
      </section>
    </>
  )
}

function describeBlocked(status: Status, reason: string): string {
  if (isDeadlocked(status)) {
    return t(
      'Your other device was opened from an older copy of its data, and can no longer sync. When you add a device, this one starts a new group with all its notes. Then add each computer that has a copy.',
    )
  }
  return addingDisabledReason(status) === null
    ? t('You can’t rename or remove devices right now. {reason}', { reason })
    : t('You can’t add, rename or remove devices right now. {reason}', { reason })
}

function RemovedDevices({ status }: { readonly status: Status | null }) {
  const present = new Set(status?.members.filter(({ removed }) => !removed).map(({ name }) => name))
  // A device that rejoined or recovered is still listed as removed under its old id. Hide it by name.
  const removed = status?.members.filter(({ removed, name }) => removed && !present.has(name)) ?? []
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
