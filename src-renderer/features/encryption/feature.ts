import { LockKeyhole } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { whenConnected } from '../../bridge/bridge.ts'
import { defer } from '../../ui/deferred.tsx'
import { when } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'

const Content = defer(async () => (await import('./encryption-page.tsx')).EncryptionPage, {
  isPreloaded: false,
})

const KeySteps = defer(async () => (await import('./secret-steps.tsx')).KeySteps, {
  isPreloaded: false,
})

export function encryptionFeature(services: Services): Feature {
  return {
    start: () => followUnlocks(services),
    slots: { keySteps: KeySteps },
    settings: [
      {
        command: 'encryption.open',
        title: t('Encryption'),
        icon: LockKeyhole,
        section: 'encryptionAtRest',
        Content,
      },
    ],
  }
}

function followUnlocks(services: Services): void {
  const { bridge } = services
  const { lock } = bridge
  if (lock === undefined) return
  const offer = async (): Promise<void> => {
    if (await bridge.call('encryption/take-offer', null))
      (await import('./passphrase-offer.tsx')).offerNewPassphrase(services)
  }
  // An unlock opens the connection again.
  when(
    lock,
    () => lock.get()?.isEncrypted === true,
    () => whenConnected(bridge, offer),
  )
}
