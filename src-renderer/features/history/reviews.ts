import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { Review } from '../../../src-shared/ipc/history.ts'
import { attempt } from '../../bridge/bridge.ts'
import { useBridge } from '../../bridge/bridge-service.ts'
import { useLoaded } from '../../ui/use-loaded.ts'

/** The note's pending reviews, fetched again whenever the note changes; null until the first reply. */
export function useReviews(note: NoteSummary): readonly Review[] | null {
  const bridge = useBridge()
  const { id, rev, index, reviews } = note
  return useLoaded(async () => {
    if (reviews === 0) return []
    const found = await attempt(bridge.call('notes/reviews', { id }))
    return found.ok ? found.value : undefined
  }, [id, rev, index, reviews])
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
