import { useEffect, useState } from 'react'
import type { Outcome } from '../../src-shared/base/outcome.ts'
import type { BackupInfo, BackupStatus } from '../../src-shared/ipc/backup-calls.ts'
import type { Refusal } from '../../src-shared/ipc/contract.ts'
import { unlessLost, type WindowBridge } from '../bridge.ts'
import { Button, classes } from '../ui/button.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { useNow } from '../ui/time.ts'
import { backupTime, summaryOf } from './backup-time.ts'
import { FolderField } from './folder-field.tsx'
import { countOf, RestoreNotes } from './restore-notes.tsx'
import './backup.css'

interface BackupDialogProps {
  readonly bridge: WindowBridge
  readonly status: BackupStatus
  readonly onClose: () => void
}

export function BackupDialog({ bridge, status, onClose }: BackupDialogProps) {
  const [folder, setFolder] = useState(status.folder ?? '')
  const [backups, setBackups] = useState<readonly BackupInfo[]>([])
  const [restoring, setRestoring] = useState<BackupInfo | null>(null)
  const [result, setResult] = useState<{ text: string; isError: boolean } | null>(null)
  const now = useNow()
  const path = folder.trim()
  // biome-ignore lint/correctness/useExhaustiveDependencies: each backup or verification changes the list.
  useEffect(() => {
    let isCurrent = true
    bridge
      .call('backups/list', { folder: path === '' ? null : path })
      .then((found) => isCurrent && setBackups(found), unlessLost)
    return () => {
      isCurrent = false
    }
  }, [bridge, path, status.verifiedAt, result])

  const run = (
    call: Promise<Outcome<unknown, Refusal>>,
    busy: string | null,
    done: string | null,
  ): void => {
    const say = (text: string | null) => setResult(text === null ? null : { text, isError: false })
    say(busy)
    call.then(
      (outcome) =>
        outcome.ok ? say(done) : setResult({ text: outcome.error.message, isError: true }),
      unlessLost,
    )
  }

  if (restoring !== null) {
    return (
      <Dialog
        title={`Restore from the backup made ${backupTime(restoring.createdAt, now)}`}
        onClose={onClose}
      >
        <RestoreNotes bridge={bridge} path={restoring.path} onBack={() => setRestoring(null)} />
      </Dialog>
    )
  }
  const summary = summaryOf(status, now)
  const noFolder = path === '' ? 'Choose a folder first.' : null
  const isScheduled = status.folder !== null && (status.folder === path || path === '')
  const message = result ?? (status.error === null ? null : { text: status.error, isError: true })
  return (
    <Dialog title="Backups" onClose={onClose}>
      <div className="dialog-body backups">
        <p
          className={classes('backup-summary', summary.needsAttention && 'attention')}
          role="status"
        >
          {summary.text}
        </p>
        <p>
          A backup holds your notes with their history and attachments. Quire restores each one on
          trial before it counts.
        </p>
        <FolderField label="Backup folder" value={folder} bridge={bridge} onChange={setFolder} />
        <div className="backup-actions">
          <Button
            look={isScheduled ? 'plain' : 'main'}
            blocked={isScheduled ? null : noFolder}
            onClick={() =>
              run(
                bridge.call('backups/schedule', { folder: isScheduled ? null : path }),
                null,
                null,
              )
            }
          >
            {isScheduled ? 'Turn off daily backups' : 'Back up daily'}
          </Button>
          <Button
            blocked={status.isRunning ? 'A backup is running.' : noFolder}
            onClick={() => run(bridge.call('backups/create', { folder: path }), null, null)}
          >
            Back up now
          </Button>
        </div>
        <p className={classes('backup-message', message?.isError && 'attention')} role="status">
          {message?.text}
        </p>
        {backups.length === 0 ? null : (
          <ul className="backup-list" aria-label="Backups">
            {backups.map((backup) => (
              <li key={backup.path}>
                <div>
                  <span className="backup-when">
                    {backupTime(backup.createdAt, now).replace(/^on /, '')}
                  </span>
                  <span className={classes('backup-detail', !backup.verified && 'attention')}>
                    {detailOf(backup)}
                  </span>
                </div>
                <Button
                  look="quiet"
                  onClick={() =>
                    run(
                      bridge.call('backups/verify', { path: backup.path }),
                      'Verifying…',
                      'This backup is intact.',
                    )
                  }
                >
                  Verify
                </Button>
                <Button look="quiet" onClick={() => setRestoring(backup)}>
                  Restore…
                </Button>
              </li>
            ))}
          </ul>
        )}
      </div>
    </Dialog>
  )
}

function detailOf({ verified, notes, device, missingFiles }: BackupInfo): string {
  if (!verified) return 'Damaged'
  const missing = missingFiles === 0 ? [] : [`${countOf(missingFiles, 'attachment')} missing`]
  return [countOf(notes, 'note'), ...missing, device].join(' · ')
}
