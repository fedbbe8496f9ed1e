import { useEffect, useState } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { errorText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { BackedUpNote, BackupInfo } from '../../src-shared/ipc/backup-calls.ts'
import { unlessLost, type WindowBridge } from '../bridge.ts'
import { Button } from '../ui/button.tsx'
import { useNow } from '../ui/time.ts'
import { backupTime } from './backup-time.ts'

/** More are found by typing. */
const visibleMax = 200

interface RestoreNotesProps {
  readonly bridge: WindowBridge
  readonly backup: BackupInfo
  readonly onBack: () => void
}

export function RestoreNotes({ bridge, backup, onBack }: RestoreNotesProps) {
  const { path, createdAt } = backup
  const now = useNow()
  const [notes, setNotes] = useState<readonly BackedUpNote[]>([])
  const [filter, setFilter] = useState('')
  const [chosen, setChosen] = useState<ReadonlySet<NoteId>>(new Set())
  const [message, setMessage] = useState(t('Reading the backup…'))
  useEffect(() => {
    bridge.call('backups/notes', { path }).then((read) => {
      setMessage(read.ok ? '' : errorText(read.error))
      if (read.ok) setNotes(read.value)
    }, unlessLost)
  }, [bridge, path])

  const found = notes.filter(({ title }) =>
    title.toLowerCase().includes(filter.trim().toLowerCase()),
  )
  const toggle = (id: NoteId): void => {
    const next = new Set(chosen)
    if (!next.delete(id)) next.add(id)
    setChosen(next)
  }
  const restore = (): void => {
    const ids = [...chosen]
    setChosen(new Set())
    setMessage(t('Restoring…'))
    bridge.call('backups/restore', { path, ids }).then((restored) => {
      setMessage(
        restored.ok
          ? t('{count, plural, one {# note} other {# notes}} restored.', {
              count: restored.value.length,
            })
          : errorText(restored.error),
      )
    }, unlessLost)
  }
  return (
    <>
      <div className="backups">
        <p className="backup-summary">
          {t('Backup from {time}', { time: backupTime(createdAt, now) })}
        </p>
        <p>
          {t('Restoring replaces a note’s text. Your later edits stay in its version history.')}
        </p>
        <div className="folder-field">
          <input
            type="search"
            aria-label={t('Filter by title')}
            placeholder={t('Filter by title')}
            value={filter}
            onChange={(event) => setFilter(event.target.value)}
          />
          <Button
            onClick={() =>
              setChosen(new Set(found.filter(({ trashed }) => !trashed).map(({ id }) => id)))
            }
          >
            {t('Select all')}
          </Button>
        </div>
        <p className="backup-message" role="status">
          {message}
        </p>
        <ul className="backup-list" aria-label={t('Notes in this backup')}>
          {found.slice(0, visibleMax).map(({ id, title, trashed }) => (
            <li key={id}>
              <label>
                <input type="checkbox" checked={chosen.has(id)} onChange={() => toggle(id)} />
                <bdi>{title || t('Untitled')}</bdi>
                {trashed ? <span className="backup-detail">{t('In Trash')}</span> : null}
              </label>
            </li>
          ))}
        </ul>
        {found.length > visibleMax ? (
          <p>
            {t(
              '{count, plural, one {# more note} other {# more notes}}. Filter by title to narrow the list.',
              { count: found.length - visibleMax },
            )}
          </p>
        ) : null}
      </div>
      <div className="restore-actions">
        <Button autoFocus onClick={onBack}>
          {t('Back')}
        </Button>
        <Button
          variant="main"
          blocked={chosen.size === 0 ? t('Select the notes to restore.') : null}
          onClick={restore}
        >
          {chosen.size === 0
            ? t('Restore')
            : t('Restore {count, plural, one {# note} other {# notes}}', { count: chosen.size })}
        </Button>
      </div>
    </>
  )
}
