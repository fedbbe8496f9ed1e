import { useState } from 'react'
import type { MirrorStatus } from '../../src-shared/ipc/backup-calls.ts'
import { unlessLost, type WindowBridge } from '../bridge.ts'
import { Button, classes } from '../ui/button.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { FolderField } from './folder-field.tsx'
import './backup.css'

interface MirrorDialogProps {
  readonly bridge: WindowBridge
  readonly status: MirrorStatus | null
  readonly onClose: () => void
}

export function MirrorDialog({ bridge, status, onClose }: MirrorDialogProps) {
  const [folder, setFolder] = useState(status?.folder ?? '')
  const [rejection, setRejection] = useState<string | null>(null)
  const path = folder.trim()
  const isOn = status !== null && (path === status.folder || path === '')
  const error = rejection ?? status?.error ?? null
  const choose = (): void => {
    bridge
      .call('mirror/choose', { folder: isOn ? null : path })
      .then((chosen) => setRejection(chosen.ok ? null : chosen.error.message), unlessLost)
  }
  return (
    <Dialog title="Mirror to a folder" onClose={onClose}>
      <div className="dialog-body backups">
        <p
          className={classes('backup-summary', Boolean(status?.error) && 'attention')}
          role="status"
        >
          {summaryOf(status)}
        </p>
        <p>
          Quire keeps your notes in this folder as Markdown files, for other apps, git or a file
          backup. Files that are there, or that you add or change there, come into Quire. Deleting a
          file deletes no note.
        </p>
        <FolderField label="Mirror folder" value={folder} bridge={bridge} onChange={setFolder} />
        <div className="backup-actions">
          <Button
            look={isOn ? 'plain' : 'main'}
            blocked={isOn || path !== '' ? null : 'Choose a folder first.'}
            onClick={choose}
          >
            {isOn ? 'Stop mirroring' : 'Start mirroring'}
          </Button>
        </div>
        <p className="backup-message attention" role="status">
          {error}
        </p>
        {status === null || status.skipped.length === 0 ? null : (
          <ul className="backup-list" aria-label="Skipped files">
            {status.skipped.map(({ path, reason }) => (
              <li key={path}>
                <div>
                  <bdi>{path}</bdi>
                  <span className="backup-detail">Skipped: {reason}</span>
                </div>
              </li>
            ))}
          </ul>
        )}
      </div>
    </Dialog>
  )
}

function summaryOf(status: MirrorStatus | null): string {
  if (status === null) return 'Mirroring is off'
  if (status.error !== null) return 'The mirror is paused'
  return status.isUpToDate ? 'The mirror is up to date' : 'Updating the mirror…'
}
