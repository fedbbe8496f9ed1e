import { CircleAlert } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import { useStatusStore } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { useSelected } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { summaryOf } from './backup-time.ts'
import './backup.css'

/** One line for the sidebar, while backups need attention. */
export function BackupLine() {
  const { run } = useCommands()
  const status = useSelected(useStatusStore(), (all) => all?.backup)
  const now = useNow()
  if (status === undefined) return null
  // A warning stays until the next backup has succeeded.
  const { text, needsAttention } = summaryOf({ ...status, isRunning: false }, now)
  if (!needsAttention) return null
  return (
    <button type="button" className="backup-line attention" onClick={() => run('backups.open')}>
      <CircleAlert size={15} aria-hidden />
      <span role="alert">{text}</span>
    </button>
  )
}

/** One line for the sidebar, while the mirror needs attention. */
export function MirrorLine() {
  const { run } = useCommands()
  const status = useSelected(useStatusStore(), (all) => all?.mirror)
  const problem = status ? problemOf(status) : null
  if (problem === null) return null
  return (
    <button type="button" className="backup-line attention" onClick={() => run('mirror.open')}>
      <CircleAlert size={15} aria-hidden />
      <span>{problem}</span>
    </button>
  )
}

function problemOf({ error, warning, skipped, encoding, deleted }: MirrorStatus): string | null {
  if (error !== null) return t('The mirror is paused')
  if (warning !== undefined) return t('The mirror folder is shared')
  if (encoding?.choices.some(({ sample }) => sample !== ''))
    return t('The mirror can’t read some files. Choose their encoding')
  if (deleted !== undefined)
    return t(
      '{count, plural, one {# deleted file is} other {# deleted files are}} back in the mirror',
      {
        count: deleted.length,
      },
    )
  return skipped.length > 0 ? t('The mirror skipped some files') : null
}
