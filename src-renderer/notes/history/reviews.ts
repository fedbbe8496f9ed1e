import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary, Review } from '../../../src-shared/ipc/contract.ts'
import type { Notes } from '../notes.ts'

/** The note's pending reviews, fetched again whenever the note changes; null until the first reply. */
export function useReviews(notes: Notes, note: NoteSummary): readonly Review[] | null {
  const [known, setKnown] = useState<readonly Review[] | null>(null)
  const { id, rev, index, reviews } = note
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these says that there is something new to ask for.
  useEffect(() => {
    let isCurrent = true
    if (reviews === 0) setKnown([])
    else {
      void notes.history.reviews(id).then((found) => {
        if (isCurrent && found.ok) setKnown(found.value)
      })
    }
    return () => {
      isCurrent = false
    }
  }, [notes, id, rev, index, reviews])
  return known
}

/** "2 places were edited on both devices." */
export function reviewSentence(reviews: readonly Review[]): string {
  const texts = reviews.filter((review) => review.kind === 'text')
  if (texts.length === 0) return t('This note was renamed on two devices.')
  const positions = texts.reduce((sum, { places: met }) => sum + Math.max(1, met?.length ?? 1), 0)
  const devices = new Set(texts.flatMap(({ deviceId, others }) => [deviceId, ...others]))
  return devices.size > 2
    ? t(
        '{count, plural, one {# conflict} other {# conflicts}} between {devices} devices. All edits were kept.',
        { count: positions, devices: devices.size },
      )
    : t(
        '{count, plural, one {# conflict} other {# conflicts}} between two devices. Both edits were kept.',
        { count: positions },
      )
}
