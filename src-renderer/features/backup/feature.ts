import { DatabaseBackup, FolderSync } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { openRestore, resumeRestore } from './restoring/open-restore.tsx'

const Backups = defer(async () => (await import('./backup-settings.tsx')).BackupsPage)
const Mirror = defer(async () => (await import('./mirror-settings.tsx')).MirrorPage)
const FolderOffer = defer(async () => (await import('./mirror-question.tsx')).FolderOffer)

export function backupFeature(services: Services): Feature {
  return {
    commands: { 'backups.restore': () => openRestore(services, { folder: '' }) },
    slots: { folderOffer: FolderOffer },
    start: () => resumeRestore(services),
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
}
