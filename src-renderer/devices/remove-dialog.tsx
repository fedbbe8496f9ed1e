import { useEffect, useState } from 'react'
import type { DeviceId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Consequences, MemberStatus } from '../../src-shared/ipc/contract.ts'
import { Button } from '../ui/button.tsx'
import { Dialog, DialogActions } from '../ui/dialog.tsx'
import { first } from '../ui/first-focus.ts'
import { useStore } from '../ui/store.ts'
import { RecoverDialog } from './advanced.tsx'
import { useDevices } from './devices-store.ts'

interface RemoveDialogProps {
  readonly member: MemberStatus
  readonly blocked: string | null
  readonly onClose: () => void
}

/** Shows the consequences before the user can remove a member. */
export function RemoveDialog({ member, blocked, onClose }: RemoveDialogProps) {
  const devices = useDevices()
  const [consequences, setConsequences] = useState<Consequences | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const [isBusy, setBusy] = useState(false)
  const [successor, setSuccessor] = useState<DeviceId | null>(null)
  const [isRecovering, setRecovering] = useState(false)
  const { status } = useStore(devices)
  const copies = status?.members.filter(({ role, removed }) => role === 'learner' && !removed) ?? []
  // Without a leader no removal can commit (one of two devices is lost, for example), so offer recovery.
  const leadsToRecover = !member.isSelf && status?.cluster.leaderId === null
  useEffect(() => {
    let isCurrent = true
    void devices.consequences(member.id).then((response) => {
      if (isCurrent) setConsequences(response)
    })
    return () => {
      isCurrent = false
    }
  }, [devices, member.id])
  const remove = async (): Promise<void> => {
    setBusy(true)
    const error = await devices.remove(member.id, successor)
    setBusy(false)
    if (error === null) onClose()
    else setProblem(error)
  }
  if (isRecovering) return <RecoverDialog onClose={onClose} />
  const confirmLabel = member.isSelf ? t('Leave group') : t('Remove device')
  const busy = member.isSelf ? t('Leaving…') : t('Removing…')
  return (
    <Dialog
      title={member.isSelf ? t('Leave the group?') : t('Remove {name}?', { name: member.name })}
      onClose={onClose}
    >
      <div className="dialog-body" role="status" aria-live="polite">
        {consequences === null ? <p>{t('Checking…')}</p> : null}
        <ul className="consequences">
          {consequences?.lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
        {problem === null ? null : <p className="problem">{problem}</p>}
        {member.role === 'voter' && copies.length > 0 ? (
          <label className="successor">
            {t('Replace with')}
            <select
              value={successor ?? ''}
              onChange={(event) => setSuccessor(event.target.value || null)}
            >
              <option value="">{t('Automatic')}</option>
              {copies.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        ) : null}
      </div>
      <DialogActions>
        <Button {...first} onClick={onClose}>
          {t('Cancel')}
        </Button>
        {leadsToRecover ? (
          <Button onClick={() => setRecovering(true)}>{t('Recover with this copy…')}</Button>
        ) : null}
        <Button
          variant="danger"
          blocked={blocked ?? disabledReason(consequences, isBusy)}
          onClick={() => void remove()}
        >
          {isBusy ? busy : confirmLabel}
        </Button>
      </DialogActions>
    </Dialog>
  )
}

function disabledReason(consequences: Consequences | null, isBusy: boolean): string | null {
  if (isBusy) return t('Waiting for your other devices.')
  if (consequences === null) return t('Please wait.')
  return consequences.allowed
    ? null
    : (consequences.lines.at(-1) ?? t('This isn’t possible right now.'))
}
