import { Crown, LogOut, Pencil, Trash2, Vote } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { IconButton } from '../../ui/button.tsx'
import { Dot } from '../../ui/dot.tsx'
import { useNow } from '../../ui/time.ts'
import { cardState, isOffline, isShownAsNonVoting, learnerExplanation } from './card-state.ts'
import { changesDisabledReason } from './devices-store.ts'
import { useReportLost } from './lost/use-report-lost.tsx'
import { MemberAddress } from './member-address.tsx'
import { InlineForm, Problem, SyncProgress, UpdateAdvice } from './parts.tsx'
import { RemoveDialog } from './remove-dialog.tsx'

export function MemberCard({ member }: { readonly member: MemberStatus }) {
  const bridge = useBridge()
  const { run } = useCommands()
  const status = useStatus()
  const notes = status?.notes.total ?? 0
  const now = useNow()
  const reportLost = useReportLost(member)
  const [state, setState] = useState<'idle' | 'renaming' | 'removing'>('idle')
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
  const rename = async (name: string): Promise<void> => {
    setState('idle')
    if (name === '' || name === member.name) return
    setProblem(await errorMessageOf(bridge.call('devices/rename', { id: member.id, name })))
  }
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
          <InlineForm
            aria-label={t('New name for {name}', { name: member.name })}
            initial={member.name}
            maxLength={deviceNameLengthMax}
            onFocus={(event) => event.target.select()}
            confirmLabel={t('Rename')}
            onConfirm={(name) => void rename(name)}
            onCancel={() => setState('idle')}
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
            {t('Marked as lost. It is removed as soon as enough devices are online.')}{' '}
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
        {member.isSelf ? null : <MemberAddress member={member} />}
        <div className="member-card-links">
          <button
            type="button"
            className="member-card-details"
            onClick={() => run('status.details')}
          >
            {t('Sync details…')}
          </button>
          {member.isSelf ? null : (
            <button type="button" className="member-card-details" onClick={reportLost}>
              {t('This device is lost…')}
            </button>
          )}
        </div>
        {isBehind && member.holds !== null ? (
          <SyncProgress
            label={t('{name} is catching up', { name: member.name })}
            done={member.holds}
            total={notes}
          />
        ) : null}
        <Problem text={problem} />
      </div>
      <div className="member-card-actions" hidden={state === 'renaming'}>
        {member.isLeader ? null : (
          <IconButton
            label={t('Make {name} the leader', { name: member.name })}
            blocked={blocked ?? leadDisabledReason(member, isBehind, status)}
            onClick={() => void promote('devices/lead')}
          >
            <Crown size={16} aria-hidden />
          </IconButton>
        )}
        {isNonVoting ? (
          <IconButton
            label={t('Make {name} a voting device', { name: member.name })}
            blocked={blocked ?? (isOffline(member) ? t('This device is offline.') : null)}
            onClick={() => void promote('devices/vote')}
          >
            <Vote size={16} aria-hidden />
          </IconButton>
        ) : null}
        <IconButton
          label={t('Rename {name}', { name: member.name })}
          blocked={blocked}
          onClick={() => setState('renaming')}
        >
          <Pencil size={16} aria-hidden />
        </IconButton>
        {isAlone ? null : (
          <IconButton
            label={
              member.isSelf ? t('Leave the group…') : t('Remove {name}…', { name: member.name })
            }
            onClick={() => setState('removing')}
          >
            {member.isSelf ? <LogOut size={16} aria-hidden /> : <Trash2 size={16} aria-hidden />}
          </IconButton>
        )}
      </div>
      {state === 'removing' ? (
        <RemoveDialog member={member} blocked={blocked} onClose={() => setState('idle')} />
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

const deviceNameLengthMax = 64
