import { DatabaseBackup, FolderSync } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'

const Backups = defer(async () => (await import('./backup-settings.tsx')).BackupsPage)
const Mirror = defer(async () => (await import('./mirror-settings.tsx')).MirrorPage)

export const backupFeature: Feature = {
  settings: [
    {
      command: 'backups.open',
      title: t('Backups'),
      icon: DatabaseBackup,
      section: 'backups',
      Content: Backups,
    },
    {
      command: 'mirror.open',
      title: t('Mirror'),
      icon: FolderSync,
      section: 'mirror',
      Content: Mirror,
    },
  ],
}
