import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { Dot } from '../../ui/dot.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useNow } from '../../ui/time.ts'
import { cardState, isOffline, isShownAsNonVoting, learnerExplanation } from './card-state.ts'
import { changesDisabledReason } from './devices-store.ts'
import { useReportLost } from './lost/use-report-lost.tsx'
import { MemberAddress } from './member-address.tsx'
import { CardMenu, Problem, RenameForm, SyncProgress, UpdateAdvice } from './parts.tsx'
import { RemoveDialog } from './remove-dialog.tsx'

export function MemberCard({ member }: { readonly member: MemberStatus }) {
  const bridge = useBridge()
  const { run } = useCommands()
  const status = useStatus()
  const notes = status?.notes.total ?? 0
  const now = useNow()
  const reportLost = useReportLost(member)
  const [state, setState] = useState<'idle' | 'renaming' | 'readdressing' | 'removing'>('idle')
  const [problem, setProblem] = useState<string | null>(null)
  const blocked = changesDisabledReason(status)
  const isBehind = isCatchingUp(member, notes)
  const isNonVoting = isShownAsNonVoting(member, notes)
  const isAlone = status?.members.every(({ isSelf, removed }) => isSelf || removed)
  const promote = async (call: 'devices/lead' | 'devices/vote'): Promise<void> =>
    setProblem(await errorMessageOf(bridge.call(call, { id: member.id })))
  const unmark = async (): Promise<void> => {
    const answers = { [member.id]: 'meets' as const }
    setProblem(await errorMessageOf(bridge.call('devices/mark-lost', { answers })))
  }
  const rename = async (name: string): Promise<void> =>
    setProblem(await errorMessageOf(bridge.call('devices/rename', { id: member.id, name })))
  const close = (): void => setState('idle')
  const leadBlocked = blocked ?? leadDisabledReason(member, isBehind, status)
  const voteBlocked = blocked ?? (isOffline(member) ? t('This device is offline.') : null)
  const removeLabel = member.isSelf ? t('Leave the group…') : t('Remove…')
  const items = [
    menuItem(t('Rename…'), () => setState('renaming'), blocked),
    !member.isSelf && menuItem(t('Change address…'), () => setState('readdressing')),
    !member.isLeader && menuItem(t('Make leader'), () => void promote('devices/lead'), leadBlocked),
    isNonVoting && menuItem(t('Let it vote'), () => void promote('devices/vote'), voteBlocked),
    menuItem(t('Sync details…'), () => run('status.details')),
    !isAlone && { ...menuItem(removeLabel, () => setState('removing')), startsGroup: true },
    !member.isSelf && menuItem(t('This device is lost…'), reportLost),
  ].filter((item) => item !== false)
  return (
    <li className="member-card" data-device={member.id} tabIndex={-1}>
      <Dot
        isCatchingUp={isBehind}
        isJoining={member.isJoining}
        online={member.online}
        isSelf={member.isSelf}
      />
      <div className="member-card-body">
        {state === 'renaming' ? (
          <RenameForm
            name={member.name}
            givenName={member.givenName ?? member.name}
            onRename={(name) => void rename(name)}
            onClose={close}
          />
        ) : (
          <p className="member-card-name">
            {member.name}
            {member.isSelf ? <span> {t('this device')}</span> : null}
            {member.isLeader && !isAlone ? <span className="is-leader">{t('Leader')}</span> : null}
            {isNonVoting ? (
              <span className="copy" title={learnerExplanation(status)}>
                {t('Non-voting')}
              </span>
            ) : null}
          </p>
        )}
        <p className="member-card-state">{cardState(member, status, now)}</p>
        {member.isLost ? (
          <p className="member-card-state">
            {member.markedOn === undefined
              ? t('Marked as lost. It is removed as soon as enough devices are online.')
              : t('Marked as lost on {name}, so this device doesn’t sync with it.', {
                  name: member.markedOn,
                })}{' '}
            <button type="button" className="member-card-details" onClick={() => void unmark()}>
              {t('Don’t remove')}
            </button>
          </p>
        ) : null}
        {member.needsUpdate ? <UpdateAdvice name={member.name} /> : null}
        {member.isUnmet && !member.needsUpdate ? (
          <p className="member-card-state">
            {t(
              'It hasn’t met this device yet. If they don’t connect, show a code on it under Advanced, and enter it here under Add a device.',
            )}
          </p>
        ) : null}
        {member.version === undefined ? null : (
          <p className="member-card-state">{t('Version {version}', { version: member.version })}</p>
        )}
        {member.isSelf ? null : (
          <MemberAddress member={member} isEditing={state === 'readdressing'} onDone={close} />
        )}
        {isBehind && member.holds !== null ? (
          <SyncProgress
            label={t('{name} is catching up', { name: member.name })}
            done={member.holds}
            total={notes}
          />
        ) : null}
        <Problem text={problem} />
      </div>
      <CardMenu name={member.name} items={items} />
      {state === 'removing' ? (
        <RemoveDialog member={member} blocked={blocked} onClose={close} />
      ) : null}
    </li>
  )
}

function leadDisabledReason(
  member: MemberStatus,
  isBehind: boolean,
  status: Status | null,
): string | null {
  if (isBehind) return t('This device is still catching up.')
  if (member.role === 'learner') return learnerExplanation(status)
  return isOffline(member) ? t('This device is offline.') : null
}

/** `blocked`: why it cannot be chosen now. */
function menuItem(label: string, run: () => void, blocked: string | null = null): MenuItem {
  return blocked === null ? { label, run } : { label, run, detail: blocked, isDisabled: true }
}
