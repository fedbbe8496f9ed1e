import { LockKeyhole } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'

const Content = defer(async () => (await import('./encryption-page.tsx')).EncryptionPage, {
  isPreloaded: false,
})

export const encryptionFeature: Feature = {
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
