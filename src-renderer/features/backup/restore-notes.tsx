import { useEffect, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  BackedUpNote,
  BackupInfo,
  LeftOutPart,
  RestoreError,
} from '../../../src-shared/ipc/backups.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { Button } from '../../ui/button.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { Checkbox, Form } from '../../ui/form.tsx'
import { useNow } from '../../ui/time.ts'
import { PassphraseField } from '../../workspace/passphrase-form.tsx'
import { backupTime } from './backup-time.ts'
import { type Damage, DamageReport, LeftOutReport } from './damage-report.tsx'
import { openRestore } from './restoring/open-restore.tsx'

/** More are found by typing. */
const visibleMax = 200

interface RestoreNotesProps {
  readonly backup: BackupInfo
  /** Shows another backup, or with null the list. */
  readonly onOpen: (backup: BackupInfo | null) => void
}

export function RestoreNotes({ backup, onOpen }: RestoreNotesProps) {
  const bridge = useBridge()
  const { path, createdAt } = backup
  const dialogs = useDialogs()
  const now = useNow()
  const [notes, setNotes] = useState<readonly BackedUpNote[]>([])
  const [filter, setFilter] = useState('')
  const [chosen, setChosen] = useState<ReadonlySet<NoteId>>(new Set())
  const [message, setMessage] = useState('')
  const [damage, setDamage] = useState<Damage | null>(null)
  const [leftOut, setLeftOut] = useState<readonly LeftOutPart[]>([])
  const [isLocked, setLocked] = useState(backup.isLocked)
  const [typed, setTyped] = useState('')
  /** A new object for each attempt to open the backup. */
  const [access, setAccess] = useState<{ passphrase?: string } | null>(isLocked ? null : {})
  useEffect(() => {
    if (access === null) return
    setMessage(t('Reading the backup…'))
    bridge.call('backups/contents', { path, ...access }).then((read) => {
      setMessage(read.ok ? '' : errorText(read.error))
      setLocked(!read.ok && ['passphrase-needed', 'wrong-passphrase'].includes(read.error.kind))
      if (!read.ok) return setDamage({ missing: null, older: read.error.older ?? null })
      setNotes(read.value.notes)
      setDamage(read.value.isDamaged ? read.value : null)
    }, unlessLost)
  }, [bridge, path, access])

  const found = notes.filter(({ title }) =>
    title.toLowerCase().includes(filter.trim().toLowerCase()),
  )
  const toggle = (id: NoteId): void => setChosen(chosen.symmetricDifference(new Set([id])))
  /** The user has seen what is missing. */
  const isPartial = damage !== null && damage.missing !== null
  const reportError = ({ missing = null, older = null, ...error }: RestoreError): void => {
    setChosen(chosen)
    setDamage({ missing, older })
    setMessage(missing === null ? errorText(error) : t('Nothing has been restored yet.'))
  }
  const restore = async (): Promise<void> => {
    const request = { path, ...access, ids: [...chosen], partial: isPartial }
    setLeftOut([])
    setChosen(new Set())
    setMessage(t('Restoring…'))
    const result = await bridge.call('backups/restore', request)
    if (!result.ok) return reportError(result.error)
    const { restored, missing } = result.value
    if (isPartial) setDamage({ ...damage, missing })
    setLeftOut(result.value.leftOut)
    setMessage(
      t('{count, plural, one {# note} other {# notes}} restored.', { count: restored.length }),
    )
  }
  const countLabel = isPartial
    ? t('Restore what is intact')
    : t('Restore {count, plural, one {# note} other {# notes}}', { count: chosen.size })
  return (
    <>
      <div className="backups">
        <p className="backup-summary">
          {t('Backup from {time}', { time: backupTime(createdAt, now) })}
        </p>
        <p>
          {t('Restoring replaces a note’s text. Your later edits stay in its version history.')}
        </p>
        {isLocked ? (
          <Form onSubmit={() => typed !== '' && setAccess({ passphrase: typed })}>
            <PassphraseField
              label={t('Passphrase or recovery code')}
              value={typed}
              onChange={setTyped}
              autoFocus
            >
              <Button type="submit">{t('Unlock')}</Button>
            </PassphraseField>
          </Form>
        ) : null}
        <div className="labeled-field" hidden={notes.length === 0}>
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
        {damage === null ? null : <DamageReport damage={damage} onOpen={onOpen} />}
        {leftOut.length === 0 ? null : <LeftOutReport parts={leftOut} />}
        <ul className="record-list" aria-label={t('Notes in this backup')}>
          {found.slice(0, visibleMax).map(({ id, title, trashed }) => (
            <li key={id}>
              <Checkbox checked={chosen.has(id)} onChange={() => toggle(id)}>
                <bdi>{title || t('Untitled')}</bdi>
                {trashed ? <small>{t('In Trash')}</small> : null}
              </Checkbox>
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
        <Button autoFocus={!backup.isLocked} onClick={() => onOpen(null)}>
          {t('Back')}
        </Button>
        <Button onClick={() => openRestore({ dialogs }, { folder: path, isChosen: true })}>
          {t('Restore everything…')}
        </Button>
        <Button
          variant="main"
          blocked={chosen.size === 0 ? t('Select the notes to restore.') : null}
          onClick={() => restore().catch(unlessLost)}
        >
          {chosen.size === 0 ? t('Restore') : countLabel}
        </Button>
      </div>
    </>
  )
}
