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
import { addingDisabledReason, isDeadlocked, useNearby } from './devices-store.ts'
import { introText } from './intro-text.ts'
import { JoinerCode } from './joiner-code.tsx'
import { MemberCard } from './member-card.tsx'
import { PhoneCards } from './phones/phone-cards.tsx'
import { QueuedAdditions } from './queued-additions.tsx'
import { RemovedPart } from './removed-part.tsx'
import { WaitingChangesPart } from './waiting-changes.tsx'

/** Lists the devices, and lets the user add one or join another group. All else is on the cards' menus, or under Advanced. */
export function DevicesScreen({ before }: Pick<PageProps, 'before'>) {
  const status = useStatus()
  const commands = useCommands()
  useNearby() // from the start, so that the list is there when it is needed
  const members = status?.members.filter((member) => !member.removed) ?? []
  const blocked = status && describeBlocked(status)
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
        <h2 className="list-title truncated">{t('Devices')}</h2>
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
              {blocked === null || status === null ? null : (
                <p className="devices-blocked" role="status">
                  {blocked}{' '}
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
              <PhoneCards />
              <AddDevice blocked={addingDisabledReason(status)} />
              {leadsWithJoin ? null : join}
              <WaitingChangesPart />
              <Advanced />
            </>
          )}
        </div>
      </section>
    </>
  )
}

/** Why no device can be added as usual; null if one can. The cards' menus say why their items are disabled. */
function describeBlocked(status: Status): string | null {
  if (isJoining(status)) return null
  if (isDeadlocked(status)) {
    return t(
      'Your other device was opened from an older copy of its data, and can no longer sync. When you add a device, this one starts a new group with all its notes. Then add each computer that has a copy.',
    )
  }
  const reason = addingDisabledReason(status)
  return reason && t('You can’t add, rename or remove devices right now. {reason}', { reason })
}
