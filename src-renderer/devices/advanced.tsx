import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { Button } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { DestructiveDialog } from './destructive-dialog.tsx'
import { useDevices } from './devices-store.ts'
import { JoinerCode } from './joiner-code.tsx'

/** Rarely needed: recovery after devices were lost permanently. */
export function Advanced() {
  const devices = useDevices()
  const { status } = useStore(devices)
  const [isOpen, setOpen] = useState(false)
  if (status === null) return null
  const others = status.members.filter(({ removed, isSelf }) => !removed && !isSelf)
  const isStranded = others.length > 0 && status.cluster.leaderId === null
  return (
    <details className="devices-part advanced">
      <summary>
        <ChevronRight size={15} aria-hidden className="advanced-arrow" /> {t('Advanced')}
      </summary>
      <h3>{t('Recover with this copy')}</h3>
      <p>
        {t(
          'If too many of your devices are lost for good, syncing stops. This device can start a new group with its notes, and you can add your other devices again.',
        )}
      </p>
      <Button
        blocked={
          isStranded
            ? null
            : others.length === 0
              ? t('This is the only device, so there is nothing to recover.')
              : t(
                  'Enough devices are online, so recovery isn’t needed. Remove a lost device instead.',
                )
        }
        onClick={() => setOpen(true)}
      >
        {t('Recover with this copy…')}
      </Button>
      {isStranded ? <JoinerCode reason="stranded" /> : null}
      {isOpen ? <RecoverDialog onClose={() => setOpen(false)} /> : null}
    </details>
  )
}

export function RecoverDialog({ onClose }: { readonly onClose: () => void }) {
  const devices = useDevices()
  return (
    <DestructiveDialog
      title={t('Recover with this copy?')}
      confirmLabel={t('Recover')}
      busy={t('Recovering…')}
      loadConsequences={devices.recovering}
      run={devices.recover}
      onClose={onClose}
    />
  )
}
