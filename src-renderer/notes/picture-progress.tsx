import type { PictureTextStatus } from '../../src-shared/files/picture-text.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { useCall } from '../bridge/use-call.ts'
import './picture-progress.css'

const follows = { event: 'files', gapMs: 500 } as const

export function usePictureStatus(): PictureTextStatus | null {
  return useCall('pictures/status', null, { follows }).data
}

/** How far this device is with reading its pictures. */
export function PictureProgress({ status }: { readonly status: PictureTextStatus }) {
  const { total, pending, isPaused } = status
  const read = total - pending
  const label = t('{read, number} of {total, plural, one {# image} other {# images}} read.', {
    read,
    total,
  })
  return (
    <div className="picture-progress">
      <span>
        {label} {isPaused && pending > 0 ? t('Paused while on battery.') : null}
      </span>
      {pending > 0 ? <progress aria-label={label} value={read} max={total} /> : null}
    </div>
  )
}
