/** Leads through the loss of a device. The device decides each step, and decides again as others come and go. Loaded on first use. */
import { useState } from 'react'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { LossAnswers, LossPlan } from '../../../../src-shared/ipc/devices.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, DoneActions, first } from '../../../ui/dialog.tsx'
import { LineList } from '../consequences.tsx'
import { Problem } from '../parts.tsx'
import { RecoverDialog } from '../recover-dialog.tsx'
import { Questions } from './questions.tsx'
import './lost.css'

interface LostProps extends DialogProps {
  readonly id: DeviceId
  readonly name: string
}

const pollMs = 1_000

export function LostDialog({ id, name, onClose }: LostProps) {
  const [answers, setAnswers] = useState<LossAnswers>({ [id]: 'lost' })
  /** The plan that a recovery follows. The device has none for the old group afterward. */
  const [recovering, setRecovering] = useState<LossPlan | null>(null)
  const current = useCall('devices/loss-plan', { answers }, { refetchInterval: pollMs, gcTime: 0 })
  const plan = recovering ?? current.data
  const title = t('{name} is lost', { name })
  const onBack = Object.keys(answers).length > 1 ? () => setAnswers({ [id]: 'lost' }) : undefined
  if (plan === null) {
    return (
      <Dialog key="checking" title={title} onClose={onClose}>
        <div className="dialog-body" role="status">
          <p>{current.error ?? t('Checking…')}</p>
        </div>
      </Dialog>
    )
  }
  const step = { title, plan, onBack, onClose }
  switch (plan.step) {
    case 'ask':
      return (
        <Questions
          title={title}
          asked={plan.asked}
          onAnswer={(given) => setAnswers({ ...answers, ...given })}
          onClose={onClose}
        />
      )
    case 'remove':
    case 'wait':
      return <Removal {...step} name={name} answers={answers} />
    case 'recover':
      return (
        <RecoverDialog
          {...step}
          onRunning={(isRunning) => setRecovering(isRunning ? plan : null)}
        />
      )
    case 'done':
      return (
        <Dialog key="done" title={t('Done')} onClose={onClose}>
          <div className="dialog-body" role="status">
            <p>{t('{name} was removed, and can no longer connect.', { name })}</p>
            <LineList lines={plan.after} />
          </div>
          <DoneActions {...first} onClick={onClose} />
        </Dialog>
      )
  }
}

interface RemovalProps extends DialogProps {
  readonly name: string
  readonly title: string
  readonly plan: LossPlan
  readonly answers: LossAnswers
  readonly onBack: (() => void) | undefined
}

/** The removal happens now, or when a majority is online. Either way the device does it, also if this dialog is closed. */
function Removal({ name, title, plan, answers, onBack, onClose }: RemovalProps) {
  const { call } = useBridge()

  const [isMarked, setMarked] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  const isWaiting = plan.step === 'wait'
  const mark = async (): Promise<void> => {
    const error = await errorMessageOf(call('devices/mark-lost', { answers }))
    setProblem(error)
    setMarked(error === null)
  }
  const confirmLabel = isWaiting ? t('Wait and remove') : t('Remove device')
  const progress = isWaiting ? t('Waiting to remove {name}', { name }) : t('Removing…')
  return (
    <Dialog title={isMarked ? progress : title} onClose={onClose}>
      <div className="dialog-body" role="status">
        <LineList lines={plan.lines} />
        <Problem text={problem} />
      </div>
      <DialogActions>
        {isMarked || onBack === undefined ? null : <Button onClick={onBack}>{t('Back')}</Button>}
        {isMarked ? null : (
          <Button {...first} onClick={onClose}>
            {t('Cancel')}
          </Button>
        )}
        {/* One button for both, so that it keeps the focus. */}
        <Button variant={isMarked ? 'plain' : 'danger'} onClick={isMarked ? onClose : mark}>
          {isMarked ? t('Close') : confirmLabel}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
