import { useId, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { Options } from '../../ui/form.tsx'
import { AttachmentFolderSetting } from './folder-setting.tsx'
import './picture-text.css'

const usualLimits = [1, 5, 20, 100, 500].map((megabytes) => megabytes * 1_000_000)

/** The page of Settings. */
export function LimitPage() {
  const id = useId()
  const bridge = useBridge()
  const { refresh } = useQueries()
  const devices = useStatus()?.members.filter(({ removed }) => !removed).length ?? 1
  const limit = useCall('files/limit', null, { follows: { event: 'files' } }).data
  const [error, setError] = useState<string | null>(null)
  if (limit === null) return <p>{t('Loading…')}</p>
  const { bytesMax, skipped } = limit
  const limits = [...new Set(usualLimits.concat(bytesMax ?? []))].sort((a, b) => a - b)
  const choose = (value: string): void => {
    setError(null)
    bridge
      .call('files/set-limit', { bytesMax: value === '' ? null : Number(value) })
      .then(() => refresh('files/limit'))
      .catch((cause: unknown) => setError(errorMessage(cause)))
  }
  return (
    <div className="picture-text">
      <AttachmentFolderSetting />
      <div className="setting">
        <div>
          <label htmlFor={id}>{t('Attachments on this device')}</label>
          <p id={`${id}-hint`}>{copiesHint(devices)}</p>
        </div>
        <select
          id={id}
          aria-describedby={`${id}-hint`}
          value={bytesMax ?? ''}
          onChange={({ target }) => choose(target.value)}
        >
          <option value="">{t('All')}</option>
          <Options of={limits.map((max) => [max, t('Up to {size}', { size: formatSize(max) })])} />
        </select>
      </div>
      <p>
        {t(
          'A larger file is downloaded when you open, export or back it up, and then stays. Until then, the mirror lacks it and search doesn’t read it. Nothing is removed from this device.',
        )}
      </p>
      <p role="status">
        {skipped === 0
          ? null
          : t(
              '{count, plural, one {# attachment is} other {# attachments are}} only on other devices.',
              {
                count: skipped,
              },
            )}
      </p>
      {error === null ? null : <p role="alert">{error}</p>}
    </div>
  )
}

function copiesHint(devices: number): string {
  if (devices > 2) return t('A larger file is skipped only if two other devices have it.')
  return devices === 2
    ? t(
        'You have two devices, so a skipped file exists only once, on the other one. Back that device up.',
      )
    : t(
        'This is your only device, so it keeps everything. With a second one, a skipped file would exist only once.',
      )
}
