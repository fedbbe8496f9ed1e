import { CircleAlert, ShieldCheck } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { BackupStatus, MirrorStatus } from '../../../src-shared/ipc/backup-calls.ts'
import { classes } from '../../ui/button.tsx'
import { useNow } from '../../ui/time.ts'
import { summaryOf } from './backup-time.ts'
import './backup.css'

interface BackupLineProps {
  readonly status: BackupStatus | undefined
  readonly onOpen: () => void
}

/** One line for the sidebar, once backups are in use. */
export function BackupLine({ status, onOpen }: BackupLineProps) {
  const now = useNow()
  if (status === undefined) return null
  const { folder, error, verifiedAt, isRunning } = status
  if (folder === null && error === null && verifiedAt === null && !isRunning) return null
  const { text, needsAttention } = summaryOf(status, now)
  const Icon = needsAttention ? CircleAlert : ShieldCheck
  return (
    <button
      type="button"
      className={classes('backup-line', needsAttention && 'attention')}
      onClick={onOpen}
    >
      <Icon size={15} aria-hidden />
      <span aria-live="polite">{text}</span>
    </button>
  )
}

interface MirrorLineProps {
  readonly status: MirrorStatus | null | undefined
  readonly onOpen: () => void
}

/** One line for the sidebar, while the mirror needs attention. */
export function MirrorLine({ status, onOpen }: MirrorLineProps) {
  if (!status || (status.error === null && status.skipped.length === 0)) return null
  return (
    <button type="button" className="backup-line attention" onClick={onOpen}>
      <CircleAlert size={15} aria-hidden />
      <span>
        {status.error === null ? t('The mirror skipped some files') : t('The mirror is paused')}
      </span>
    </button>
  )
}
