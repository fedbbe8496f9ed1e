import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { JoinerCode } from './joiner-code.tsx'
import { RecoverDialog } from './recover-dialog.tsx'

/** Rarely needed: a member's code, and the recovery of a group in which no device is lost. */
export function Advanced() {
  const status = useStatus()
  const [isRecovering, setRecovering] = useState(false)
  if (status === null) return null
  const others = status.members.filter(({ removed, isSelf }) => !removed && !isSelf)
  const isDamaged = status.trouble !== null || others.some(({ isCopied }) => isCopied)
  return (
    <>
      {others.length === 0 ? null : (
        <details className="devices-section advanced">
          <summary>
            <ChevronRight size={15} aria-hidden className="advanced-arrow" /> {t('Advanced')}
          </summary>
          {isDamaged ? (
            <>
              <h3>{t('Recover with this copy')}</h3>
              <p>
                {t(
                  'If your devices can no longer sync, this one can start a new group with its notes, and you can add the others again.',
                )}{' '}
                <ManualLink section="recover" />
              </p>
              <Button onClick={() => setRecovering(true)}>{t('Recover with this copy…')}</Button>
            </>
          ) : null}
          {status.copy === undefined ? <JoinerCode reason="member" /> : null}
        </details>
      )}
      {isRecovering ? <RecoverDialog onClose={() => setRecovering(false)} /> : null}
    </>
  )
}
