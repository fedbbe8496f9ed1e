/** Makes a new root for the phones that are paired. It is loaded on first use. */
import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { ConfirmActions, Dialog, type DialogProps, DoneActions } from '../../../ui/dialog.tsx'
import { Problem } from '../parts.tsx'
import { Fingerprint, SetupAddress } from './install-step.tsx'
import { StepBody, useStepAction } from './step.tsx'
import { usePhones } from './use-phones.ts'

export function CertificateDialog({ onClose }: DialogProps) {
  const { call } = useBridge()
  const listener = usePhones()?.listener
  const [isReplaced, setIsReplaced] = useState(false)
  const { failure, run } = useStepAction(() => setIsReplaced(true))
  const replace = () => run(() => errorMessageOf(call('phones/replace-certificate', null)))
  if (isReplaced && listener?.fingerprint) {
    return (
      <Dialog title={t('Install the new certificate')} onClose={onClose}>
        <StepBody key="install">
          <p className="add-phone-caution">
            {t(
              'On each phone, remove the old certificate, and follow the guide until the new one is trusted. Keep the app: it needs no new pairing.',
            )}
          </p>
          <SetupAddress listener={listener} />
          <Fingerprint fingerprint={listener.fingerprint} />
        </StepBody>
        <DoneActions onClick={onClose} />
      </Dialog>
    )
  }
  return (
    <Dialog title={t('Replace the certificate?')} onClose={onClose}>
      <StepBody>
        <p>
          {t(
            'Every phone stops syncing until you install the new certificate on it. Its notes and pairing stay.',
          )}
        </p>
        <Problem text={failure} />
      </StepBody>
      <ConfirmActions label={t('Replace')} variant="danger" onClick={replace} onCancel={onClose} />
    </Dialog>
  )
}
