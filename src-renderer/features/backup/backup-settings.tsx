import { useState } from 'react'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { type CallError, causeOf, readField, type Text } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { BackupInfo, BackupStatus } from '../../../src-shared/ipc/backups.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button, classes } from '../../ui/button.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { useNow } from '../../ui/time.ts'
import { Explained } from '../../workspace/manual-link.tsx'
import { backupTime, detailOf, summaryOf } from './backup-time.ts'
import { EncryptionSettings } from './encryption-settings.tsx'
import { FolderField } from './folder-field.tsx'
import { RestoreNotes } from './restore-notes.tsx'
import { openRestore } from './restoring/open-restore.tsx'
import '../../ui/record-list.css'
import './backup.css'

export function BackupsPage() {
  const status = useStatus()?.backup
  return status === undefined ? <p>{t('Loading…')}</p> : <BackupSettings status={status} />
}

interface Result {
  readonly text: Text
  readonly isError: boolean
  /** Present if the call was refused because this device's backups are missing from the folder. */
  readonly startNew?: (() => void) | undefined
}

function BackupSettings({ status }: { readonly status: BackupStatus }) {
  const bridge = useBridge()
  const dialogs = useDialogs()
  const [folder, setFolder] = useState(status.folder ?? status.lastFolder ?? '')
  const [restoring, setRestoring] = useState<BackupInfo | null>(null)
  const [result, setResult] = useState<Result | null>(null)
  const now = useNow()
  const path = folder.trim()
  // Each backup or verification changes the list.
  const version = [status.verifiedAt, status.isEncrypted, result]
  const listed = useCall('backups/list', { folder: path || null }, { version }).data
  const backups = listed ?? []

  const run = (
    call: Promise<Outcome<unknown, CallError>>,
    busy: string | null = null,
    done: string | null = null,
  ): void => {
    const print = (text: string | null) =>
      setResult(text === null ? null : { text, isError: false })
    print(busy)
    call.then(
      (outcome) =>
        outcome.ok ? print(done) : setResult({ text: causeOf(outcome.error), isError: true }),
      unlessLost,
    )
  }

  const backUp = (name: 'backups/create' | 'backups/schedule', to: string, isNew = false): void => {
    setResult(null)
    bridge.call(name, { folder: to, startNew: isNew }).then((outcome) => {
      if (outcome.ok) return
      const isMissing = outcome.error.kind === 'to-confirm'
      const startNew = isMissing ? () => backUp(name, to, true) : undefined
      setResult({ text: causeOf(outcome.error), isError: true, startNew })
    }, unlessLost)
  }

  if (restoring !== null) {
    return <RestoreNotes key={restoring.path} backup={restoring} onOpen={setRestoring} />
  }
  const summary = summaryOf(status, now)
  const noFolder = path === '' ? t('Choose a folder first.') : null
  const isScheduled = status.folder !== null && (status.folder === path || path === '')
  const problem = readField(status, 'error') ?? readField(status, 'cleanupError')
  const { missingIn } = status
  const startNew =
    missingIn === undefined ? undefined : () => backUp('backups/create', missingIn, true)
  const message = result ?? (problem === null ? null : { text: problem, isError: true, startNew })
  return (
    <div className="backups">
      <p className={classes('backup-summary', summary.needsAttention && 'attention')} role="status">
        {summary.text}
      </p>
      <p>
        {t(
          'A backup contains your notes, their version history and attachments. Quire verifies each backup with a test restore.',
        )}
      </p>
      <FolderField label={t('Backup folder')} value={folder} onChange={setFolder} />
      <div className="backup-actions">
        <Button
          variant={isScheduled ? 'plain' : 'main'}
          blocked={isScheduled ? null : noFolder}
          onClick={() =>
            isScheduled
              ? run(bridge.call('backups/schedule', { folder: null }))
              : backUp('backups/schedule', path)
          }
        >
          {isScheduled ? t('Turn off daily backups') : t('Back up daily')}
        </Button>
        <Button
          blocked={status.isRunning ? t('A backup is running.') : noFolder}
          onClick={() => backUp('backups/create', path)}
        >
          {t('Back up now')}
        </Button>
        <Button onClick={() => openRestore({ dialogs }, { folder: path })}>
          {t('Restore a backup…')}
        </Button>
      </div>
      <p className={classes('backup-message', message?.isError && 'attention')} role="status">
        <Explained text={message?.text} />
      </p>
      {message?.startNew === undefined || status.isRunning ? null : (
        <div className="backup-actions">
          <Button onClick={message.startNew}>{t('Start new backups here')}</Button>
        </div>
      )}
      <EncryptionSettings
        status={status}
        folder={path}
        plainBackups={backups.filter(({ isEncrypted }) => !isEncrypted).length}
      />
      {listed?.length === 0 && path !== '' && !status.isRunning ? (
        <p className="backup-none">{t('There are no backups in this folder.')}</p>
      ) : null}
      {backups.length === 0 ? null : (
        <ul className="record-list" aria-label={t('Backups')}>
          {backups.map((backup) => (
            <li key={backup.path}>
              <div>
                <span className="backup-when">{backupTime(backup.createdAt, now)}</span>
                <small className={classes(!backup.verified && 'attention')}>
                  {detailOf(backup, status.isEncrypted)}
                </small>
              </div>
              <Button
                variant="quiet"
                blocked={
                  backup.isLocked
                    ? t(
                        'This backup needs its passphrase or the recovery code. Select Restore… to enter it.',
                      )
                    : null
                }
                onClick={() =>
                  run(
                    bridge.call('backups/verify', { path: backup.path }),
                    t('Verifying…'),
                    t('The backup from {time} is intact.', {
                      time: backupTime(backup.createdAt, now),
                    }),
                  )
                }
              >
                {t('Verify')}
              </Button>
              <Button variant="quiet" onClick={() => setRestoring(backup)}>
                {t('Restore…')}
              </Button>
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
