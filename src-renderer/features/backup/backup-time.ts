import { t } from '../../../src-shared/i18n/translate.ts'
import type { BackupInfo, BackupStatus } from '../../../src-shared/ipc/backups.ts'
import { calendarDate, clockTime, sameDay } from '../../ui/time.ts'

const dayMs = 86_400_000

/** "today at 04:10", "yesterday at 04:10" or "3 May 2026 at 04:10". */
export function backupTime(iso: string, now: number): string {
  const at = Date.parse(iso)
  const time = clockTime(iso)
  if (Number.isNaN(at)) return t('unknown date')
  if (sameDay(at, now)) return t('today at {time}', { time })
  if (sameDay(at, now - dayMs)) return t('yesterday at {time}', { time })
  return t('{date} at {time}', { date: calendarDate(iso), time })
}

export interface BackupSummary {
  readonly text: string
  readonly needsAttention: boolean
}

export function summaryOf(
  { isRunning, error, isOverdue, verifiedAt, missingFiles }: BackupStatus,
  now: number,
): BackupSummary {
  if (isRunning) return { text: t('Backing up…'), needsAttention: false }
  if (error !== null) return { text: t('The last backup failed'), needsAttention: true }
  if (isOverdue) return { text: t('Backup is overdue'), needsAttention: true }
  if (missingFiles !== undefined) {
    const text = t(
      'The last backup lacks {count, plural, one {# attachment} other {# attachments}}',
      {
        count: missingFiles,
      },
    )
    return { text, needsAttention: true }
  }
  const text =
    verifiedAt === null
      ? t('No backup yet')
      : t('Backed up and verified {time}', { time: backupTime(verifiedAt, now) })
  return { text, needsAttention: false }
}

export function detailOf(backup: BackupInfo, shouldBeEncrypted: boolean): string {
  const { verified, notes, device, missingFiles: count, missingNotes, isEncrypted } = backup
  if (!verified) return t('Damaged')
  if (backup.isLocked) return t('Encrypted')
  const parts = [t('{count, plural, one {# note} other {# notes}}', { count: notes })]
  if (backup.dataNotes)
    parts.push(
      t('{count, plural, one {# canvas or base} other {# canvases and bases}}', {
        count: backup.dataNotes,
      }),
    )
  if (count > 0)
    parts.push(t('{count, plural, one {# attachment} other {# attachments}} missing', { count }))
  if (missingNotes > 0)
    parts.push(t('{count, plural, one {# note} other {# notes}} missing', { count: missingNotes }))
  parts.push(device)
  if (isEncrypted || shouldBeEncrypted)
    parts.push(isEncrypted ? t('Encrypted') : t('Not encrypted'))
  return parts.join(' · ')
}
