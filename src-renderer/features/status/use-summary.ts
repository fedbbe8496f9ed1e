import { useEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { useNow } from '../../ui/time.ts'
import { useSettled } from '../../ui/use-settled.ts'
import { isContradicted, presenceOf, type Summary, safetyOf, summaryOf } from './group-state.ts'

/**
 * The device's status sentence and its state; null until known. It follows the badge's rule, so that the two agree: a drop in safety
 * is shown at once, and other changes are debounced. A change is also shown at once if the devices' lines below it would contradict
 * the old sentence.
 */
export function useSummary(status: Status | null, isLost: boolean): Summary | null {
  const now = useNow()
  const summary: Summary | null = isLost
    ? { state: 'trouble', sentence: t('Quire isn’t responding. Reconnecting…') }
    : status && summaryOf(status, now)
  const sentence = summary?.sentence ?? null
  const safety = status === null || isLost ? null : safetyOf(status)
  const [displayedSafety, setDisplayedSafety] = useState(safety)
  const isWorse = safety !== null && displayedSafety !== null && safety < displayedSafety
  const presence = status === null || isLost ? null : presenceOf(status)
  const displayedPresence = useRef(presence)
  const visible = useSettled(
    sentence,
    isWorse || isContradicted(displayedPresence.current, presence),
  )
  useEffect(() => {
    if (visible === sentence) displayedPresence.current = presence
  })
  useEffect(() => {
    if (visible === sentence && safety !== null) setDisplayedSafety(safety)
  }, [visible, sentence, safety])
  const state = summary?.state ?? 'syncing'
  // The state belongs to the sentence, and waits with it.
  const [shown, setShown] = useState(state)
  const isOutdated = visible === sentence && state !== shown
  if (isOutdated) setShown(state)
  return visible === null ? null : { state: isOutdated ? state : shown, sentence: visible }
}
