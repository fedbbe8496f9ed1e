import { useState } from 'react'
import { translateText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { describeLeftOut, describeMissing } from '../../../src-shared/ipc/backup-missing.ts'
import type { BackupInfo, LeftOutPart, MissingPart } from '../../../src-shared/ipc/backups.ts'
import { Button, ShowMore } from '../../ui/button.tsx'
import { useNow } from '../../ui/time.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { backupTime } from './backup-time.ts'

/** The others are behind a button. */
const listedAtFirstMax = 8

export interface Damage {
  /** Null: nothing can be restored from this backup. */
  readonly missing: readonly MissingPart[] | null
  readonly older: BackupInfo | null
}

interface DamageReportProps {
  readonly damage: Damage
  readonly onOpen?: (older: BackupInfo) => void
}

export function DamageReport({ damage: { missing, older }, onOpen }: DamageReportProps) {
  const now = useNow()
  const [isExpanded, setExpanded] = useState(false)
  const offer =
    older === null ? null : (
      <Button onClick={() => onOpen?.(older)}>
        {t('Open the older backup from {time}', { time: backupTime(older.createdAt, now) })}
      </Button>
    )
  if (missing === null) return offer && <div className="backup-actions">{offer}</div>
  const listed = isExpanded ? missing : missing.slice(0, listedAtFirstMax)
  const count = missing.length - listed.length
  return (
    <div className="backup-damage" role="alert">
      <p className="backup-summary">
        {missing.length === 0
          ? t('This backup is damaged, but these notes can still be restored.')
          : t('This backup is damaged. These parts can’t be restored:')}
      </p>
      <ul>
        {listed.map((part) => (
          <li key={`${part.kind} ${part.id ?? part.name}`}>
            {translateText(describeMissing(part))}
          </li>
        ))}
      </ul>
      <ManualLink section="damagedBackup" />
      {count === 0 && offer === null ? null : (
        <div className="backup-actions">
          <ShowMore count={count} onClick={() => setExpanded(true)} />
          {offer}
        </div>
      )}
    </div>
  )
}

/** What a restore of single notes has not brought. */
export function LeftOutReport({ parts }: { readonly parts: readonly LeftOutPart[] }) {
  const [isExpanded, setExpanded] = useState(false)
  const listed = isExpanded ? parts : parts.slice(0, listedAtFirstMax)
  const count = parts.length - listed.length
  return (
    <div className="backup-damage" role="alert">
      <p className="backup-summary">{t('These parts weren’t restored:')}</p>
      <ul>
        {listed.map((part) => (
          <li key={`${part.reason} ${part.name}`}>{translateText(describeLeftOut(part))}</li>
        ))}
      </ul>
      {parts.some(({ reason }) => reason !== 'not-backed-up') ? (
        <p>{t('To get all that the backup holds, restore the whole backup.')}</p>
      ) : null}
      {count === 0 ? null : (
        <div className="backup-actions">
          <ShowMore count={count} onClick={() => setExpanded(true)} />
        </div>
      )}
    </div>
  )
}
