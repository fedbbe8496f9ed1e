/**
 * Fetches a note's conflicts, and words the strip that announces them. A committed conflict has a review. A conflict among carried
 * edits, which devices exchanged without a majority, can only be marked until those edits are committed.
 */

import { useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ConflictExcerpt, Review } from '../../../src-shared/ipc/history.ts'
import { useCall } from '../../bridge/use-call.ts'
import { devicesIn, isOneSided, offersNoVersion } from './conflict-versions.ts'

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

const none: readonly ConflictExcerpt[] = []

/** The positions of the conflicts among carried edits, fetched again whenever such edits come or go. */
export function useCarriedConflicts(note: NoteSummary): readonly ConflictExcerpt[] {
  const { id, rev, index, pending, hasCarriedConflicts } = note
  const options = { version: [rev, index, pending], enabled: hasCarriedConflicts === true }
  const { data } = useCall('notes/carried-conflicts', { id }, options)
  return hasCarriedConflicts ? (data ?? none) : none
}

export function carriedSentence(count: number, isBesideOthers = false): string {
  return isBesideOthers
    ? t(
        '{count, plural, one {# more conflict} other {# more conflicts}} can be reviewed once your other devices are back.',
        { count },
      )
    : t(
        '{count, plural, one {# conflict. You can review it} other {# conflicts. You can review them}} once your other devices are back.',
        { count },
      )
}

/** "2 conflicts between two devices. Both edits were kept." */
export function reviewSentence(reviews: readonly Review[]): string {
  const listed = reviews.filter((review) => review.kind === 'title' || !review.isDisplaced)
  if (listed.length === reviews.length) return listedSentence(listed)
  const older = t('Older conflicts are only in Version history.')
  return listed.length === 0 ? older : `${listedSentence(listed)} ${older}`
}

function listedSentence(reviews: readonly Review[]): string {
  const texts = reviews.filter((review) => review.kind === 'text')
  if (texts.length === 0) return t('This note was renamed on two devices.')
  if (texts.some(({ isRemoval }) => isRemoval))
    return t('A save from another app removed text. You can restore it.')
  if (texts.some(({ isReturn }) => isReturn))
    return t('A save from another app brought back deleted text.')
  const titles = reviews.length - texts.length
  const count = texts.reduce((sum, { places }) => sum + Math.max(1, places?.length ?? 1), titles)
  const conflicts = texts.flatMap(({ places }) => places ?? [])
  const oneSided = titles + conflicts.filter(isOneSided).length
  const sides = texts.flatMap(({ deviceId, others }) => [deviceId, ...others])
  const devices = new Set([...sides, ...devicesIn(conflicts)]).size
  if (conflicts.some(offersNoVersion)) return countSentence(count, devices)
  const hasMany = devices > 2 || conflicts.some(({ versions = [] }) => versions.length > 2)
  return `${countSentence(count, devices)} ${keptSentence(count, oneSided, hasMany)}`
}

function countSentence(count: number, devices: number): string {
  if (devices === 1) return t('{count, plural, one {# conflict} other {# conflicts}}.', { count })
  return devices > 2
    ? t('{count, plural, one {# conflict} other {# conflicts}} between {devices} devices.', {
        count,
        devices,
      })
    : t('{count, plural, one {# conflict} other {# conflicts}} between two devices.', { count })
}

function keptSentence(count: number, oneSided: number, hasMany: boolean): string {
  if (oneSided === 0) return hasMany ? t('All edits were kept.') : t('Both edits were kept.')
  if (oneSided < count)
    return t('In {count, number} of them, only one version is in use.', { count: oneSided })
  return hasMany
    ? t('One version is in use. You can choose another.')
    : t('One version is in use. You can choose the other.')
}
