/** Restores a whole backup. The steps: choose it, decide about encryption, and restore. */
import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import type { RestorePlan } from '../../../../src-shared/ipc/restoring.ts'
import { useCall, useQueries } from '../../../bridge/use-call.ts'
import { Dialog, type DialogProps, DoneActions } from '../../../ui/dialog.tsx'
import { ManualLink } from '../../../workspace/manual-link.tsx'
import { ChooseBackup } from './choose-backup.tsx'
import { type EncryptionAnswer, EncryptionChoice } from './encryption-choice.tsx'
import { RestoreForm } from './restore-form.tsx'
import { RestoreProgressView, RestoreReport } from './restore-progress.tsx'
import type { RestoreStart } from './restore-start.ts'
import { useRestore } from './use-restore.ts'
import '../backup.css'
import './restore.css'

interface Answer extends EncryptionAnswer {
  readonly target: RestorePlan['target']
}

export function RestoreDialog({ onClose, ...given }: DialogProps & RestoreStart) {
  const { refresh } = useQueries()
  // A collection that was empty may have got a note meanwhile.
  const restore = useRestore(() => refresh('restoring/plan'))
  const { data: plan, isAnswered } = useCall('restoring/plan', null)
  const [start, setStart] = useState<RestoreStart>(given)
  const [backup, setBackup] = useState<BackupInfo | null>(null)
  /** The answer holds for the target that it was given for. */
  const [answer, setAnswer] = useState<Answer | null>(null)
  const { state } = restore
  const choose = (chosen: BackupInfo | null): void => {
    restore.reset()
    setBackup(chosen)
    if (chosen === null) setAnswer(null)
  }

  const content = () => {
    if (state.kind === 'restored') return <RestoreReport restored={state} onClose={onClose} />
    if (plan === null || !isAnswered) return <p className="dialog-body">{t('Loading…')}</p>
    if (plan.target === 'nowhere') return <NotHere onClose={onClose} />
    if (backup === null) {
      const onChoose = (chosen: BackupInfo, folder: string): void => {
        setStart({ folder })
        choose(chosen)
      }
      return <ChooseBackup start={start} onChoose={onChoose} onClose={onClose} />
    }
    const isEncrypted = answer?.target === plan.target ? answer.isEncrypted : null
    const onBack = () => choose(null)
    if (isEncrypted === null && offersEncryption(plan, backup)) {
      const onAnswer = (chosen: EncryptionAnswer) => setAnswer({ ...chosen, target: plan.target })
      return <EncryptionChoice plan={plan} backup={backup} onAnswer={onAnswer} onBack={onBack} />
    }
    return (
      <RestoreForm
        backup={backup}
        newCollection={plan.target === 'here' ? null : { isEncrypted: isEncrypted === true }}
        givenSecret={answer?.secret ?? ''}
        restore={restore}
        onOpen={choose}
        onBack={onBack}
      />
    )
  }
  const isRunning = state.kind === 'running'
  return (
    <Dialog title={t('Restore a backup')} onClose={isRunning ? restore.cancel : onClose}>
      {/* The form keeps what was typed, for another try. */}
      <div className="restore-step" hidden={isRunning}>
        {content()}
      </div>
      {isRunning ? (
        <RestoreProgressView isCanceling={state.isCanceling} onCancel={restore.cancel} />
      ) : null}
    </Dialog>
  )
}

/** Notes that were encrypted so far must not become readable unasked. */
function offersEncryption({ target, isEncrypted }: RestorePlan, backup: BackupInfo): boolean {
  return target === 'here' ? backup.isEncrypted && !isEncrypted : backup.isEncrypted || isEncrypted
}

function NotHere({ onClose }: DialogProps) {
  return (
    <>
      <div className="dialog-body">
        <p>
          {t(
            'This collection already has notes, attachments or other devices, so a backup can’t take its place. To restore everything, run this on the computer where Quire runs, with a new folder and the folder of your backups:',
          )}
        </p>
        <code className="restore-command">quire serve --data-dir NEW --restore BACKUPS</code>
        <p>
          {t('To bring single notes into this collection, use Settings → Backups.')}{' '}
          <ManualLink section="restoring" />
        </p>
      </div>
      <DoneActions autoFocus onClick={onClose} />
    </>
  )
}
