import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { DestructiveDialog } from './destructive-dialog.tsx'
import { JoinerCode } from './joiner-code.tsx'

/** Rarely needed: recovery after devices were lost permanently. */
export function Advanced() {
  const status = useStatus()
  const [isOpen, setOpen] = useState(false)
  if (status === null) return null
  const others = status.members.filter(({ removed, isSelf }) => !removed && !isSelf)
  const isStranded = others.length > 0 && status.cluster.leaderId === null
  const notNeeded =
    others.length === 0
      ? t('This is the only device, so there is nothing to recover.')
      : t('Enough devices are online, so recovery isn’t needed. Remove a lost device instead.')
  return (
    <details className="devices-section advanced">
      <summary>
        <ChevronRight size={15} aria-hidden className="advanced-arrow" /> {t('Advanced')}
      </summary>
      <h3>{t('Recover with this copy')}</h3>
      <p>
        {t(
          'If too many of your devices are lost for good, syncing stops. This device can start a new group with its notes, and you can add your other devices again.',
        )}{' '}
        <ManualLink section="recover" />
      </p>
      <Button blocked={isStranded ? null : notNeeded} onClick={() => setOpen(true)}>
        {t('Recover with this copy…')}
      </Button>
      {isStranded && status.copy === undefined ? <JoinerCode reason="stranded" /> : null}
      {isOpen ? <RecoverDialog onClose={() => setOpen(false)} /> : null}
    </details>
  )
}

export function RecoverDialog({ onClose }: { readonly onClose: () => void }) {
  const { call } = useBridge()
  const recover = async (confirm: string): Promise<Outcome<string, string>> => {
    const recovered = await attempt(call('devices/recover', { confirm }))
    if (!recovered.ok) return recovered
    const { backup } = recovered.value
    return ok(
      t(
        'This device is now in a new group with all its notes. The previous data is saved in {backup}.',
        { backup },
      ),
    )
  }
  return (
    <DestructiveDialog
      title={t('Recover with this copy?')}
      confirmLabel={t('Recover')}
      busy={t('Recovering…')}
      preview="devices/recovering"
      run={recover}
      onClose={onClose}
    />
  )
}
