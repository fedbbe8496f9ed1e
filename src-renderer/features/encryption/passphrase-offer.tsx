import { t } from '../../../src-shared/i18n/translate.ts'
import { useNotices } from '../../ui/announce.ts'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import type { Services } from '../../workspace/services.ts'
import { ChangePassphrase } from './secret-steps.tsx'
import './encryption.css'

/** Who unlocks with the recovery code has probably forgotten the passphrase. */
export function offerNewPassphrase({ dialogs }: Pick<Services, 'dialogs'>): void {
  dialogs.open((props) => <PassphraseOffer {...props} />)
}

function PassphraseOffer({ onClose }: DialogProps) {
  const notices = useNotices()
  const end = async (isDone: boolean): Promise<void> => {
    onClose()
    if (isDone) notices.notify(t('The passphrase was changed. Your recovery code stays the same.'))
  }
  return (
    <Dialog title={t('Forgot your passphrase?')} onClose={onClose}>
      <div className="dialog-body encryption">
        <ChangePassphrase onEnd={end}>
          <p>
            {t('You unlocked with your recovery code. Type it once more to set a new passphrase.')}
          </p>
        </ChangePassphrase>
      </div>
    </Dialog>
  )
}
