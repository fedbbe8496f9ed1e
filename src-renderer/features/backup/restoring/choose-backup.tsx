import { useEffect, useState } from 'react'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { useStatus } from '../../../bridge/status.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { classes } from '../../../ui/button.tsx'
import { ConfirmActions, type DialogProps, first } from '../../../ui/dialog.tsx'
import { Form, Radio } from '../../../ui/form.tsx'
import { useNow } from '../../../ui/time.ts'
import { backupTime, detailOf } from '../backup-time.ts'
import { FolderField } from '../folder-field.tsx'
import type { RestoreStart } from './restore-start.ts'

interface ChooseBackupProps extends DialogProps {
  readonly start: RestoreStart
  readonly onChoose: (backup: BackupInfo, folder: string) => void
}

export function ChooseBackup({ start, onChoose, onClose }: ChooseBackupProps) {
  const isBrowser = useBridge().shell === 'browser'
  const status = useStatus()?.backup
  const now = useNow()
  const [typed, setTyped] = useState(start.folder || (status?.folder ?? status?.lastFolder ?? ''))
  const [picked, setPicked] = useState<string | null>(null)
  const folder = typed.trim()
  const response = useCall('restoring/find', { folder }, { enabled: folder !== '', gcTime: 0 })
  const found = folder === '' ? null : response.data
  const backups = found?.ok ? found.value : []
  const chosen = backups.find(({ path }) => path === picked) ?? backups[0]
  const isResumed = start.isChosen === true && chosen?.path === start.folder
  useEffect(() => {
    if (isResumed) onChoose(chosen, folder)
  })
  const hasSeveralSets = new Set(backups.map(setOf)).size > 1
  return (
    <Form onSubmit={() => chosen !== undefined && onChoose(chosen, folder)}>
      <div className="dialog-body backups">
        <p>
          {t(
            'This brings back all notes with their dates and history, Trash, conflicts and attachments.',
          )}
        </p>
        {isBrowser ? <p>{t('Type the folder’s path on the computer where Quire runs.')}</p> : null}
        <FolderField {...first} label={t('Backup folder')} value={typed} onChange={setTyped} />
        <p className="backup-message" role="status">
          {found?.ok === false ? errorText(found.error) : null}
        </p>
        {backups.length === 0 ? null : (
          <div role="radiogroup" aria-label={t('Backups')} className="restore-options">
            {backups.map((backup) => (
              <Radio
                key={backup.path}
                name="backup"
                checked={backup === chosen}
                onChange={() => setPicked(backup.path)}
              >
                <span className="backup-when">{backupTime(backup.createdAt, now)}</span>
                <small className={classes(!backup.verified && 'attention')}>
                  {detailOf(backup, false)}
                  {hasSeveralSets && backup.isLocked ? ` · ${setOf(backup)}` : null}
                </small>
              </Radio>
            ))}
          </div>
        )}
      </div>
      <ConfirmActions
        label={t('Continue')}
        blocked={chosen === undefined ? t('Choose a folder first.') : null}
        onCancel={onClose}
      />
    </Form>
  )
}

/** The name of its device's folder, which is all that tells locked backups of two devices apart. */
function setOf({ path }: BackupInfo): string {
  return path.split(/[/\\]/).at(-2) ?? ''
}
