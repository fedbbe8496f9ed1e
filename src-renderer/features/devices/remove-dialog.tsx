import { useState } from 'react'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { Options } from '../../ui/form.tsx'
import { ConsequenceList, consequencesOf, notAllowedReason } from './consequences.tsx'
import { useReportLost } from './lost/use-report-lost.tsx'

interface RemoveDialogProps extends DialogProps {
  readonly member: MemberStatus
  readonly blocked: string | null
}

/** Shows the consequences before the user can remove a member. */
export function RemoveDialog({ member, blocked, onClose }: RemoveDialogProps) {
  const bridge = useBridge()
  const { id } = member
  const consequences = consequencesOf(useCall('devices/consequences', { id }))
  const [problem, setProblem] = useState<string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const [successor, setSuccessor] = useState<DeviceId | null>(null)
  const reportLost = useReportLost(member)
  const status = useStatus()
  const learners =
    status?.members.filter(({ role, removed }) => role === 'learner' && !removed) ?? []
  // Without a leader no removal can commit (one of two devices is lost, for example), so offer the way for that.
  const mayBeLost = !member.isSelf && status?.cluster.leaderId === null
  const onLost = (): void => {
    onClose()
    reportLost()
  }
  const remove = async (): Promise<void> => {
    setBusy(true)
    const error = await errorMessageOf(bridge.call('devices/remove', { id, successor }))
    setBusy(false)
    if (error === null) onClose()
    else setProblem(error)
  }
  const confirmLabel = member.isSelf ? t('Leave group') : t('Remove device')
  const busy = member.isSelf ? t('Leaving…') : t('Removing…')
  return (
    <Dialog
      title={member.isSelf ? t('Leave the group?') : t('Remove {name}?', { name: member.name })}
      onClose={onClose}
    >
      <div className="dialog-body" role="status" aria-live="polite">
        <ConsequenceList of={consequences} />
        {problem === null ? null : <p className="problem">{problem}</p>}
        {member.role === 'voter' && learners.length > 0 ? (
          <label className="successor">
            {t('Give the vote to')}
            <select
              value={successor ?? ''}
              onChange={(event) => setSuccessor(event.target.value || null)}
            >
              <option value="">{t('Automatic')}</option>
              <Options of={learners.map(({ id, name }) => [id, name])} />
            </select>
          </label>
        ) : null}
      </div>
      <DialogActions>
        <Button {...first} onClick={onClose}>
          {t('Cancel')}
        </Button>
        {mayBeLost ? <Button onClick={onLost}>{t('This device is lost…')}</Button> : null}
        <Button
          variant="danger"
          blocked={
            blocked ??
            (isBusy ? t('Waiting for your other devices.') : notAllowedReason(consequences))
          }
          onClick={() => void remove()}
        >
          {isBusy ? busy : confirmLabel}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
