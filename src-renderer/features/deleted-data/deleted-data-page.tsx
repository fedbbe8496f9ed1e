import { useEffect, useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ErasingStatus } from '../../../src-shared/ipc/deleted-data.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { Button, classes } from '../../ui/button.tsx'
import { CopyList } from './copy-list.tsx'
import '../../ui/record-list.css'
import './deleted-data.css'

/** The device also erases by itself, and sends no event for that. */
const statusPollMs = 3_000

type Run =
  | { readonly kind: 'none' | 'running' | 'done' }
  | { readonly kind: 'failed'; readonly message: string }

/** The page of Settings. */
export function DeletedDataPage() {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const status = useCall('deleted-data/status', null, { refetchInterval: statusPollMs }).data
  // A copy is in use until the edits that came from it have synced.
  const version = useStatus()?.outbox.pending === 0
  const copies = useCall('deleted-data/copies', null, { version }).data
  const [run, setRun] = useState<Run>({ kind: 'none' })
  const isClean = status?.isDue === false && status.waitingDeletions === 0
  useEffect(() => {
    // The device has caught up by itself, so the cause of the failure is gone.
    if (isClean) setRun((last) => (last.kind === 'failed' ? { kind: 'none' } : last))
  }, [isClean])
  if (status === null || copies === null) return <p>{t('Loading…')}</p>

  const erase = async (): Promise<void> => {
    setRun({ kind: 'running' })
    const message = await errorMessageOf(bridge.call('deleted-data/erase', null))
    await Promise.all([refresh('deleted-data/status'), refresh('deleted-data/copies')])
    setRun(message === null ? { kind: 'done' } : { kind: 'failed', message })
  }
  const isRunning = run.kind === 'running'
  return (
    <div className="deleted-data">
      <p>
        {t(
          'After you delete a note or its older versions permanently, each device erases the text from its files by itself, usually within minutes. Notes in Trash aren’t affected.',
        )}
      </p>
      <div className="erase-now">
        <p className={classes(run.kind === 'failed' && 'attention')} role="status">
          {summaryOf(status, run, copies.length > 0)}
        </p>
        <Button variant="main" blocked={isRunning ? t('Erasing…') : null} onClick={erase}>
          {t('Erase now')}
        </Button>
        <progress aria-label={t('Erasing…')} hidden={!isRunning} />
      </div>
      <CopyList copies={copies} />
      <h3>{t('What erasing can’t reach')}</h3>
      <ul className="out-of-reach">
        {status.outOfReach.map((line) => (
          <li key={line.detail}>{fieldText(line, 'detail')}</li>
        ))}
      </ul>
    </div>
  )
}

function summaryOf(status: ErasingStatus, run: Run, hasCopies: boolean): string {
  if (run.kind === 'running') return t('Erasing…')
  if (run.kind === 'failed') return run.message
  const { isDue, waitingDeletions: count } = status
  if (count > 0) {
    return t(
      'Not erased yet: {count, plural, one {# deletion is} other {# deletions are}} waiting to sync with your other devices.',
      { count },
    )
  }
  if (isDue) return t('Deleted text may still be on this device.')
  if (run.kind === 'none') return t('Nothing is waiting to be erased.')
  return hasCopies
    ? t('Erased from this device, except in the copies below.')
    : t('Erased from this device.')
}
