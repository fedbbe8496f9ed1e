import type { BackupStatus } from '../../src-shared/ipc/backup-calls.ts'

const dayMs = 86_400_000
const clock = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' })
const date = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric' })

/** "today at 04:10", "yesterday at 04:10" or "on 3 May 2026 at 04:10". */
export function backupTime(time: string, now: number): string {
  const at = new Date(time)
  if (Number.isNaN(at.getTime())) return 'at an unknown time'
  const isOn = (ms: number) => new Date(ms).toDateString() === at.toDateString()
  const day = isOn(now) ? 'today' : isOn(now - dayMs) ? 'yesterday' : `on ${date.format(at)}`
  return `${day} at ${clock.format(at)}`
}

export interface BackupSummary {
  readonly text: string
  readonly needsAttention: boolean
}

export function summaryOf(
  { isRunning, error, isOverdue, verifiedAt }: BackupStatus,
  now: number,
): BackupSummary {
  if (isRunning) return { text: 'Backing up…', needsAttention: false }
  if (error !== null) return { text: 'The last backup failed', needsAttention: true }
  if (isOverdue) return { text: 'Backup is overdue', needsAttention: true }
  const text =
    verifiedAt === null ? 'No backup yet' : `Backed up and verified ${backupTime(verifiedAt, now)}`
  return { text, needsAttention: false }
}
