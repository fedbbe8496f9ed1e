import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge-service.ts'
import { useStatus } from '../../bridge/status.ts'
import { BackupSettings } from './backup-settings.tsx'
import { MirrorSettings } from './mirror-settings.tsx'

export function BackupsPage() {
  const bridge = useBridge()
  const status = useStatus()?.backup
  if (status === undefined) return <p>{t('Loading…')}</p>
  return <BackupSettings bridge={bridge} status={status} />
}

export function MirrorPage() {
  const bridge = useBridge()
  const status = useStatus()
  if (status === null) return <p>{t('Loading…')}</p>
  return <MirrorSettings bridge={bridge} status={status.mirror ?? null} />
}
