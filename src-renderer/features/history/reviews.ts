import { useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { Review } from '../../../src-shared/ipc/history.ts'
import { useCall } from '../../bridge/use-call.ts'

/** The note's pending reviews, fetched again whenever the note changes or a review opens; null until the first reply. */
export function useReviews(
  { id, rev, index, reviews }: NoteSummary,
  isOpen: boolean,
): readonly Review[] | null {
  const version = [rev, index, reviews, isOpen]
  const { data } = useCall('notes/reviews', { id }, { version })
  // A failed request does not close the dialog in which the user is choosing.
  const last = useRef<readonly Review[] | null>(null)
  if (data?.ok) last.current = data.value
  return last.current
}

/** "2 conflicts between two devices. Both edits were kept." */
export function reviewSentence(reviews: readonly Review[]): string {
  const texts = reviews.filter((review) => review.kind === 'text')
  if (texts.length === 0) return t('This note was renamed on two devices.')
  if (texts.some(({ isRemoval }) => isRemoval))
    return t('A save from another app removed text. You can restore it.')
  const count = texts.reduce((sum, { places }) => sum + Math.max(1, places?.length ?? 1), 0)
  const devices = new Set(texts.flatMap(({ deviceId, others }) => [deviceId, ...others]))
  if (devices.size === 1)
    return t('{count, plural, one {# conflict} other {# conflicts}}. Both edits were kept.', {
      count,
    })
  return devices.size > 2
    ? t(
        '{count, plural, one {# conflict} other {# conflicts}} between {devices} devices. All edits were kept.',
        { count, devices: devices.size },
      )
    : t(
        '{count, plural, one {# conflict} other {# conflicts}} between two devices. Both edits were kept.',
        { count },
      )
}
